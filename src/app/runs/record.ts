import { maskHosts } from '../../host/mask/mask-state.ts';
import { withListedKubeadmValues } from '../../kubernetes/analysis/listed/listed-kubeadm-fields.ts';
import { withoutFreeFormValues } from '../../kubernetes/analysis/recorded-values.ts';
import { anonymize } from '../../report/anonymize.ts';
import { printRecording, recordingOf } from '../../report/recording.ts';
import type { Run } from '../diagnosis.ts';

export interface RecordOptions {
	/** Version of this program. */
	readonly quorum: string;
	readonly skipVerify: boolean;
	/** Also replace host names, addresses, and names of members and certificates. */
	readonly anonymize: boolean;
}

/** The text of a recording of a run, without secrets. */
export function record({ collected, report }: Run, options: RecordOptions): string {
	const { quorum, skipVerify } = options;
	const { takenAt, cluster } = report;
	// Hosts are masked when they are read, but the run can be the replay of an older recording.
	const facts = maskHosts(withListedKubeadmValues(withoutFreeFormValues(collected.facts)));
	const recording = recordingOf({ ...collected, facts }, { quorum, takenAt, name: cluster.name, skipVerify });
	return printRecording(options.anonymize ? anonymize(recording) : recording);
}
