import type { ComponentSpec } from '../../model/facts.ts';
import type { DiagnoseOptions } from '../diagnosis.ts';
import { replay, replayFile, type ReadRun } from '../runs/replay.ts';
import type { RecordingSource } from './source.ts';

/** The user's files replace the recorded settings. If none of them configures this cluster, the recorded ones stay. */
export async function diagnoseRecording(
	source: RecordingSource,
	specs: readonly ComponentSpec[],
	options: DiagnoseOptions,
): Promise<ReadRun> {
	const judge = async (manifests: readonly ComponentSpec[], given: DiagnoseOptions): Promise<ReadRun> =>
		'text' in source ? replay(source.text, given, manifests) : replayFile(source.path, given, manifests);
	const run = await judge(specs, options);
	const { ownFiles } = options;
	const areAllForeign = ownFiles && specs.length > 0 && run.collected.facts.manifests?.length === 0;
	return areAllForeign
		? judge([], { ...options, ownFiles: { ...ownFiles, specs: facts => facts.manifests ?? [] } })
		: run;
}
