import type { Facts } from '../../model/facts.ts';
import type { Subject } from '../../model/finding.ts';
import type { MemberSummary } from '../../model/members.ts';
import { sizeOf } from '../../report/report-words.ts';
import { t } from '../../base/localize.ts';
import { memberAlarms, memberProperties } from '../member-properties.ts';
import type { SessionRun } from '../session.ts';

/** The members' status as text, with positions for findings that belong to no file. */
export interface StatusDocument {
	readonly text: string;
	/** Zero-based line of the member, else of the cluster. */
	lineOf(subject: Subject): number;
}

export function statusDocumentOf({ report, source, collected }: SessionRun): StatusDocument {
	const lines = [
		`# ${t('Status of the members of {0} on {1}. This document is generated and read-only.', source.name, new Date(report.takenAt).toISOString())}`,
		`cluster: ${quoted(report.cluster.name || source.name)}`,
		`id: ${quoted(report.cluster.id)}`,
		'members:',
	];
	const starts = new Map<string, number>();
	for (const member of report.members) {
		starts.set(member.endpoint, lines.length);
		starts.set(member.id, lines.length);
		lines.push(...memberLines(member, collected.facts));
	}
	return {
		text: `${lines.join('\n')}\n`,
		lineOf: subject =>
			subject.kind === 'member' ? (starts.get(subject.id ?? '') ?? starts.get(subject.endpoint) ?? 1) : 1,
	};
}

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
