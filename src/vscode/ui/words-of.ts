import type { Severity } from '../../model/finding.ts';
import { isAnyReachable, isMostlyUnknown, type Report } from '../../engine/report.ts';
import { t } from '../../base/localize.ts';
import { listGrades } from '../../report/grade.ts';

/** `2 errors, 1 warning`; omits zero counts. */
export function countsInWords(counted: readonly { readonly severity: Severity }[]): string {
	const count = (severity: Severity) => counted.filter(each => each.severity === severity).length;
	const [errors, warnings, infos] = [count('error'), count('warning'), count('info')];
	const parts = [
		errors > 0 ? t('{0} {0|error|errors}', errors) : '',
		warnings > 0 ? t('{0} {0|warning|warnings}', warnings) : '',
		infos > 0 ? t('{0} info', infos) : '',
	].filter(part => part !== '');
	return parts.join(', ');
}

/** A one-line summary of a report. Always includes the number of unknown checks. */
export function summaryInWords(report: Report): string {
	return [foundInWords(report), unknownInWords(report)].filter(part => part !== '').join(', ');
}

/** Saved output has nobody who could respond. */
export function isUnreached(report: Report): boolean {
	return !report.saved && !isAnyReachable(report);
}

export function foundInWords(report: Report): string {
	const counts = countsInWords(listGrades(report));
	if (report.verdicts.length === 0) {
		return t('no checks ran');
	}
	if (counts !== '' || isUnreached(report)) {
		return counts === '' ? t('no member responded') : counts;
	}
	if (report.crashed) {
		return t('incomplete because of a bug');
	}
	if (report.uncheckedFiles) {
		return t('some files were not read');
	}
	return isMostlyUnknown(report) ? t('most checks could not run') : t('no problems found');
}

export function unknownInWords(report: Report): string {
	const count = report.verdicts.filter(({ verdict }) => verdict.kind === 'unknown').length;
	return count === 0 ? '' : t('{0} {0|check|checks} unknown', count);
}
