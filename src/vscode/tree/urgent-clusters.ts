import type { ViewBadge } from 'vscode';
import { t } from '../../base/localize.ts';
import type { Finding } from '../../model/finding.ts';
import { listGrades } from '../../report/grade.ts';
import { isBackupKey } from '../backups/backups.ts';
import type { ClusterState } from '../clusters/cluster.ts';
import { byUrgency } from '../clusters/state-words.ts';
import type { SessionRun } from '../session.ts';
import { countsInWords } from '../ui/words-of.ts';

/** What the badge counts: errors and warnings of running clusters, not those of opened files. */
export function urgentFindings(runs: readonly SessionRun[]): Pick<Finding, 'severity'>[] {
	return runs
		.filter(
			({ source }) =>
				['connection', 'kubernetes', 'nodes', 'statefulset'].includes(source.kind) && !isBackupKey(source.key),
		)
		.flatMap(({ report }) => listGrades(report))
		.filter(({ severity }) => severity !== 'info');
}

/** Its tooltip names the clusters in their order. */
export function makeBadge(runs: readonly SessionRun[]): ViewBadge | undefined {
	const urgent = runs.map(run => [run.source.name, urgentFindings([run])] as const).filter(([, own]) => own.length > 0);
	const tooltip = urgent.map(([name, own]) => t('{0}: {1}', name, countsInWords(own))).join('; ');
	return urgent.length > 0 ? { value: urgent.reduce((sum, [, own]) => sum + own.length, 0), tooltip } : undefined;
}

/** As in the status bar, except that a running cluster with an outage comes first also if it is no longer polled. */
export function worstFirst(one: ClusterState, other: ClusterState): number {
	const isDown = ({ health, run }: ClusterState) =>
		health.level === 'error' && urgentFindings(run ? [run] : []).length > 0;
	return Number(isDown(other)) - Number(isDown(one)) || byUrgency(one, other);
}
