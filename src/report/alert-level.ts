import { explain } from '../engine/explain.ts';
import type { Report } from '../engine/report.ts';
import type { HealthLevel } from '../engine/verdict.ts';
import { gradeCause, sortByGrade } from './grade.ts';

/** The color of a cluster's icon: that of its worst card. A cluster that works can still have a cause that says "act now". */
export function decideAlertLevel(report: Report, level: HealthLevel): HealthLevel {
	const explained = explain(report);
	const isUrgent =
		explained.causes.some(cause => gradeCause(cause, explained) === 'error') ||
		sortByGrade(explained).some(({ grade, groups }) => grade === 'error' && groups.length > 0);
	return level === 'warning' && isUrgent ? 'error' : level;
}
