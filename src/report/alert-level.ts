import { explain } from '../engine/explain.ts';
import type { Report } from '../engine/report.ts';
import { canWait } from '../engine/urgency.ts';
import type { HealthLevel } from '../engine/verdict.ts';

/** The color of a cluster's icon: that of its worst card. A cluster that works can still have a cause that says "act now". */
export function decideAlertLevel(report: Report, level: HealthLevel): HealthLevel {
	const explained = explain(report);
	const isUrgent =
		explained.causes.some(cause => !canWait(cause, explained)) ||
		explained.risks.some(({ severity }) => severity === 'error');
	return level === 'warning' && isUrgent ? 'error' : level;
}
