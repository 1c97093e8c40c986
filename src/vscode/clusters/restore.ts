import type { Run } from '../../app/diagnosis.ts';
import { judgeLive } from '../../app/judge.ts';
import type { About } from '../../app/live/judge-current.ts';
import type { CommandAccess } from '../../app/command-writer.ts';
import type { Recording } from '../../report/recording.ts';
import { resolvePaths } from '../connection/local-paths.ts';
import { openManifests, type FileSources } from '../files/manifests.ts';
import type { SessionRun } from '../session.ts';
import { etcdFilesOf, readRunSettings } from '../settings.ts';
import { sourceOf, type Cluster } from './cluster.ts';
import type { StoredRuns } from './cluster-store.ts';
import { placeRun } from './place-run.ts';
import { takePoll, type Earlier, type Poll } from './take-poll.ts';

const never = new AbortController().signal;

/** Judges what an earlier window stored with the present checks, settings and language. Connects to nothing. */
export async function judgeStored(
	app: FileSources,
	cluster: Cluster,
	{ diagnosed, polled }: StoredRuns,
): Promise<Earlier> {
	const source = { ...sourceOf(cluster), skipVerify: diagnosed?.connection.skipVerify ?? false };
	const diagnosis = diagnosed && {
		...(await placeRun(app, cluster, await judgeStoredDiagnosis(app, cluster, diagnosed))),
		source,
	};
	const isLater = polled && polled.takenAt >= (diagnosed?.takenAt ?? 0);
	return { diagnosis, poll: isLater ? await judgeStoredPoll(app, cluster, diagnosis, polled) : undefined };
}

async function judgeStoredDiagnosis(
	app: FileSources,
	cluster: Cluster,
	{ facts, gaps, takenAt, connection }: Recording,
): Promise<Run> {
	const { checks: settings, timeoutMs, windowMs, keepRuns } = readRunSettings();
	// The errors in these files are not recorded.
	const { ownFiles } = await (await openManifests(app, cluster.key)).readForDiagnosis(never);
	const options = {
		settings,
		timeoutMs,
		windowMs,
		deep: false,
		only: [],
		access: commandAccessOf(cluster),
		ownFiles,
		states: { usesKept: keepRuns > 0 },
	};
	const run = await judgeLive({ facts, gaps }, [], { ...connection, name: cluster.name }, options, takenAt, never);
	return { ...run, earlier: (run.earlier ?? []).filter(({ report }) => report.takenAt < takenAt) };
}

/** Judges a stored live state. Its details are all read again as soon as the cluster is polled. */
async function judgeStoredPoll(
	app: FileSources,
	cluster: Cluster,
	diagnosis: SessionRun | undefined,
	stored: Recording,
): Promise<Poll> {
	// Its lists can be cut, and it was stored as a state when it was live.
	const about = { ...describeCluster(cluster), keepsStates: false };
	const judge = { about, signal: never, place: (run: Run) => placeRun(app, cluster, run) };
	const poll = await takePoll({ diagnosis, poll: undefined }, stored, stored.takenAt, judge);
	return { ...poll, held: { ...poll.held, allAt: undefined }, seenAt: stored.takenAt };
}

export function describeCluster(cluster: Cluster): About {
	const { checks: settings, keepRuns } = readRunSettings();
	return { ...sourceOf(cluster), settings, access: commandAccessOf(cluster), keepsStates: keepRuns > 0 };
}

function commandAccessOf({ access }: Cluster): CommandAccess {
	if (access.kind === 'context' && !access.entry.workload) {
		return { kubernetes: access.entry.choice, etcd: etcdFilesOf(access.entry) };
	}
	return access.kind === 'connection' ? { etcd: resolvePaths(access.saved) } : {};
}
