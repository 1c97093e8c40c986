import { createHash } from 'node:crypto';
import { followCourse } from '../../app/live/course.ts';
import { addLapses } from '../../app/live/last-seen.ts';
import type { Sighting } from '../../app/live/sighting.ts';
import { appendTrends } from '../../app/live/trends.ts';
import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { memoize } from '../../base/memoize.ts';
import type { Collected } from '../../engine/collect.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { findingKey } from '../../model/finding.ts';
import { watchedNames } from '../../model/kubernetes-resources.ts';
import { sameUrl } from '../../model/members.ts';
import type { Trends } from '../../model/trends.ts';
import { healthOf } from '../../report/health.ts';
import { describeLapse } from '../../report/live-member.ts';
import type { SessionRun } from '../session.ts';
import type { ClusterHealth, ClusterState } from './cluster.ts';
import type { KnownMembers } from './cluster-store.ts';
import { unseenState, type Knowledge } from './knowledge.ts';
import { nameFault, needsSignIn } from './name-fault.ts';
import type { Poll } from './take-poll.ts';

export function clusterStateOf(knowledge: Knowledge): ClusterState {
	// The live state has more than the first part of a diagnosis.
	if (knowledge.early && !(knowledge.isLive && knowledge.poll)) {
		return clusterStateOf({
			...knowledge,
			diagnosis: knowledge.early,
			early: undefined,
			poll: undefined,
			isLive: true,
		});
	}
	const { known, isDiagnosing, isConnected, isConnecting, problem, course, trends } = knowledge;
	const isNewer = knowledge.poll?.diagnosedAt === knowledge.diagnosis?.report.takenAt || isOvertaken(knowledge);
	const poll = isNewer ? knowledge.poll : undefined;
	const diagnosis = isOfOtherCluster(knowledge.diagnosis, poll?.run) ? undefined : knowledge.diagnosis;
	const current = poll?.run ?? diagnosis;
	if (!current) {
		return unseenState(knowledge);
	}
	const shown = withKnownNames(current, known);
	const { report, collected } = shown;
	const health = clusterHealthOf(report, poll, knowledge);
	return {
		health,
		id: [report.cluster.id, diagnosis?.report.cluster.id, known?.clusterId].find(id => id) ?? '',
		formerId: known?.formerId,
		members: addLapses(report.members, knowledge.poll?.members ?? [], knowledge.waiting),
		facts: collected.facts,
		diagnosis,
		run: diagnosis || report.verdicts.some(({ verdict }) => verdict.kind === 'failed') ? shown : undefined,
		shown,
		// An outage can end while another cause still says "act now".
		course: course?.recovery && health.alertLevel === 'error' ? { ...course, recovery: undefined } : course,
		trends: shown.source.isCharted ? chartWindow(collected, report.takenAt) : trends,
		lastNodes: knowledge.lastNodes ?? readNodes(diagnosis?.collected, diagnosis?.report.takenAt),
		isDiagnosing,
		isConnected,
		isConnecting,
		problem,
	};
}

const chartWindow = memoize((fresh: Collected, at: number): Trends => appendTrends(undefined, { fresh, at }));

/** Adds a poll or a diagnosis to what is remembered of earlier ones. */
export function remember(
	{ course, trends, lastNodes, poll }: Knowledge,
	seen: Sighting,
): Pick<Knowledge, 'course' | 'trends' | 'lastNodes'> {
	return {
		course: followCourse(course, seen),
		trends: appendTrends(trends, seen),
		// After a reload, only the stored poll has them.
		lastNodes: readNodes(seen.run.collected, seen.at) ?? lastNodes ?? readNodes(poll?.run.collected, poll?.held.at),
	};
}

function readNodes(collected: Collected | undefined, at = 0): ClusterState['lastNodes'] {
	const nodes = collected?.facts.nodes;
	return nodes?.objects.length ? { value: nodes, at } : undefined;
}

export function rememberDiagnosis(knowledge: Knowledge, run: SessionRun): Partial<Knowledge> {
	return isOvertaken(knowledge) ? {} : remember(knowledge, { run, fresh: run.collected, at: run.report.takenAt });
}

/** Whether polls have seen a change since the diagnosis began, so that its result would be a step back in time. */
function isOvertaken({ diagnosis, poll, isLive }: Knowledge): boolean {
	return isLive && !diagnosis?.collected.facts.hosts && (poll?.held.changedAt ?? 0) > (diagnosis?.report.takenAt ?? 0);
}

/** Equal for two states that look the same, so that views are not rebuilt at each poll. See also `hasOtherParts`. */
export function appearanceOf({ health, members, shown, ...state }: ClusterState): string {
	const sizes = (...bytes: readonly (number | undefined)[]) => bytes.map(each => formatBytes(each ?? 0));
	return JSON.stringify([
		{ ...health, at: health.isLive ? 0 : health.at },
		members.map(member => ({
			...member,
			dbSizeBytes: sizes(member.dbSizeBytes),
			dbSizeInUseBytes: sizes(member.dbSizeInUseBytes),
			last: describeLapse(member, health, Date.now()),
		})),
		shown && [digestReport(shown.report.verdicts, shown.report), shown.collected.gaps],
		[state.isDiagnosing, state.isConnected, state.isConnecting, state.problem, state.formerId],
	]);
}

/** The parts that are too large to compare, and are the same object until they change. */
export function hasOtherParts(state: ClusterState, before: ClusterState): boolean {
	return (
		state.course?.revision !== before.course?.revision ||
		state.trends !== before.trends ||
		watchedNames.some(name => state.facts[name] !== before.facts[name])
	);
}

// Between two judgments, only the members of a report change. Its verdicts stay the same object.
const digestReport = memoize((_: Report['verdicts'], report: Report): string => {
	const findings = findingsOf(report).map(finding => [findingKey(finding), finding.message, finding.location]);
	const causes = report.causes?.map(({ because, action }) => [because, action]);
	const kinds = report.verdicts.map(({ verdict }) => verdict.kind);
	return createHash('sha256')
		.update(JSON.stringify([findings, causes, kinds]))
		.digest('hex');
});
const judgeHealth = memoize((_: Report['verdicts'], report: Report) => {
	const health = healthOf(report);
	const hidesNoOutage = health.level !== 'error' || report.members.every(({ reachable }) => !reachable);
	const short = hidesNoOutage && needsSignIn(report) ? t('sign-in required') : health.short;
	return { ...health, short, fault: nameFault(report) };
});

function clusterHealthOf(report: Report, poll: Poll | undefined, { isLive, known }: Knowledge): ClusterHealth {
	const health = judgeHealth(report.verdicts, report);
	// That the details are still being read says nothing against the cluster.
	const isReading = health.level === 'unknown' && poll?.judgment && !poll.held.details;
	const { level, alertLevel } = isReading
		? healthOf({ ...report, verdicts: report.verdicts.filter(({ verdict }) => verdict.kind !== 'unknown') })
		: health;
	const isDoubtful = !isLive || known?.formerId !== undefined;
	const at = poll?.seenAt ?? report.takenAt;
	const isUnproved = level === 'healthy' && isDoubtful;
	return {
		...health,
		level: isUnproved ? 'unknown' : level,
		alertLevel: isUnproved ? 'unknown' : alertLevel,
		at,
		isLive,
	};
}

/** An address can lead to another cluster later, as through a tunnel. */
function isOfOtherCluster(diagnosis: SessionRun | undefined, poll: SessionRun | undefined): boolean {
	const [before, now] = [diagnosis?.report.cluster.id, poll?.report.cluster.id];
	return Boolean(before && now && before !== now);
}

/** If no member responds, there is no member list with their names. */
function withKnownNames(run: SessionRun, known: KnownMembers | undefined): SessionRun {
	if (!known || run.report.members.every(({ id }) => id !== '')) {
		return run;
	}
	const members = run.report.members.map(member => {
		const former = member.id === '' && known.members.find(({ endpoint }) => sameUrl(endpoint, member.endpoint));
		return former ? { ...member, id: former.id, name: former.name } : member;
	});
	return { ...run, report: { ...run.report, members } };
}
