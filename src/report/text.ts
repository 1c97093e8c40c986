import type { CheckVerdict, Report } from '../engine/diagnose.ts';
import { explain, type Explained, type ExplainedCause, type ProblemGroup } from '../engine/explain.ts';
import type { Finding } from '../model/finding.ts';
import type { MemberSummary } from '../model/members.ts';
import { escapeLine } from '../base/escape.ts';
import { t } from '../base/localize.ts';
import { textTable, widthOf } from '../base/text-table.ts';
import { changesInWords, sinceInWords } from './since.ts';
import { headlineOf, sentencesOf, summarize, summarizeFindings, urgencyOf } from './headline.ts';
import { improvementsLine, isImprovement } from './improvements-line.ts';
import { roleFor } from './minimal-role.ts';
import { nothingFound } from './nothing-found.ts';
import { roleWord, severityWord, sizeOf } from './report-words.ts';
import { messageOf, titleOf } from './problem-words.ts';
import { actionLines } from '../engine/action-text.ts';

export interface TextOptions {
	/** Show every finding with its remedy, and the reason of each check that could not run. */
	readonly details?: boolean;
	/** With `details`, count the checks that could not run instead of listing them. */
	readonly countsUnknown?: boolean;
	/** For files without a cause: one entry for each check, instead of every finding. */
	readonly isBrief?: boolean;
	/** The early report, if it is still on the same terminal. Its steps are not printed again. */
	readonly shownEarly?: Report | undefined;
}

const width = 100;
/** What is shown without `details`: causes, sentences of each, and other problems. Each is shown whole. */
const [maxCauses, maxSentences, maxProblems] = [5, 12, 5];

/** The report for a terminal: state and cause first, then what to do, then everything else. */
export function toText(report: Report, options: TextOptions = {}): string {
	const explained = explain(report);
	return textOf([
		// Not wrapped, so that the first line has the whole cause.
		[headlineOf(explained) ?? t('The state of the cluster is not known.')],
		...judgement(report, explained, options),
		...missingRole(report, options),
		report.members.length > 0 ? [t('Members:'), ...memberTable(report.members)] : [],
		[
			options.details ? clusterLine(report) : improvementsLine(explained, width),
			changesInWords(report),
			summaryOf(report),
		].filter(line => line !== undefined),
	]);
}

/** The causes of a report that is not complete yet. Its last note says so. */
export function toEarlyText(report: Report): string {
	const explained = explain(report);
	return textOf([[headlineOf(explained) ?? ''], ...causeSections(report, explained, {}), noteLines(report)]);
}

function noteLines({ notes }: Report): string[] {
	return notes.flatMap(note => wrapped(`! ${note}`, '  '));
}

function causeSections(report: Report, explained: Explained, options: TextOptions): string[][] {
	const { causes } = explained;
	const shown = options.details || causes.length <= maxCauses + 1 ? causes : causes.slice(0, maxCauses);
	const more = causes.length - shown.length;
	return [
		shown.flatMap((each, index) => [
			`${index + 1}. ${each.title} (${whenOf(each, report, explained)})`,
			...causeLines(each, sentencesOf(each, explained), options),
		]),
		more > 0 ? [t('{0} more causes. Use --details to list them.', more)] : [],
	];
}

function missingRole({ refused }: Report, { details }: TextOptions): (readonly string[])[] {
	if (refused === undefined) {
		return [];
	}
	return details
		? [
				[t('An administrator can grant the missing permissions with this manifest:')],
				roleFor(refused).trimEnd().split('\n'),
			]
		: [[t('Some permissions are missing. Use --details to show a manifest that grants them.')]];
}

/** The report for files: no members, and every finding that no cause explains. */
export function toFindingsText(report: Report, { details = false, isBrief = false }: TextOptions): string {
	const explained = explain(report);
	const options = {
		details: details || (explained.causes.length === 0 && !isBrief),
		isBrief,
		countsUnknown: !details && report.isUnexplained === true,
	};
	const headline = summarize(report, explained) ?? (isBrief ? summarizeFindings(report) : undefined);
	return textOf([
		headline === undefined ? [] : [headline],
		...judgement(report, explained, options),
		[options.details ? undefined : improvementsLine(explained, width), summaryOf(report)].filter(
			line => line !== undefined,
		),
	]);
}

function judgement(report: Report, explained: Explained, options: TextOptions): (readonly string[])[] {
	const { causes, risks, hygiene, unknown } = explained;
	const listed = options.details ? hygiene : hygiene.filter(group => !isImprovement(group));
	const isQuiet = causes.length + risks.length + hygiene.length === 0;
	return [
		noteLines(report),
		...causeSections(report, explained, options),
		isQuiet && !report.isUnexplained && !options.isBrief ? [nothingFound(report)] : [],
		[...groupLines(risks, report, options), ...groupLines(listed, report, options)],
		planOptionLines(report, explained, options),
		unknown === 0
			? []
			: options.details && !options.countsUnknown
				? [t('Unknown:'), ...unknownLines(report)]
				: [unknownLine(unknown)],
	];
}

/** Remedies of checks do not know the connection. */
function planOptionLines(
	{ planOptions }: Report,
	{ causes, risks, hygiene }: Explained,
	{ details }: TextOptions,
): string[] {
	const shown = details
		? [...risks, ...hygiene]
		: risks.filter(({ severity }) => severity === 'error' && causes.length === 0);
	const hasCommand = shown.some(({ findings }) => findings.some(({ remedy }) => remedy.includes('`quorum ')));
	return planOptions !== undefined && hasCommand
		? [t('Add these options to a `quorum` command that changes this cluster:'), `  ${planOptions}`]
		: [];
}

function unknownLine(count: number): string {
	return count === 1
		? t('1 check could not run. Use --details to show it.')
		: t('{0} checks could not run. Use --details to list them.', count);
}

function textOf(sections: readonly (readonly string[])[]): string {
	return `${sections
		.filter(lines => lines.length > 0)
		.map(lines => lines.map(escapeLine).join('\n'))
		.join('\n\n')}\n`;
}

function clusterLine({ cluster, takenAt }: Report): string {
	const name = [cluster.name, cluster.id].filter(part => part !== '').join(' ');
	return t('etcd cluster {0}, {1}', name === '' ? '?' : name, new Date(takenAt).toISOString());
}

/** How urgent a cause is, and since when it exists. */
function whenOf(each: ExplainedCause, report: Report, explained: Explained): string {
	return [urgencyOf(each, explained), sinceInWords(each.findings, report) ?? []].flat().join(', ');
}

/** Evidence, location and action of a cause, and the number of findings that it explains. */
function causeLines(
	each: ExplainedCause,
	sentences: readonly string[],
	{ details, shownEarly }: TextOptions,
): string[] {
	const { steps, location, findings, alternatives, verify } = each;
	const indent = '   ';
	const isShown = shownEarly && !details && explain(shownEarly).causes.some(early => isSameAction(early, each));
	const more = details ? 0 : sentences.length - maxSentences;
	const seen =
		more > 1
			? [...sentences.slice(0, maxSentences), t('{0} more facts. Use --details to list them.', more)]
			: sentences;
	const checks = [...new Set(findings.map(({ check }) => check))].join(', ');
	return [
		...seen.flatMap(sentence => wrapped(indent + sentence, indent)),
		...(location ? [indent + formatLocation(location)] : []),
		...(isShown
			? [`${indent}→ ${t('Follow the steps that are printed above.')}`]
			: stepLines(steps, indent, details ?? false)),
		...(alternatives.length > 0 && verify ? wrapped(indent + t('To be sure: {0}', verify), indent) : []),
		...alternatives.flatMap(other =>
			wrapped(indent + t('Or {0}. To be sure: {1}', other.because, other.verify ?? ''), indent),
		),
		...(details
			? [
					indent + t('Explains:'),
					...findings.flatMap(one =>
						wrapped(`${indent}  ${severityWord(one.severity)}  ${one.message}  [${one.check}]`, `${indent}    `),
					),
				]
			: wrapped(
					indent +
						(findings.length === 1
							? t('explains 1 finding: {0}', checks)
							: t('explains {0} findings: {1}', findings.length, checks)),
					`${indent}  `,
				)),
	];
}

function isSameAction(a: ExplainedCause, b: ExplainedCause): boolean {
	const keyOf = ({ cause, steps }: ExplainedCause) =>
		JSON.stringify([cause, steps.map(({ kind, members, setFlags, commands }) => [kind, members, setFlags, commands])]);
	return keyOf(a) === keyOf(b);
}

/** A command is never wrapped, so that it can be copied. */
function stepLines(steps: ExplainedCause['steps'], margin: string, details: boolean): string[] {
	const lines = actionLines(steps, details).flatMap(({ indent, label, text, isCommand }, index) => {
		const start = `${margin}${index === 0 ? '→' : ' '} ${indent}${label}`;
		return isCommand ? [start + text] : wrapped(start + text, ' '.repeat(start.length));
	});
	if (!details && steps.some(({ byHand }) => byHand)) {
		lines.push(`${margin}  ${t('Use --details to show the steps without this plan.')}`);
	}
	return lines;
}

/** Each problem once; with details, each of its findings and their remedies. */
function groupLines(groups: readonly ProblemGroup[], report: Report, { details }: TextOptions): string[] {
	if (details) {
		return groups.flatMap(({ findings }) => findings.flatMap(finding => findingLines(finding, report)));
	}
	const rest = groups.length - maxProblems;
	const shown = rest > 1 ? groups.slice(0, maxProblems) : groups;
	return [
		...shown.flatMap(group => [...groupLine(group, report), ...remedyLines(group, report)]),
		...(rest > 1 ? [t('{0} more problems. Use --details to list them.', rest)] : []),
	];
}

/** An error without a cause is the first thing to fix, so its remedy is shown, too. */
function remedyLines({ severity, findings: [first] }: ProblemGroup, { causes = [] }: Report): string[] {
	return severity === 'error' && !first.isHygiene && causes.length === 0
		? wrapped(`    → ${first.remedy}`, '      ')
		: [];
}

/** The message of a single finding. Several get their title and subjects, and the message of the first. */
function groupLine(group: ProblemGroup, { takenAt, members }: Report): string[] {
	const { severity, check, findings } = group;
	const [first] = findings;
	const change = findings.every(({ firstSeenAt }) => firstSeenAt === takenAt) ? `${t('new')}: ` : '';
	const message = messageOf(first, members);
	const isOne = findings.length === 1;
	return [
		...wrapped(`${change}${severityWord(severity)}  ${isOne ? message : titleOf(group)}  [${check}]`, '    '),
		...(isOne ? [] : wrapped(`    ${message}`, '    ')),
		...(first.location ? [`    ${formatLocation(first.location)}`] : []),
	];
}

function findingLines(finding: Finding, report: Report): string[] {
	const place = finding.location ? [`    ${formatLocation(finding.location)}`] : [];
	const since = sinceInWords([finding], report);
	return [
		...wrapped(
			`${severityWord(finding.severity)}  ${finding.message}  [${finding.check}]${since ? `  (${since})` : ''}`,
			'    ',
		),
		...place,
		...wrapped(`    → ${finding.remedy}`, '      '),
	];
}

export function formatLocation({ file, line, column }: NonNullable<Finding['location']>): string {
	return `${file}:${line}:${column}`;
}

/** Each reason once, followed by the checks that it affects. */
function unknownLines({ verdicts }: Report): string[] {
	const unknown = verdicts.filter(({ verdict }) => verdict.kind === 'unknown');
	const byReason = Map.groupBy(unknown, ({ verdict }) => (verdict.kind === 'unknown' ? verdict.reason : ''));
	return [...byReason].flatMap(([reason, each]) => [
		...wrapped(`  ${reason}`, '  '),
		...wrapped(`    ${each.map(({ check }) => check).join(', ')}`, '    '),
	]);
}

/** Wraps a text at `width` columns; `indent` starts each line except the first. */
function wrapped(text: string, indent = ''): string[] {
	// The indent keeps a line of a message from looking like one of the report.
	return text.split(/\r?\n/).flatMap((line, index) => wrappedLine(index === 0 ? line : `${indent}  ${line}`, indent));
}

function wrappedLine(text: string, indent: string): string[] {
	const lines: string[] = [];
	for (const word of text.split(/(?<=\S) /)) {
		const last = lines.at(-1);
		if (last !== undefined && widthOf(last) + 1 + widthOf(word) <= width) {
			lines[lines.length - 1] = `${last} ${word}`;
		} else {
			lines.push(last === undefined ? word : indent + word.trimStart());
		}
	}
	return lines;
}

function memberTable(members: readonly MemberSummary[]): string[] {
	const rows = members.map(member => [
		member.name || '–',
		member.id || '–',
		member.endpoint || '–',
		roleWord(member),
		member.version ?? '–',
		sizeOf(member),
	]);
	return textTable(rows).map(line => `  ${line}`);
}

export function summaryOf(report: Report): string {
	const count = (kind: CheckVerdict['verdict']['kind']) =>
		report.verdicts.filter(each => each.verdict.kind === kind).length;
	const counts = [count('failed'), count('passed'), count('notApplicable'), count('unknown')] as const;
	return report.verdicts.length === 1
		? t('1 check: {0} failed, {1} passed, {2} not applicable, {3} unknown.', ...counts)
		: t('{0} checks: {1} failed, {2} passed, {3} not applicable, {4} unknown.', report.verdicts.length, ...counts);
}
