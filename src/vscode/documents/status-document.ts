import { memoize } from '../../base/memoize.ts';
import { findingsOf } from '../../engine/report.ts';
import type { Facts } from '../../model/facts.ts';
import { findingKey, type Finding, type Subject } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';
import { sizeOf } from '../../report/report-words.ts';
import { t } from '../../base/localize.ts';
import { memberAlarms, memberProperties } from '../members/member-properties.ts';
import type { SessionRun } from '../session.ts';

/** The members' status and the findings as text, with positions for findings that are in no file or object. */
export interface StatusDocument {
	readonly text: string;
	readonly lines: readonly string[];
	/** Zero-based line of the member, else of the cluster. */
	lineOf(subject: Subject): number;
	/** Zero-based line that states the finding. */
	lineOfFinding(finding: Finding): number;
}

export const statusDocumentOf = memoize(({ report, source, collected }: SessionRun): StatusDocument => {
	const lines = [
		`# ${t('Status of {0}. This document is generated and read-only.', source.name)}`,
		`cluster: ${quoted(report.cluster.name || source.name)}`,
	];
	if (report.cluster.id !== '') {
		lines.push(`id: ${quoted(report.cluster.id)}`);
	}
	lines.push(`diagnosed: ${quoted(new Date(report.takenAt).toISOString())}`);
	const memberOf = (subject: Subject) =>
		subject.kind === 'member'
			? (report.members.find(({ id }) => id === subject.id) ??
				report.members.find(({ endpoint }) => endpoint === subject.endpoint))
			: undefined;
	const byMember = Map.groupBy(findingsOf(report), ({ subject }) => memberOf(subject));
	const starts = new Map<MemberSummary | string | undefined, number>();
	const addFindings = (member: MemberSummary | undefined, indent: string) => {
		for (const [index, finding] of (byMember.get(member) ?? []).entries()) {
			if (index === 0) {
				lines.push(`${indent}findings:`);
			}
			starts.set(findingKey(finding), lines.length);
			lines.push(`${indent}  - ${finding.check}: ${quoted(finding.message)}`);
		}
	};
	addFindings(undefined, '');
	if (report.members.length > 0) {
		lines.push('members:');
	}
	for (const member of report.members) {
		starts.set(member, lines.length);
		lines.push(...memberLines(member, collected.facts));
		addFindings(member, '    ');
	}
	return {
		text: `${lines.join('\n')}\n`,
		lines,
		lineOf: subject => starts.get(memberOf(subject)) ?? 1,
		lineOfFinding: finding => starts.get(findingKey(finding)) ?? 1,
	};
});

/** Omits unknown values. */
function memberLines(member: MemberSummary, facts: Partial<Facts>): string[] {
	const { name, id, endpoint, version, dbSizeBytes } = member;
	const rows: readonly (readonly [string, string | undefined])[] = [
		['name', name || endpoint],
		['id', id],
		['endpoint', endpoint],
		['state', memberProperties(member, facts)[0]],
		['version', version],
		['database', dbSizeBytes === undefined ? undefined : sizeOf(member)],
		['alarms', memberAlarms(member, facts).join(', ')],
	];
	return rows
		.filter((row): row is readonly [string, string] => row[1] !== undefined && row[1] !== '')
		.map(([key, value], index) => `${index === 0 ? '  - ' : '    '}${key}: ${quoted(value)}`);
}

/** Quotes a name, so that YAML does not parse it as another type. */
function quoted(text: string): string {
	return JSON.stringify(text);
}
