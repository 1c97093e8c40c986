import { formatBytes } from '../base/bytes.ts';
import { findingsOf, type CheckVerdict, type Report } from '../engine/diagnose.ts';
import { explain, type Explained, type ExplainedCause } from '../engine/explain.ts';
import { severities, type Finding, type Subject, type Verdict } from '../model/finding.ts';
import type { MemberSummary } from '../model/members.ts';
import { t } from '../base/localize.ts';
import { splitHeadline, markCertainty, sentencesOf, urgencyOf } from './headline.ts';
import { anomaliesInMarkdown, leadsInMarkdown } from './lead-text.ts';
import { roleFor } from './minimal-role.ts';
import { code, documentOf, literal, table } from './markdown-text.ts';
import type { ReportedRun } from './run.ts';
import { nothingFound } from './nothing-found.ts';
import { groupTitle, roleWord, sizeOf } from './report-words.ts';
import { listSavedSections } from './bundle/saved-words.ts';
import { formatLocation, summaryOf } from './text.ts';
import { objectKey } from '../model/subject.ts';
import { stepsInMarkdown } from './markdown-steps.ts';

export function toMarkdown({ report, checks }: ReportedRun, quorum: string): string {
	const titleOf = (id: string) => t(checks.find(check => check.id === id)?.title ?? id);
	const explained = explain(report);
	const headline = splitHeadline(explained);
	return documentOf([
		[`# ${t('etcd cluster {0}', nameOf(report))}`],
		[t('Created at {0} by Quorum {1}.', new Date(report.takenAt).toISOString(), literal(quorum))],
		[headline === undefined ? '' : `**${literal(headline.sentence)}**`],
		headline?.detail === undefined ? [] : [literal(headline.detail)],
		report.notes.map(note => `> ⚠ ${literal(note)}`),
		...causeSections(explained),
		...leadsInMarkdown(report),
		...anomaliesInMarkdown(report),
		...listSavedSections(report).map(({ title, items }) => [
			`**${title}**`,
			'',
			...items.map(item => `- ${literal(item)}`),
		]),
		[summaryOf(report), '', ...severityCounts(report)],
		[`## ${t('Members')}`],
		membersTable(report.members),
		[`## ${t('Findings')}`],
		...findingSections(report, titleOf),
		...verdictSection(
			t('Unknown'),
			t('These checks could not run. Unknown does not mean healthy.'),
			report,
			'unknown',
			titleOf,
		),
		...partlyUnseen(report, titleOf),
		...verdictSection(t('Not applicable'), '', report, 'notApplicable', titleOf),
		...passedSection(report, titleOf),
		...missingRole(report),
	]);
}

/** Each cause with its action and the findings that it explains. */
export function causeSections(explained: Explained): string[][] {
	return explained.causes.flatMap((cause, index) => [
		[`## ${index + 1}. ${literal(cause.title)} (${urgencyOf(cause, explained)})${markCertainty(cause)}`],
		[...sentencesOf(cause, explained).map(sentence => `- ${literal(sentence)}`), ...placesOf(cause)],
		[`**${t('What to do:')}**`],
		stepsInMarkdown(cause.steps),
		[t('Explains:'), ...cause.findings.map(({ message, check }) => `- ${literal(message)} ${code(check)}`)],
	]);
}

function placesOf({ location }: ExplainedCause): string[] {
	return location ? [`- ${t('Set in {0}', code(formatLocation(location)))}`] : [];
}

function missingRole({ refused }: Report): string[][] {
	return refused === undefined
		? []
		: [
				[`## ${t('Missing permissions')}`],
				[t('An administrator can grant the missing permissions with this manifest:')],
				['```yaml', roleFor(refused).trimEnd(), '```'],
			];
}

function nameOf({ cluster }: Report): string {
	return (
		[cluster.name && literal(cluster.name), cluster.id && code(cluster.id)].filter(part => part !== '').join(' ') || '?'
	);
}

function severityCounts(report: Report): string[] {
	const findings = findingsOf(report);
	const lines = severities.map(
		severity => [severity, findings.filter(each => each.severity === severity).length] as const,
	);
	return lines.filter(([, count]) => count > 0).map(([severity, count]) => `- ${groupTitle(severity)}: ${count}`);
}

export function membersTable(members: readonly MemberSummary[]): string[] {
	if (members.length === 0) {
		return [t('No member information available.')];
	}
	const head = [t('Member'), t('ID'), t('Endpoint'), t('Role'), t('Version'), t('Database'), t('In use')];
	return table(
		head,
		members.map(member => [
			literal(member.name) || '–',
			code(member.id),
			code(member.endpoint),
			roleWord(member),
			literal(member.version ?? '–'),
			sizeOf(member),
			member.dbSizeInUseBytes === undefined ? '–' : formatBytes(member.dbSizeInUseBytes),
		]),
	);
}

function findingSections(report: Report, titleOf: (id: string) => string): string[][] {
	const findings = findingsOf(report);
	if (findings.length === 0) {
		return [[nothingFound(report)]];
	}
	return severities.flatMap(severity => {
		const group = findings.filter(finding => finding.severity === severity);
		const byCheck = Map.groupBy(group, finding => finding.check);
		return group.length === 0
			? []
			: [[`### ${groupTitle(severity)}`], ...[...byCheck].flatMap(([id, each]) => checkBlocks(id, each, titleOf))];
	});
}

/** The findings of one check, with each remedy once. */
function checkBlocks(id: string, findings: readonly Finding[], titleOf: (id: string) => string): string[][] {
	const remedies = [...new Set(findings.map(finding => finding.remedy))];
	return [
		[`#### ${literal(titleOf(id))}`],
		[code(id)],
		findings.map(finding => `- ${literal(finding.message)}${evidenceOf(finding)}`),
		// Our own sentences, which are already Markdown: commands are in backticks.
		remedies.map(remedy => `**${t('What to do:')}** ${remedy}`),
	];
}

function evidenceOf({ subject, location }: Finding): string {
	const of = subjectLine(subject);
	return [of, location && t('Set in {0}', code(formatLocation(location)))]
		.filter(part => part !== undefined)
		.map(part => `\\\n  ${part}`)
		.join('');
}

function subjectLine(subject: Subject): string | undefined {
	switch (subject.kind) {
		case 'cluster':
			return undefined;
		case 'member':
			return t('Member {0}', code([subject.name, subject.id, subject.endpoint].filter(Boolean).join(' ')));
		case 'file':
			return t('File {0}', code(subject.document));
		case 'object':
			return t('Object {0}', code(objectKey(subject)));
	}
}

function verdictSection(
	title: string,
	lead: string,
	report: Report,
	kind: 'unknown' | 'notApplicable',
	titleOf: (id: string) => string,
): string[][] {
	const verdicts = report.verdicts.filter(({ verdict }) => verdict.kind === kind);
	return verdicts.length === 0 ? [] : [[`## ${title}`], lead === '' ? [] : [lead], reasonsTable(verdicts, titleOf)];
}

/** Checks with findings that could not judge everything. */
function partlyUnseen(report: Report, titleOf: (id: string) => string): string[][] {
	const verdicts = report.verdicts.filter(({ verdict }) => verdict.kind === 'failed' && verdict.reason !== undefined);
	return verdicts.length === 0 ? [] : [[`## ${t('Incomplete checks')}`], reasonsTable(verdicts, titleOf)];
}

/** One row for each reason: a member that does not respond affects many checks. */
function reasonsTable(verdicts: readonly CheckVerdict[], titleOf: (id: string) => string): string[] {
	const byReason = Map.groupBy(verdicts, ({ verdict }) => verdictReason(verdict));
	return table(
		[t('Reason'), t('Checks')],
		[...byReason].map(([reason, each]) => [
			literal(reason),
			each.map(({ check }) => `${literal(titleOf(check))} ${code(check)}`).join('<br>'),
		]),
	);
}

export function verdictReason(verdict: Verdict): string {
	return verdict.kind === 'passed' ? '' : (verdict.reason ?? '');
}

function passedSection(report: Report, titleOf: (id: string) => string): string[][] {
	const passed = report.verdicts.filter(({ verdict }) => verdict.kind === 'passed');
	return passed.length === 0
		? []
		: [
				[`## ${t('Passed')}`],
				[t('These problems were not found:')],
				passed.map(({ check }) => `- ${literal(titleOf(check))} ${code(check)}`),
			];
}
