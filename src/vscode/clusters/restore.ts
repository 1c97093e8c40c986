import type { Run } from '../../app/diagnosis.ts';
import { judgeLive } from '../../app/judge.ts';
import type { CommandAccess } from '../../app/command-writer.ts';
import type { Recording } from '../../report/recording.ts';
import { resolvePaths } from '../connection/local-paths.ts';
import { openManifests, type FileSources } from '../files/manifests.ts';
import { readRunSettings } from '../settings.ts';
import type { Cluster } from './cluster.ts';

const never = new AbortController().signal;

/** Judges a stored diagnosis with the present checks, settings and language. Connects to nothing. */
export async function judgeStoredDiagnosis(
	app: FileSources,
	cluster: Cluster,
	{ facts, gaps, takenAt, connection }: Recording,
): Promise<Run> {
	const { checks: settings, timeoutMs, windowMs } = readRunSettings();
	// The errors in these files are not recorded.
	const { ownFiles } = await (await openManifests(app, cluster.key)).readForDiagnosis(never);
	const options = { settings, timeoutMs, windowMs, deep: false, only: [], access: commandAccessOf(cluster), ownFiles };
	const run = await judgeLive({ facts, gaps }, [], { ...connection, name: cluster.name }, options, takenAt, never);
	return { ...run, earlier: (run.earlier ?? []).filter(({ report }) => report.takenAt < takenAt) };
}

function commandAccessOf({ access }: Cluster): CommandAccess {
	if (access.kind === 'context' && !access.entry.workload) {
		return { kubernetes: access.entry.choice };
	}
	return access.kind === 'connection' ? { etcd: resolvePaths(access.saved) } : {};
}
