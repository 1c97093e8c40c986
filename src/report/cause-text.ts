import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import { actionLines } from '../engine/action-text.ts';
import { shownCommands } from '../engine/shown-commands.ts';
import { explain, mainCauseOf, type Explained, type ExplainedCause } from '../engine/explain.ts';
import type { Report } from '../engine/report.ts';
import { markCertainty, sentencesOf, urgencyOf } from './headline.ts';
import { canRepeat, withoutRepeatedSteps } from './repeated-steps.ts';
import { severityWord } from './report-words.ts';
import { sinceInWords } from './since.ts';
import { formatLocation, wrapped } from './text-lines.ts';

export interface CauseOptions {
	/** Show every finding with its remedy, and the reason of each check that could not run. */
	readonly details?: boolean;
	/** The whole would not fit a screen: leave out the counts, and the steps of last causes that have no reason. */
	readonly isTight?: boolean;
	/** The early report, if it is still on the same terminal. Its steps are not printed again. */
	readonly shownEarly?: Report | undefined;
	/** The command that fixes a cause, if there is one. */
	readonly fixCommand?: ((cause: ExplainedCause) => string | undefined) | undefined;
}

/** What is shown without `details`: causes, and sentences of each. Each is shown whole. */
const [maxCauses, maxSentences] = [5, 12];
/** Further causes, which get one sentence each. */
const maxNamed = 15;
/** Four lines of evidence. */
const maxTightLength = 380;

export function causeSections(report: Report, explained: Explained, options: CauseOptions): string[][] {
	const { causes } = explained;
	const listed = options.details || causes.length <= maxCauses + 1 ? causes : causes.slice(0, maxCauses);
	const main = mainCauseOf(explained);
	const last = listed.findLastIndex((cause, index) => index === 0 || cause === main || needsSteps(cause));
	const shown = options.isTight ? listed.slice(0, last + 1) : listed;
	const rest = causes.slice(shown.length);
	const more = rest.length - maxNamed;
	return [
		shown.flatMap((each, index) => [
			`${index + 1}. ${each.title} (${whenOf(each, report, explained)})${markCertainty(each)}`,
			...causeLines(each, sentencesOf(each, explained), referToSteps(each, shown, options), options),
		]),
		rest.slice(0, maxNamed).flatMap((each, index) => {
			const place = each.location ? ` ${formatLocation(each.location)}` : '';
			return wrapped(`${shown.length + index + 1}. ${sentencesOf(each, explained)[0] ?? each.title}${place}`, '   ');
		}),
		more > 0 ? [t('{0} more {0|cause|causes}. Use --details to list them.', more)] : [],
		more <= 0 && rest.length > 0 && !options.isTight ? [t('Use --details to show their evidence and steps.')] : [],
	];
}

/** The steps of a cause without a reason only say where to look, unless one warns of a mistake. */
function needsSteps({ certainty, steps }: ExplainedCause): boolean {
	return certainty !== 'open' || steps.some(({ warning }) => warning !== undefined);
}

/** How urgent a cause is, and since when it exists. */
function whenOf(each: ExplainedCause, report: Report, explained: Explained): string {
	return [urgencyOf(each, explained), sinceInWords(each.findings, report) ?? []].flat().join(', ');
}

/** What stands for steps that are on the screen already. Undefined if they are not. */
function referToSteps(
	cause: ExplainedCause,
	shown: readonly ExplainedCause[],
	{ details, shownEarly }: CauseOptions,
): string | undefined {
	if (details) {
		return undefined;
	}
	if (shownEarly && explain(shownEarly).causes.some(early => isSameAction(early, cause))) {
		return t('Follow the steps that are printed above.');
	}
	const first = shown.findIndex(({ action }) => action === cause.action);
	return shown[first] !== cause && cause.steps.every(canRepeat)
		? t('Follow the steps of cause {0} for this one, too.', first + 1)
		: undefined;
}

/** Evidence, location and action of a cause, and the number of findings that it explains. */
function causeLines(
	each: ExplainedCause,
	sentences: readonly string[],
	reference: string | undefined,
	{ details, isTight, fixCommand }: CauseOptions,
): string[] {
	const command = fixCommand?.(each);
	const { steps, location, findings } = each;
	const indent = '   ';
	const more = details ? 0 : sentences.length - maxSentences;
	const seen =
		more > 1
			? [...sentences.slice(0, maxSentences), t('{0} more {0|fact|facts}. Use --details to list them.', more)]
			: sentences;
	return [
		...seen.flatMap(sentence =>
			wrapped(indent + (isTight ? wholeMessage(sentence, maxTightLength) : sentence), indent),
		),
		...(location ? [indent + formatLocation(location)] : []),
		...(reference === undefined ? stepLines(steps, indent, details ?? false) : [`${indent}→ ${reference}`]),
		...(command === undefined ? [] : [indent + t('To let Quorum fix it, run: {0}', command)]),
		...(isTight ? [] : explainedLines(findings, indent, details ?? false)),
	];
}

function explainedLines(findings: ExplainedCause['findings'], indent: string, details: boolean): string[] {
	if (details) {
		const lines = findings.map(one => `${indent}  ${severityWord(one.severity)}  ${one.message}  [${one.check}]`);
		return [indent + t('Explains:'), ...lines.flatMap(line => wrapped(line, `${indent}    `))];
	}
	const checks = [...new Set(findings.map(({ check }) => check))].join(', ');
	const text = t('explains {0} {0|finding|findings}: {1}', findings.length, checks);
	return wrapped(indent + text, `${indent}  `);
}

function isSameAction(a: ExplainedCause, b: ExplainedCause): boolean {
	const keyOf = ({ cause, steps }: ExplainedCause) =>
		JSON.stringify([cause, steps.map(({ kind, members, setFlags, commands }) => [kind, members, setFlags, commands])]);
	return keyOf(a) === keyOf(b);
}

/** A command is never wrapped, so that it can be copied. */
function stepLines(steps: ExplainedCause['steps'], margin: string, details: boolean): string[] {
	const lines = actionLines(details ? steps : withoutRepeatedSteps(steps), details, shownCommands).flatMap(
		({ indent, label, text, isCommand }, index) => {
			const start = `${margin}${index === 0 ? '→' : ' '} ${indent}${label}`;
			return isCommand ? [start + text] : wrapped(start + text, ' '.repeat(start.length));
		},
	);
	if (!details && steps.some(({ byHand }) => byHand)) {
		lines.push(`${margin}  ${t('Use --details to show the manual steps.')}`);
	}
	return lines;
}
