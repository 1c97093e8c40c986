import { t } from '../../base/localize.ts';
import { mainCauseOf } from '../../engine/explain.ts';
import { decideFirstLine } from '../../engine/first-line.ts';
import { isDown } from '../../etcd/analysis/quorum.ts';
import { quorumOf } from '../../model/agreement.ts';
import type { Course, Outage, Period, PlanRun, Trouble } from '../../model/course.ts';
import { isOmitted } from '../../model/reply.ts';
import { headlineOf } from '../../report/headline.ts';
import { readAlarms } from './course-results.ts';
import { maxUnseenMs, type Judged } from './course-troubles.ts';

/** One failed poll can be an election. */
const confirmMs = 2000;
/** An outage that follows a reported one within this time is the same incident. */
const flapMs = 120_000;
/** Members need this long to settle after a plan. */
const afterPlanMs = 10_000;

type Part = Outage['failed'][number];

export interface FollowedOutage {
	readonly outage: Outage | undefined;
	readonly ended?: Outage & Period;
	/** Its end could not be seen. */
	readonly forgotten?: Outage;
	readonly notice?: Course['notice'];
}

/** An outage lasts until each part that failed was seen to work. */
export function followOutage(
	{ outage: before, memory }: Pick<Course, 'outage' | 'memory'>,
	now: Judged,
	plans: readonly PlanRun[],
	troubles: readonly Trouble[],
): FollowedOutage {
	const failing = listFailing(now, memory.voters);
	const working = listWorking(now);
	const failed = [...new Set([...failing, ...(before?.failed.filter(part => !working.includes(part)) ?? [])])];
	if (failed.length === 0) {
		return { outage: undefined, ...(before && { ended: { ...before, end: now.dateChange(before.seenAt) } }) };
	}
	if (before && failing.length === 0) {
		return now.at - before.seenAt < maxUnseenMs
			? { outage: { ...before, failed } }
			: { outage: undefined, forgotten: before };
	}
	const start = before?.start ?? now.dateChange(findWorkingTime(failing, memory));
	const isUnsettled = !before || before.seenAt - start.at < confirmMs;
	const text =
		isUnsettled || hasNewCause(before, now, troubles)
			? (headlineOf(now.explained) ?? t('The cluster is down.'))
			: before.text;
	const wasReported = before?.isReported ?? now.at - (memory.reportedUntil ?? -Infinity) < flapMs;
	const isDue = !wasReported && now.at - start.at >= confirmMs && !isExpected(plans, now.at);
	return {
		outage: { start, text, failed, seenAt: now.at, isReported: wasReported || isDue },
		...(isDue && { notice: { start, text: headlineOf(now.explained) ?? text } }),
	};
}

/** Whether the headline has a cause that has replaced the one of the outage. One from a host always does. */
function hasNewCause({ text }: Outage, { explained }: Judged, troubles: readonly Trouble[]): boolean {
	const main = mainCauseOf(explained);
	if (!main || text.includes(main.because)) {
		return false;
	}
	return (
		main.cause.startsWith('host/') ||
		troubles.some(({ cause }) => cause?.entry === 'outage' && cause.because === main.because)
	);
}

/** The last time at which one of these parts worked. */
function findWorkingTime(parts: readonly Part[], { workedAt }: Course['memory']): number | undefined {
	const times = parts.flatMap(part => workedAt[part] ?? []);
	return times.length === 0 ? undefined : Math.max(...times);
}

/** If no member responds, only the last member list shows whether those that were asked are enough to end the quorum. */
function listFailing({ explained, facts: { statuses = [] } }: Judged, voters = 0): Part[] {
	const { state, kubernetes, causes } = explained;
	if (kubernetes?.isStopped) {
		return [];
	}
	const isSilent = decideFirstLine(explained).status === 'api-server-silent';
	const areAllDown =
		!kubernetes &&
		voters > 0 &&
		statuses.length > voters - quorumOf(voters) &&
		statuses.every(reply => isDown(reply) && !isOmitted(reply));
	// The hosts were read before the poll that found the API server ready.
	const current = causes.filter(({ cause }) => !kubernetes?.isReady || !cause.startsWith('host/'));
	const isLost = areAllDown || current.some(({ impact }) => impact === 'outage');
	return [
		...(state?.reads === 'fail' || (isLost && !isSilent) ? ['reads' as const] : []),
		// Writes also fail while reads do, and then return with them.
		...(state?.writes === 'fail' && state.reads !== 'fail' ? ['writes' as const] : []),
		...(isSilent || kubernetes?.isReady === false ? ['api-server' as const] : []),
	];
}

/** A ready API server reads from etcd, but it stays ready during an alarm. */
export function listWorking(now: Judged): Part[] {
	const { state, kubernetes } = now.explained;
	const failing = listFailing(now);
	const reads = state?.reads === 'work' || kubernetes?.isReady === true;
	const working: Part[] = [
		...(reads ? ['reads' as const] : []),
		...(reads && readAlarms(now.facts)?.length === 0 ? ['writes' as const] : []),
		...(kubernetes?.isReady ? ['api-server' as const] : []),
	];
	return working.filter(part => !failing.includes(part));
}

function isExpected(plans: readonly PlanRun[], at: number): boolean {
	return plans.some(
		({ changesCluster, state, writtenAt }) => changesCluster && (state === 'running' || at - writtenAt < afterPlanMs),
	);
}
