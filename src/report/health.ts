import { t } from '../base/localize.ts';
import type { Explained } from '../engine/explain.ts';
import { findingsOf, type Report } from '../engine/report.ts';
import { decideVerdict, type HealthLevel } from '../engine/verdict.ts';
import { listGrades } from './grade.ts';
import { splitHeadline, type Headline } from './headline.ts';
import { describeIdleness } from './state-words.ts';

export type { HealthLevel };

/** The state of a cluster as every view shows it. */
export interface Health {
	readonly level: HealthLevel;
	/** The color of its icon: that of its worst card. A cluster that works can still have a cause that says "act now". */
	readonly alertLevel: HealthLevel;
	/** A few words for a row or the status bar, such as "3/3 healthy". */
	readonly short: string;
	/** What fails. If nothing does, the state of the cluster. */
	readonly sentence: string;
	/** The second line: what still works. */
	readonly detail?: string;
	/** For a tooltip: both lines, without what comes and goes in a healthy cluster, because each redraw of a row can lose a click. */
	readonly steadySentence: string;
}

export function healthOf(report: Report): Health {
	const { explained, level } = decideVerdict(report);
	const headline = splitHeadline(explained) ?? describeWithoutState(report);
	const [passing] = explained.state ? describeIdleness(explained.state) : [];
	const whole = [headline.sentence, headline.detail ?? []].flat().join(' ');
	const isUrgent = listGrades(report).some(({ severity }) => severity === 'error');
	return {
		level,
		alertLevel: level === 'warning' && isUrgent ? 'error' : level,
		short: shortOf(explained, report, level),
		...headline,
		steadySentence: passing === undefined ? whole : whole.replace(` ${passing}`, ''),
	};
}

/** A backup or a file has findings, but shows no running cluster. */
function describeWithoutState(report: Report): Headline {
	const unknown = t('The state of the cluster is not known.');
	const problem = findingsOf(report).find(({ severity }) => severity !== 'info');
	return problem ? { sentence: t('{0}.', problem.title), detail: unknown } : { sentence: unknown };
}

function shortOf({ state, kubernetes }: Explained, report: Report, level: HealthLevel): string {
	const { members } = report;
	const responding = members.filter(({ reachable }) => reachable).length;
	if (findingsOf(report).some(({ check }) => check === 'etcd/quorum-lost')) {
		return t('no quorum, {0}/{1} responding', responding, members.length);
	}
	if (state?.reads === 'fail' && responding > 0) {
		return t('reads fail, {0}/{1} responding', responding, members.length);
	}
	if (kubernetes?.alreadyDown) {
		return t('quorum probably lost');
	}
	if (kubernetes?.isStopped) {
		return t('not running');
	}
	if (kubernetes?.isReady === false) {
		const isSilent = report.causes?.some(({ cause }) => cause === 'kubernetes/api-server-silent');
		return isSilent ? t('API server is not responding') : t('API server not ready');
	}
	if (report.unreadSources && state?.writes !== 'fail') {
		return t('partly read');
	}
	if (state?.reads === 'work' || (state?.reads === 'unknown' && state.writes === 'fail')) {
		const { writes, healthy, notQueried } = state;
		if (writes === 'fail') {
			return responding < members.length
				? t('writes fail, {0}/{1} responding', responding, members.length)
				: t('writes fail');
		}
		return notQueried === undefined
			? t('{0}/{1} healthy', healthy, state.members)
			: t('{0} healthy, {1} not queried', healthy, notQueried);
	}
	if (report.saved) {
		// Objects do not show whether the API server was ready.
		const { nodes } = report.saved;
		return nodes ? t('{0}/{1} nodes ready', nodes.ready, nodes.all) : t('saved output');
	}
	if (kubernetes) {
		const { etcdPods } = kubernetes;
		return etcdPods ? t('{0}/{1} etcd pods ready', etcdPods.ready, etcdPods.all) : t('API server ready');
	}
	if (members.length > 0) {
		return responding === 0 ? t('no member is responding') : t('{0}/{1} responding', responding, members.length);
	}
	return level === 'error' ? t('no response') : t('state unknown');
}
