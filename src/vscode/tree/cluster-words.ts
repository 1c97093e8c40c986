import type { Report } from '../../engine/diagnose.ts';
import { t } from '../../base/localize.ts';
import { formatAgo } from '../../base/rough-duration.ts';
import type { HealthLevel } from '../../report/health.ts';
import { describeRecovery, describeStart } from '../../report/page/course-words.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { stateInWords } from '../clusters/state-words.ts';

/** `3/3 healthy, 1 warning`. The age of an old state comes first, so that it is never cut off. */
export function healthInWords(state: ClusterState, now: number): string[] {
	const { health, isDiagnosing, isConnecting, problem } = state;
	const [what, when] = [describeState(state), describeCourse(state, now)];
	const parts = health.level === 'healthy' ? [...when, ...what] : [...what, ...when];
	const seen = parts.filter(part => part !== '').join(', ');
	const words = [
		isDiagnosing
			? t('diagnosing…')
			: isConnecting
				? t('connecting…')
				: problem === undefined
					? ''
					: t('cannot connect'),
		health.isLive || health.at === undefined ? seen : `${formatAgo(now - health.at)}: ${seen}`,
	];
	return [...new Set(words)].filter(word => word !== '');
}

/** While a context works, its sections say so, and the room goes to the number of its problems. */
function describeState(state: ClusterState): string[] {
	const { health, shown } = state;
	const isCountFirst = health.level === 'warning' && shown?.source.kind === 'kubernetes';
	return isCountFirst
		? [stateInWords({ ...state, health: { ...health, short: '' } }, () => ''), health.short]
		: [stateInWords(state, () => '')];
}

function describeCourse({ course, health }: ClusterState, now: number): string[] {
	if (!course || !health.isLive) {
		return [];
	}
	return course.outage
		? [describeStart(course.outage.start, now)]
		: course.recovery
			? [describeRecovery(course.recovery, now)]
			: [];
}

/** What the icon of a cluster shows. `none`: nothing is known. */
export function healthMark(state: ClusterState): HealthLevel | 'busy' | 'old' | 'none' {
	const { alertLevel: level, isLive, at } = state.health;
	if (state.isDiagnosing || state.isConnecting) {
		return 'busy';
	}
	if (isLive || level === 'error' || level === 'warning') {
		return level;
	}
	return state.problem !== undefined ? 'unknown' : at === undefined ? 'none' : 'old';
}

/** An API server that cannot write to etcd keeps showing nodes and pods as they were. */
export function areObjectsCurrent({ health, facts, shown }: ClusterState): boolean {
	const isReady = facts.apiServerHealth?.readyz.ok === true && !facts.pods?.cached && !facts.nodes?.cached;
	return health.isLive && isReady && shown?.report.state?.writes !== 'fail';
}

/** `71 passed, 5 unknown, 2 with findings`; omits zero counts. */
export function checksInWords({ verdicts }: Report): string {
	const count = (kind: string) => verdicts.filter(({ verdict }) => verdict.kind === kind).length;
	const [passed, unknown, failed] = [count('passed'), count('unknown'), count('failed')];
	const parts = [
		passed > 0 ? t('{0} passed', passed) : '',
		unknown > 0 ? t('{0} unknown', unknown) : '',
		failed > 0 ? t('{0} with findings', failed) : '',
	];
	return parts.filter(part => part !== '').join(', ') || t('no checks ran');
}
