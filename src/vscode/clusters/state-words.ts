import { t } from '../../base/localize.ts';
import { listGrades } from '../../report/grade.ts';
import type { HealthLevel } from '../../report/health.ts';
import { countsInWords } from '../ui/words-of.ts';
import type { ClusterState } from './cluster.ts';

/** "3/3 healthy, 2 warnings", with the age of old state. Info findings are not counted. */
export function stateInWords({ health, run, formerId }: ClusterState, asOf: (ms: number) => string): string {
	const findings = run && health.level !== 'error' ? listGrades(run.report) : [];
	const parts = [
		formerId === undefined ? '' : t('different cluster at this address'),
		health.short,
		countsInWords(findings.filter(({ severity }) => severity !== 'info')),
		run?.report.crashed ? t('incomplete because of a bug') : '',
		health.isLive || health.at === undefined ? '' : asOf(health.at),
	];
	return parts.filter(part => part !== '').join(', ');
}

const worstFirst: readonly HealthLevel[] = ['error', 'warning', 'unknown', 'healthy'];

/** What needs attention first: live state before old state, files such as the sample last, then the worst. */
export function byUrgency(one: ClusterState, other: ClusterState): number {
	const isFile = ({ shown }: ClusterState) => ['recording', 'import', 'bundle'].includes(shown?.source.kind ?? '');
	const errors = ({ run }: ClusterState) =>
		(run ? listGrades(run.report) : []).filter(({ severity }) => severity === 'error').length;
	return (
		Number(isFile(one)) - Number(isFile(other)) ||
		Number(other.health.isLive) - Number(one.health.isLive) ||
		worstFirst.indexOf(one.health.level) - worstFirst.indexOf(other.health.level) ||
		errors(other) - errors(one) ||
		(other.health.at ?? 0) - (one.health.at ?? 0)
	);
}
