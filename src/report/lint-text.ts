import { findingsOf, type Report } from '../engine/diagnose.ts';
import type { Finding } from '../model/finding.ts';
import { escapeLine } from '../base/escape.ts';
import { t } from '../base/localize.ts';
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
	return report.uncheckedFiles ? `${counts} ${filesUnchecked(report.uncheckedFiles.length)}` : counts;
}
