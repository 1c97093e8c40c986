import type { Report } from '../engine/report.ts';
import type { HealthLevel } from '../engine/verdict.ts';
import { listGrades } from './grade.ts';

/** The color of a cluster's icon: that of its worst card. A cluster that works can still have a cause that says "act now". */
export function decideAlertLevel(report: Report, level: HealthLevel): HealthLevel {
	const isUrgent = listGrades(report).some(({ severity }) => severity === 'error');
	return level === 'warning' && isUrgent ? 'error' : level;
}
