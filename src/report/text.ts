import { isOfApplications } from '../engine/applications.ts';
import type { CheckVerdict, Report } from '../engine/diagnose.ts';
import { explain, mainCauseOf, type Explained, type ProblemGroup } from '../engine/explain.ts';
import { findingsOf, isNothingKnown } from '../engine/report.ts';
import { canWait } from '../engine/urgency.ts';
import { findingKey, type Finding } from '../model/finding.ts';
import type { MemberSummary } from '../model/members.ts';
import { escapeLine } from '../base/escape.ts';
import { t } from '../base/localize.ts';
import { textTable } from '../base/text-table.ts';
import { changesInWords, sinceInWords } from './since.ts';
import { listHeadlineLines, listSummaryLines, summarizeFindings } from './headline.ts';
import { improvementsLine, isImprovement } from './improvements-line.ts';
import { anomalyLines, changeLines, leadLines, maxLeadItems, splitLeads, withoutQuotedLeads } from './lead-text.ts';
import { roleFor } from './minimal-role.ts';
import { isUnknownCounted, nothingFound } from './nothing-found.ts';
import { listSavedSections } from './bundle/saved-words.ts';
import { roleWord, severityWord, sizeOf } from './report-words.ts';
import { messageOf, titleOf } from './problem-words.ts';
import { causeSections, type CauseOptions } from './cause-text.ts';
import { formatLocation, width, wrapped } from './text-lines.ts';

export interface TextOptions extends CauseOptions {
	/** With `details`, count the checks that could not run instead of listing them. */
	readonly countsUnknown?: boolean;
	/** For files without a cause: one entry for each check, instead of every finding. */
	readonly isBrief?: boolean;
	/** The command that offers to put a change back. */
	readonly putBackCommand?: string | undefined;
}

export { formatLocation };

/** Problems without a cause that are shown without `details`. */
const maxProblems = 5;
/** More checks of files that could not run are listed only with `details`. */
const maxUnknown = 20;

/** The report for a terminal: state and cause first, then what to do, then everything else. */
export function toText(report: Report, options: TextOptions = {}): string {
	const explained = explain(report);
	if (report.saved) {
		return toSavedText(report, explained, options);
	}
	if (isAboutFault(report, explained, options)) {
		return toFaultText(report, explained, options);
	}
	if (!options.details && !report.crashed && explained.hostSummary !== undefined && isNothingKnown(report)) {
		return textOf([[explained.hostSummary], noteLines(report)]);
	}
	const headline = listHeadlineLines(explained);
	if (options.shownEarly && !options.details && addsNothing(report, options.shownEarly)) {
		const same = t('Sampling has ended, and found nothing beyond the preliminary report above.');
		return textOf([headline, [same, changesInWords(report), summaryOf(report)].filter(line => line !== undefined)]);
	}
	const whole = textOf([
		// Not wrapped, so that the first line has the whole cause.
		headline.length > 0 ? headline : [t('The state of the cluster is not known.')],
		...judgement(report, explained, options),
		...missingRole(report, options),
		report.members.length > 0 ? [t('Members:'), ...memberTable(report.members)] : [],
		[
			options.details ? clusterLine(report) : improvementsLine(explained, width),
			changesInWords(report),
			summaryOf(report),
		].filter(line => line !== undefined),
	]);
	return needsShortening(whole, report, explained, options) ? toFaultText(report, explained, options) : whole;
}

function addsNothing(report: Report, preliminary: Report): boolean {
	const describe = (each: Report): string =>
		JSON.stringify([findingsOf(each).map(findingKey), each.causes ?? [], each.leads, each.anomalies, each.crashed]);
	return describe(report) === describe(preliminary) && report.notes.every(note => preliminary.notes.includes(note));
}

/** A cause that can wait also comes before the rest, if the screen has no room for both. */
function needsShortening(whole: string, { crashed }: Report, { causes }: Explained, options: TextOptions): boolean {
	return !options.details && !crashed && causes.length > 0 && !fitsScreen(whole, options.isBrief ? 2 : 0);
}

/** Checks cannot run without the part that is broken, so their counts then say nothing new. */
function isAboutFault({ crashed }: Report, { causes }: Explained, { details }: TextOptions): boolean {
	return !details && !crashed && causes.some(({ impact }) => impact !== 'load');
}

const screenLines = 24;

export function fitsScreen(text: string, linesAfter = 0): boolean {
	return text.trimEnd().split('\n').length + linesAfter <= screenLines;
}

/** Leaves out more and more until it fits one screen. Errors, and the steps of each cause with a reason, always stay. */
function toFaultText(report: Report, explained: Explained, options: TextOptions, members = report.members): string {
	// A brief report of many files is followed by its own hint.
	const hint = options.isBrief ? undefined : t('Use --details to show all checks.');
	const print = (shown: Report, part: Partial<Explained>, rows: readonly MemberSummary[], isTight = false): string =>
		textOf([
			listSummaryLines(report, explained),
			...judgement(shown, { ...explained, ...part, unknown: 0 }, { ...options, isTight }),
			...missingRole(report, options),
			...savedLines(shown),
			rows.length > 0 ? [t('Members:'), ...memberTable(rows)] : [],
			[
				changesInWords(report),
				isTight
					? (countLeftOut(explained, part) ?? (hint && t('Use --details to show all evidence and steps.')))
					: (improvementsLine(explained, width) ?? hint),
			].filter(line => line !== undefined),
		]);
	const isOpen = leavesReasonOpen(explained);
	const involved = isOpen || isAboutMembers(explained) ? members : [];
	const forms = [
		// An info can be a lead, but says nothing beside a reason.
		...(isOpen ? [{ hygiene: explained.hygiene, rows: involved }] : []),
		{ hygiene: [], rows: involved },
		{ hygiene: [], rows: [] },
	];
	for (const { hygiene, rows } of forms) {
		const text = print(report, { hygiene }, rows);
		if (fitsScreen(text, options.isBrief ? 2 : 0)) {
			return text;
		}
	}
	// Without a reason, any lead or warning can be the answer.
	if (isOpen) {
		return print(report, { hygiene: [] }, [], true);
	}
	const errors = explained.risks.filter(({ severity }) => severity === 'error');
	const printWith = (changes: number): string =>
		print(withFirstLead(report, explained, changes), { hygiene: [], risks: errors }, [], true);
	const fitting = [maxLeadItems, 1].map(printWith).find(text => fitsScreen(text, options.isBrief ? 2 : 0));
	return fitting ?? printWith(needsChange(report, explained, options) ? 1 : 0);
}

/** A change with its old value can be the answer, or the way back. It is worth more than a report that fits the screen. */
function needsChange(report: Report, { causes }: Explained, { putBackCommand }: TextOptions): boolean {
	const hasOldValue = splitLeads(report).changed?.items[0]?.event !== undefined;
	return hasOldValue && (causes[0]?.certainty !== 'proved' || putBackCommand !== undefined);
}

function isAboutMembers({ causes, risks, members }: Explained): boolean {
	const findings = [...causes, ...risks].flatMap(each => each.findings);
	return members.some(({ reachable }) => !reachable) || findings.some(({ check }) => check.startsWith('etcd/'));
}

/** A cause that can wait, or that of an application, is not the reason for other errors. */
function leavesReasonOpen(explained: Explained): boolean {
	const { causes, risks } = explained;
	const areMinor = causes.every(cause => canWait(cause, explained) || isOfApplications(cause));
	return (
		[causes[0], mainCauseOf(explained)].some(cause => cause?.certainty === 'open') ||
		(areMinor && risks.some(({ severity }) => severity === 'error'))
	);
}

/** A cause with a line needs no lead, and none with a reason needs more data. */
function withFirstLead(report: Report, explained: Explained, changes: number): Report {
	const { saved } = report;
	const { others, changed } = splitLeads(withoutQuotedLeads(report, explained));
	const items = changed?.items.slice(0, changes) ?? [];
	const first = [
		...others.slice(0, explained.causes[0]?.location ? 0 : 1).map(lead => ({ ...lead, items: lead.items.slice(0, 1) })),
		...(changed && items.length > 0 ? [{ ...changed, items, total: items.length }] : []),
	];
	const hasReasons = explained.causes.every(({ certainty }) => certainty !== 'open');
	return { ...report, leads: first, ...(saved && hasReasons && { saved: { ...saved, lacks: [] } }) };
}

function countLeftOut({ risks }: Explained, shown: Partial<Explained>): string | undefined {
	const count = risks.length - (shown.risks ?? risks).length;
	return count === 0 ? undefined : t('{0} more {0|warning|warnings}. Use --details to show everything.', count);
}

function savedLines(report: Report): string[][] {
	return listSavedSections(report).map(({ title, items }) => [title, ...items.map(item => `  ${item}`)]);
}

/** Most checks lack their data in saved output, so it says what to collect instead of counting them. */
function toSavedText(report: Report, explained: Explained, options: TextOptions): string {
	if (isAboutFault(report, explained, options)) {
		return toFaultText(report, explained, options, []);
	}
	const { details } = options;
	const whole = textOf([
		listHeadlineLines(explained),
		...judgement(report, details ? explained : { ...explained, unknown: 0 }, options),
		...savedLines(report),
		details && report.members.length > 0 ? [t('Members:'), ...memberTable(report.members)] : [],
		[details ? undefined : improvementsLine(explained, width), summaryOf(report)].filter(line => line !== undefined),
	]);
	return needsShortening(whole, report, explained, options) ? toFaultText(report, explained, options, []) : whole;
}

/** A report that is not complete yet, and has a note that says so. If it has causes, only they are certain. */
export function toEarlyText(report: Report): string {
	const explained = explain(report);
	if (explained.causes.length === 0) {
		return toText(report);
	}
	return textOf([listHeadlineLines(explained), ...causeSections(report, explained, {}), noteLines(report)]);
}

function noteLines({ notes }: Report): string[] {
	return notes.flatMap(note => wrapped(`! ${note}`, '  '));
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
	if (report.saved) {
		return toSavedText(report, explained, { details });
	}
	if (isAboutFault(report, explained, { details })) {
		return toFaultText(report, explained, { isBrief }, []);
	}
	const options = {
		details: details || (explained.causes.length === 0 && !isBrief),
		isBrief,
		countsUnknown: !details && (report.isUnexplained === true || explained.unknown > maxUnknown),
	};
	const headline = listSummaryLines(report, explained);
	const whole = textOf([
		headline.length === 0 && isBrief ? [summarizeFindings(report)] : headline,
		...judgement(report, explained, options),
		[options.details ? undefined : improvementsLine(explained, width), summaryOf(report)].filter(
			line => line !== undefined,
		),
	]);
	return needsShortening(whole, report, explained, options) ? toFaultText(report, explained, { isBrief }, []) : whole;
}

function judgement(report: Report, explained: Explained, options: TextOptions): (readonly string[])[] {
	const { causes, risks, hygiene, unknown } = explained;
	const listed = options.details ? hygiene : hygiene.filter(group => !isImprovement(group));
	const isQuiet = causes.length + risks.length + (report.saved ? listed : hygiene).length === 0;
	const saysNothingFound = isQuiet && !report.isUnexplained && !report.anomalies && !options.isBrief;
	const listsUnknown = options.details && !options.countsUnknown;
	const isCounted = saysNothingFound && unknown > 0 && !listsUnknown && isUnknownCounted(report);
	// They follow the symptom.
	const unquoted = options.details ? report : withoutQuotedLeads(report, explained);
	// The fix of a cause comes first, and its command is the same.
	const command = causes.some(cause => options.fixCommand?.(cause)) ? undefined : options.putBackCommand;
	const leads = [leadLines(unquoted, options.details), changeLines(unquoted, options.details, command)];
	return [
		noteLines(report),
		...causeSections(report, explained, options),
		saysNothingFound ? [nothingFound(report), ...(isCounted ? [t('Use --details to list them.')] : [])] : [],
		...(causes.length > 0 ? leads : []),
		[...groupLines(risks, report, options), ...groupLines(listed, report, options)],
		...(causes.length > 0 ? [] : leads),
		anomalyLines(report, options.details),
		planOptionLines(report, explained, options),
		unknown === 0 || isCounted ? [] : listsUnknown ? [t('Unknown:'), ...unknownLines(report)] : [unknownLine(unknown)],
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
	return t('{0} {0|check|checks} could not run. Use --details to {0|show it|list them}.', count);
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

/** Each problem once; with details, each of its findings and their remedies. */
function groupLines(groups: readonly ProblemGroup[], report: Report, { details }: TextOptions): string[] {
	if (details) {
		return groups.flatMap(({ findings }) => findings.flatMap(finding => findingLines(finding, report)));
	}
	const rest = groups.length - maxProblems;
	const shown = rest > 1 ? groups.slice(0, maxProblems) : groups;
	return [
		...shown.flatMap(group => [...groupLine(group, report), ...remedyLines(group, report)]),
		...(rest > 1 ? [t('{0} more {0|problem|problems}. Use --details to list them.', rest)] : []),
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

/** Each reason once, followed by the checks that it affects. */
function unknownLines({ verdicts }: Report): string[] {
	const unknown = verdicts.filter(({ verdict }) => verdict.kind === 'unknown');
	const byReason = Map.groupBy(unknown, ({ verdict }) => (verdict.kind === 'unknown' ? verdict.reason : ''));
	return [...byReason].flatMap(([reason, each]) => [
		...wrapped(`  ${reason}`, '  '),
		...wrapped(`    ${each.map(({ check }) => check).join(', ')}`, '    '),
	]);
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
	return t(
		'{0} {0|check|checks}: {1} with findings, {2} passed, {3} not applicable, {4} unknown.',
		report.verdicts.length,
		...counts,
	);
}
