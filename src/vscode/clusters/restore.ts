import { judgeLive, type Run } from '../../app/diagnose.ts';
import { judgePoll } from '../../app/live/judge-poll.ts';
import type { CommandAccess } from '../../app/command-writer.ts';
import type { Recording } from '../../report/recording.ts';
import { resolvePaths } from '../connection/local-paths.ts';
import { readRunSettings } from '../settings.ts';
import type { Cluster } from './cluster.ts';

const never = new AbortController().signal;

/** Judges a stored diagnosis with the present checks, settings and language. Connects to nothing. */
export async function judgeStoredDiagnosis(
	cluster: Cluster,
	{ facts, gaps, takenAt, connection }: Recording,
): Promise<Run> {
	const { checks: settings, timeoutMs, windowMs } = readRunSettings();
	const options = { settings, timeoutMs, windowMs, deep: false, only: [], access: commandAccessOf(cluster) };
	const run = await judgeLive({ facts, gaps }, [], { ...connection, name: cluster.name }, options, takenAt, never);
	return { ...run, earlier: (run.earlier ?? []).filter(({ report }) => report.takenAt < takenAt) };
}

export function judgeStoredPoll({ name }: Cluster, { facts, gaps, takenAt, connection }: Recording): Promise<Run> {
	const about = { ...connection, name, secrets: [], settings: readRunSettings().checks, takenAt };
	return judgePoll({ facts, gaps }, about, never);
}

function commandAccessOf({ access }: Cluster): CommandAccess {
	if (access.kind === 'context' && !access.entry.workload) {
		return { kubernetes: access.entry.choice };
	}
	return access.kind === 'connection' ? { etcd: resolvePaths(access.saved) } : {};
}
