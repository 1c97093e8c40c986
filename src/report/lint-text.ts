import { findingsOf, type Report } from '../engine/diagnose.ts';
import type { Finding } from '../model/finding.ts';
import { escapeLine } from '../base/escape.ts';
import { t } from '../base/localize.ts';
import { namesOf } from '../base/name-list.ts';
import { filesUnchecked, nothingFound } from './nothing-found.ts';
import { severityWord } from './report-words.ts';
import { formatLocation } from './text.ts';

/** Findings in files, one per line: `file:line:column: severity: message [id]`, which editors and CI can parse. */
export function toLintText(report: Report): string {
	const findings = findingsOf(report).toSorted(byPlace);
	const lines = findings.map(lineOf);
	return [...report.notes.map(note => `! ${note}`), ...lines, summarizeLint(report), ''].map(escapeLine).join('\n');
}

function lineOf({ location, severity, message, remedy, check }: Finding): string {
	const place = location ? `${formatLocation(location)}: ` : '';
	return `${place}${severityWord(severity)}: ${message} ${remedy} [${check}]`;
}

function byPlace({ location: a }: Finding, { location: b }: Finding): number {
	if (!a || !b) {
		return Number(!a) - Number(!b);
	}
	return (a.file < b.file ? -1 : a.file > b.file ? 1 : 0) || a.line - b.line || a.column - b.column;
}

export function summarizeLint(report: Report): string {
	const findings = findingsOf(report);
	const count = (severity: Finding['severity']) => findings.filter(finding => finding.severity === severity).length;
	if (findings.length === 0) {
		return nothingFound(report);
	}
	const counts = t(
		'{0} {0|error|errors}, {1} {1|warning|warnings}, {2} info.',
		count('error'),
		count('warning'),
		count('info'),
	);
	const releases = new Set(
		findings.flatMap(({ check, data }) => (check === 'config/release-not-known' ? String(data?.['release']) : [])),
	);
	return [
		counts,
		...(report.uncheckedFiles ? [filesUnchecked(report.uncheckedFiles.length)] : []),
		...(releases.size > 0 ? [t('The check is incomplete: Quorum does not know {0}.', namesOf([...releases]))] : []),
	].join(' ');
}
