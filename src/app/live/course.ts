import { t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { isPortClosed } from '../../etcd/analysis/quorum.ts';
import type { Course, Moment, Period, PlanRun, ResolvedTrouble, TimelineEntry } from '../../model/course.ts';
import type { Facts } from '../../model/facts.ts';
import { failedReplies, isOmitted } from '../../model/reply.ts';
import { gradeFinding } from '../../report/grade.ts';
import { signKey } from '../../report/page/cards.ts';
import { describeFault } from '../../report/page/course-section.ts';
import { followChanges, wasDeleted } from './course-changes.ts';
import { followEvents } from './course-events.ts';
import { followOutage, listWorking } from './course-outage.ts';
import { followProcesses } from './course-processes.ts';
import { followTroubles, type FollowedTroubles, type Judged } from './course-troubles.ts';
import type { Sighting } from './sighting.ts';

/** A longer pause between two polls is a gap. */
const pauseMs = 20_000;
/** The same after a diagnosis, or after a poll that may have waited for its time limit. */
const longPauseMs = 60_000;
/** How long a page says that something has recovered or is resolved. */
const shownMs = 15 * 60_000;
/** A finding without a cause that ends sooner is not listed as resolved: an election leaves several. */
const briefMs = 30_000;
const maxEntries = 100;
const maxResolved = 5;

/** The course of a cluster after it was seen again. */
export function followCourse(earlier: Course | undefined, seen: Sighting & Partial<Pick<Course, 'plans'>>): Course {
	const { run, at } = seen;
	const { id } = run.report.cluster;
	// Polls go on during a diagnosis, which then arrives with older facts.
	if (earlier && at < earlier.seenAt && isDiagnosis(seen)) {
		return earlier;
	}
	// Another cluster at the same address is no recovery.
	const isOther = id !== '' && ![id, ''].includes(earlier?.memory.clusterId ?? '');
	const before = earlier && !isOther ? earlier : beginCourse(at);
	const next = advance(before, seen, seen.plans ?? before.plans);
	const hasChanged = !earlier || describeLook(earlier) !== describeLook(next);
	return { ...next, revision: (earlier?.revision ?? 0) + Number(hasChanged) };
}

function beginCourse(at: number): Course {
	return {
		revision: 0,
		firstSeenAt: at,
		seenAt: at,
		timeline: [],
		plans: [],
		changes: [],
		troubles: [],
		resolved: [],
		outage: undefined,
		recovery: undefined,
		notice: undefined,
		memory: {
			clusterId: '',
			voters: 0,
			dueAt: at,
			judgedAt: new Map(),
			processes: new Map(),
			groups: new Map(),
			leader: undefined,
			alarms: undefined,
			workedAt: {},
			reportedUntil: undefined,
		},
	};
}

function advance(before: Course, seen: Sighting, plans: readonly PlanRun[]): Course {
	const { at, run } = seen;
	const { report } = run;
	const { facts } = run.collected;
	const { memory } = before;
	const isAfterGap = at > memory.dueAt;
	const dateChange = (seenAt = 0): Moment =>
		!isAfterGap && seenAt > 0 && (seenAt === before.seenAt || at - seenAt <= pauseMs) ? { at } : { at, after: seenAt };
	const { processes, restarts } = followProcesses(memory.processes, facts, dateChange(before.seenAt));
	const now: Judged = {
		facts,
		processes,
		at,
		report,
		explained: explain(report),
		judged: listJudged(report),
		dateChange,
	};
	const { changes, groups } = followChanges(before, run);
	const followed = followTroubles(before, now);
	const { outage, ended, forgotten, notice = before.notice } = followOutage(before, now, plans, followed.troubles);
	const { entries, leader, alarms } = followEvents(memory, now);
	const added: TimelineEntry[] = [
		...(isAfterGap ? [describeGap(before.seenAt, at)] : []),
		...restarts.map(({ name, start }) => ({ kind: 'restart' as const, text: t('{0} restarted', name), ...start })),
		...entries,
		...followed.resolved.flatMap(trouble => {
			const fault = describeFault(trouble);
			return fault ? [{ ...fault, end: trouble.end }] : [];
		}),
		...(ended ? [{ kind: 'outage' as const, text: ended.text, ...ended.start, end: ended.end }] : []),
		...(forgotten ? [{ kind: 'outage' as const, text: forgotten.text, ...forgotten.start }] : []),
	];
	return {
		...before,
		seenAt: at,
		timeline: added.length === 0 ? before.timeline : [...before.timeline, ...added].slice(-maxEntries),
		plans,
		changes,
		troubles: followed.troubles,
		resolved: listResolved(before, followed, at).filter(trouble => !wasDeleted(trouble, changes)),
		outage,
		recovery: outage ? undefined : ended ? { start: ended.start, end: ended.end } : findRecovery(before, followed, now),
		notice,
		memory: {
			clusterId: report.cluster.id || memory.clusterId,
			voters: report.state?.members || memory.voters,
			dueAt: at + (isDiagnosis(seen) || mayHaveWaited(facts) ? longPauseMs : pauseMs),
			judgedAt: new Map([...memory.judgedAt, ...[...now.judged].map(check => [check, at] as const)]),
			processes,
			groups,
			leader,
			alarms,
			workedAt: { ...memory.workedAt, ...Object.fromEntries(listWorking(now).map(part => [part, at])) },
			reportedUntil: ended?.isReported ? at : memory.reportedUntil,
		},
	};
}

/** "Not applicable" is also the verdict of a check whose findings are suppressed, so it proves nothing. */
function listJudged({ verdicts }: Report): Set<string> {
	const complete = verdicts.filter(
		({ verdict }) => verdict.kind === 'passed' || (verdict.kind === 'failed' && verdict.reason === undefined),
	);
	return new Set(complete.map(({ check }) => check));
}

function isDiagnosis({ run, fresh }: Sighting): boolean {
	return fresh === run.collected;
}

function mayHaveWaited(facts: Partial<Facts>): boolean {
	const { statuses = [], linearizableReads = [], health = [], apiServerHealth } = facts;
	const failed = failedReplies<unknown>([...statuses, ...linearizableReads, ...health]);
	return apiServerHealth?.readyz.ok === false || failed.some(reply => !isOmitted(reply) && !isPortClosed(reply));
}

function describeGap(from: number, to: number): TimelineEntry {
	return { kind: 'gap', text: t('Not watched'), at: from, end: { at: to } };
}

function listResolved(before: Course, { troubles, resolved }: FollowedTroubles, at: number): ResolvedTrouble[] {
	// A pod that was not ready and now crashes is no better.
	const failing = new Set(troubles.filter(({ seenAt }) => seenAt === at).flatMap(({ objects }) => objects));
	const lasted = resolved.filter(
		({ cause, start, objects }) =>
			cause ?? ((start.after !== undefined || at - start.at >= briefMs) && !objects.some(key => failing.has(key))),
	);
	const kept = before.resolved.filter(
		({ id, end, signs }) =>
			at - end.at < shownMs &&
			lasted.every(other => other.id !== id) &&
			!troubles.some(other => other.seenAt === at && [...signs.keys()].some(key => other.signs.has(key))),
	);
	return [...lasted, ...kept].slice(0, maxResolved);
}

/** Without an outage, a cluster has recovered when the last cause that harmed it is resolved. */
function findRecovery(
	before: Course,
	{ troubles, begun, resolved }: FollowedTroubles,
	{ at, report }: Judged,
): Period | undefined {
	const harms = ({ cause }: Course['troubles'][number]) => cause !== undefined && cause.impact !== 'load';
	const [last] = resolved.filter(harms).sort((a, b) => a.start.at - b.start.at);
	const { recovery } = before;
	const isShown = recovery !== undefined && at - recovery.end.at < shownMs && !begun.some(harms);
	// What began after an outage, such as the start of a member, is a part of its recovery.
	const isAftermath = isShown && last !== undefined && last.start.at >= recovery.end.at;
	if (last && !isAftermath && !troubles.some(harms)) {
		return { start: last.start, end: last.end };
	}
	if (!isShown) {
		return undefined;
	}
	const later = troubles.filter(({ start }) => start.at > recovery.end.at);
	const isOvertaken = findingsOf(report).some(
		finding => later.some(({ signs }) => signs.has(signKey(finding))) && gradeFinding(report, finding) === 'error',
	);
	return isOvertaken ? undefined : recovery;
}

/** Equal for two courses that views show in the same way. */
function describeLook(course: Course): string {
	const { timeline, plans, changes, troubles, resolved, outage, recovery, notice, firstSeenAt } = course;
	return JSON.stringify([
		[changes.length, changes.at(-1)],
		[firstSeenAt, timeline.length, timeline.at(-1), plans, outage?.text, outage?.start, recovery?.end, notice],
		[...troubles, ...resolved].map(({ id, source, cause, start, signs, steps }) => [
			[id, source, cause?.text, start, [...signs.keys()]],
			steps.map(({ doneAt, tickedIndex, isListed }) => doneAt && [doneAt, tickedIndex, isListed]),
		]),
		resolved.length,
	]);
}
