import { findingsOf, type Report } from '../engine/diagnose.ts';
import { severities, type Severity } from '../model/finding.ts';

/** 1 if there is a finding of at least this severity, otherwise 0. As for any bug, 2 if a check or cause threw. */
export function failsOn(report: Report, failOn: Severity | 'never'): number {
	if (report.crashed) {
		return 2;
	}
	if (failOn === 'never') {
		return 0;
	}
	const grave = severities.slice(0, severities.indexOf(failOn) + 1);
	return findingsOf(report).some(finding => grave.includes(finding.severity)) ? 1 : 0;
}
