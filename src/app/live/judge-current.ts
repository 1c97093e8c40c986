import type { CheckSettings } from '../../engine/check.ts';
import type { Collected } from '../../engine/collect.ts';
import { containerStatusesOf } from '../../kubernetes/analysis/pods.ts';
import { isOlder } from '../../kubernetes/analysis/time.ts';
import type { Facts } from '../../model/facts.ts';
import { conditionOf } from '../../model/kubernetes.ts';
import { clusterIdOf } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import { findDiagnosedSample, findNewestTime, isDiagnosisOld, isPolled, readSeries } from '../../model/series.ts';
import { withHistory } from '../../report/since.ts';
import type { Run } from '../diagnosis.ts';
import { judgeAsked } from '../judge.ts';
import { findCurrentFacts, type CurrentFacts } from './current-facts.ts';
import { pollChecks } from './poll-checks.ts';
import { describeSituation, readApiState, readPageStates, readPodStates, readStatusStates } from './situation.ts';

/** A situation that polls began to show this long after the start of a diagnosis can still be the one that it saw. */
const sameOutageMs = 30_000;
/** A database size that has changed by this share is judged again. */
const sizeStep = 0.05;
/** For this long after a pod has become ready or not ready, time alone can begin or end a finding about it. */
const settlingMs = 15 * 60_000;

export interface About {
	readonly name: string;
	readonly skipVerify: boolean;
	readonly settings: CheckSettings;
}

/** The facts to show after a poll. */
export function chooseFacts(diagnosis: Run | undefined, polled: Collected): CurrentFacts {
	// An address can lead to another cluster later, as through a tunnel.
	const ids = [diagnosis?.report.cluster.id, clusterIdOf({ statuses: polled.facts.statuses ?? [] })];
	if (!diagnosis || (ids.every(Boolean) && ids[0] !== ids[1])) {
		return polled;
	}
	return isExplainedOnNodes(diagnosis, polled.facts)
		? diagnosis.collected
		: findCurrentFacts(diagnosis.collected, polled);
}

/** A poll sees an outage from outside, so it adds nothing to the cause on the nodes until it sees a change. */
function isExplainedOnNodes({ collected, report }: Run, polled: Partial<Facts>): boolean {
	if (!collected.facts.hosts || (report.causes ?? []).length === 0 || !showsFailure(polled)) {
		return false;
	}
	const series = readSeries(polled);
	const other = series.findLastIndex(({ facts }) => describeSituation(facts) !== describeSituation(polled));
	return (series[other + 1]?.at ?? Infinity) < report.takenAt + sameOutageMs;
}

function showsFailure(polled: Partial<Facts>): boolean {
	const members = [...readStatusStates(polled), ...readPageStates(polled)];
	return (
		members.some(({ process, isLeaderless, alarms }) => process !== 'runs' || isLeaderless || alarms) ||
		(readApiState(polled) ?? 'ready') !== 'ready' ||
		readPodStates(polled).some(({ isReady }) => !isReady)
	);
}

/** Whether the report of `judged` may not be that of `current`. Judging a large cluster takes seconds. */
export function needsJudging(judged: CurrentFacts, current: CurrentFacts): boolean {
	const [before = [], now = []] = [judged, current].map(({ facts: { statuses = [] } }) =>
		answersOf(statuses)
			.toSorted((a, b) => a.endpoint.localeCompare(b.endpoint))
			.flatMap(({ answer }) => [answer.dbSizeBytes, answer.dbSizeInUseBytes]),
	);
	return (
		describeFacts(judged) !== describeFacts(current) ||
		before.some((bytes, index) => Math.abs((now[index] ?? 0) - bytes) > bytes * sizeStep)
	);
}

function describeFacts({ facts, hasChanged = false }: CurrentFacts): string {
	const now = findNewestTime(facts);
	const pods = readPodStates(facts).map(({ pod, isReady, start }) => {
		const isSettled = isOlder(now, conditionOf(pod, 'Ready')?.lastTransitionTime, settlingMs);
		const reasons = containerStatusesOf(pod).map(({ waiting }) => waiting?.reason);
		return [pod.metadata.name, isReady, start, ...reasons, isSettled ? '' : Math.floor(now / 60_000)].join();
	});
	return JSON.stringify([describeSituation(facts), pods.sort(), hasChanged, isDiagnosisOld(facts)]);
}

/** Judges the result of `chooseFacts` like any run. The report has the time of its diagnosis while nothing is outdated. */
export async function judgeCurrent(
	{ hasChanged, isRepaired, ...current }: CurrentFacts,
	diagnosis: Run | undefined,
	about: About,
	signal: AbortSignal,
): Promise<Run> {
	const { settings } = about;
	const polledAt = findNewestTime(current.facts);
	if (!diagnosis || (isPolled(current.facts) && !findDiagnosedSample(current.facts))) {
		return judgeAsked(current, [], about, { settings, only: pollChecks }, polledAt, signal);
	}
	const { report: before, options, earlier = [] } = diagnosis;
	const judging = {
		only: [],
		...options,
		...(isRepaired && { ownFiles: undefined }),
		settings,
		diagnosed: before.causes,
	};
	const run = await judgeAsked(current, [], about, judging, hasChanged ? polledAt : before.takenAt, signal);
	const history = earlier.map(({ report }) => report).filter(({ takenAt }) => takenAt < before.takenAt);
	// The ages of the recent changes are those at the time of the diagnosis.
	const changes = hasChanged ? [] : (run.report.changes ?? []);
	const report = withHistory({ ...run.report, changes, ...(before.refused && { refused: before.refused }) }, history);
	return { ...diagnosis, ...run, report };
}
