import { t } from '../base/localize.ts';
import { namesOf } from '../base/name-list.ts';
import { countBeyondAccess, isMostlyUnknown, isNothingKnown, type Report } from '../engine/report.ts';

type QuietReport = Pick<
	Report,
	'verdicts' | 'crashed' | 'isUnexplained' | 'openError' | 'uncheckedFiles' | 'saved' | 'state'
>;

/** Text for a report without findings; "healthy" requires that checks ran. */
export function nothingFound(report: QuietReport): string {
	return describeWithoutCount(report) ?? describeWithCount(report);
}

/** Whether `nothingFound` says how many checks could not run. */
export function isUnknownCounted(report: QuietReport): boolean {
	return describeWithoutCount(report) === undefined;
}

function describeWithoutCount(report: QuietReport): string | undefined {
	if (report.crashed || (report.saved && report.uncheckedFiles)) {
		return t('Could not check everything.');
	}
	if (report.uncheckedFiles) {
		return filesUnchecked(report.uncheckedFiles.length);
	}
	if (report.isUnexplained) {
		return report.openError === undefined
			? t('No known cause.')
			: t('Quorum does not know the cause. {0}', report.openError);
	}
	if (report.saved?.notReady.length) {
		return t('Not ready, cause unknown: {0}.', namesOf(report.saved.notReady));
	}
	const showsState = report.saved && (report.saved.nodes ?? report.saved.pods ?? report.state?.reads === 'work');
	if (showsState && !isNothingKnown(report)) {
		return t('No fault found in what Quorum could check.');
	}
	if (report.verdicts.length === 0) {
		return t('No checks ran.');
	}
	if (isNothingKnown(report)) {
		return t('Could not check.');
	}
	return report.verdicts.every(({ verdict }) => verdict.kind === 'notApplicable') ? t('Nothing to check.') : undefined;
}

function describeWithCount(report: QuietReport): string {
	const unknown = report.verdicts.filter(({ verdict }) => verdict.kind === 'unknown').length;
	if (isMostlyUnknown(report)) {
		return t('Too little is known: {0} {0|check|checks} could not run.', unknown);
	}
	if (unknown > 0 && 2 * countBeyondAccess(report) > unknown) {
		return t('No problems found with this access. {0} {0|check|checks} could not run.', unknown);
	}
	return unknown === 0 ? t('No problems found.') : t('No problems found. {0} {0|check|checks} could not run.', unknown);
}

export function filesUnchecked(count: number): string {
	return t('Could not check {0} {0|file|files}.', count);
}
