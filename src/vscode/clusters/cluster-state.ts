import { followCourse } from '../../app/live/course.ts';
import type { Sighting } from '../../app/live/sighting.ts';
import { appendTrends } from '../../app/live/trends.ts';
import { formatBytes } from '../../base/bytes.ts';
import { findingsOf, type Report } from '../../engine/report.ts';
import { controlPlanePods } from '../../kubernetes/analysis/pods.ts';
import { findingKey } from '../../model/finding.ts';
import { sameUrl } from '../../model/members.ts';
import { healthOf } from '../../report/health.ts';
import type { SessionRun } from '../session.ts';
import type { ClusterHealth, ClusterState } from './cluster.ts';
import type { KnownMembers } from './cluster-store.ts';
import { unseenState, type Knowledge } from './knowledge.ts';

export function clusterStateOf(knowledge: Knowledge): ClusterState {
	if (knowledge.early) {
		return clusterStateOf({
			...knowledge,
			diagnosis: knowledge.early,
			early: undefined,
			poll: undefined,
			isLive: true,
		});
	}
	const { known, isDiagnosing, isConnected, isConnecting, problem, course, trends } = knowledge;
	const poll = knowledge.poll?.diagnosedAt === knowledge.diagnosis?.report.takenAt ? knowledge.poll : undefined;
	const diagnosis = isOfOtherCluster(knowledge.diagnosis, poll?.run) ? undefined : knowledge.diagnosis;
	const current = poll?.run ?? diagnosis;
	if (!current) {
		return unseenState(knowledge);
	}
	const shown = withKnownNames(current, known);
	const { report, collected } = shown;
	return {
		health: clusterHealthOf(report, poll?.seenAt ?? report.takenAt, knowledge),
		id: [report.cluster.id, diagnosis?.report.cluster.id, known?.clusterId].find(id => id) ?? '',
		formerId: known?.formerId,
		members: report.members,
		facts: collected.facts,
		diagnosis,
		run: diagnosis || findingsOf(report).length > 0 ? shown : undefined,
		shown,
		course,
		trends,
		isDiagnosing,
		isConnected,
		isConnecting,
		problem,
	};
}

/** Adds a poll or a diagnosis to what is remembered of earlier ones. */
export function remember({ course, trends }: Knowledge, seen: Sighting): Pick<Knowledge, 'course' | 'trends'> {
	return { course: followCourse(course, seen), trends: appendTrends(trends, seen) };
}

/** Equal for two states that look the same, so that views are not rebuilt at each poll. */
export function appearanceOf({ health, members, shown, facts, ...state }: ClusterState): string {
	const sizes = (...bytes: readonly (number | undefined)[]) => bytes.map(each => formatBytes(each ?? 0));
	return JSON.stringify([
		{ ...health, at: health.isLive ? 0 : health.at },
		members.map(({ dbSizeBytes, dbSizeInUseBytes, ...member }) => [member, sizes(dbSizeBytes, dbSizeInUseBytes)]),
		shown && findingsOf(shown.report).map(finding => [findingKey(finding), finding.message, finding.location]),
		shown?.report.causes?.map(({ because, action }) => [because, action]),
		controlPlanePods(facts.pods?.objects ?? []).map(({ metadata, status }) => [metadata.name, status]),
		[state.isDiagnosing, state.isConnected, state.isConnecting, state.problem, state.formerId],
	]);
}

function clusterHealthOf(report: Report, at: number, { isLive, diagnosis, known }: Knowledge): ClusterHealth {
	const health = healthOf(report);
	// A diagnosis during an outage could check little. That says nothing against the cluster after the outage.
	const hasChanged = report.takenAt !== diagnosis?.report.takenAt;
	const verdicts = report.verdicts.filter(({ verdict }) => verdict.kind !== 'unknown');
	const { level } = diagnosis && hasChanged && health.level === 'unknown' ? healthOf({ ...report, verdicts }) : health;
	const isDoubtful = !isLive || known?.formerId !== undefined;
	return { ...health, level: level === 'healthy' && isDoubtful ? 'unknown' : level, at, isLive };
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
