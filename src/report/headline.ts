import { forFrontEnd } from '../base/front-end.ts';
import { t } from '../base/localize.ts';
import { namesOf } from '../base/name-list.ts';
import { mainCauseOf, type Explained, type ExplainedCause } from '../engine/explain.ts';
import { decideFirstLine, isFailing, type FirstLine, type FirstLineInput } from '../engine/first-line.ts';
import type { Report } from '../engine/report.ts';
import { decideUrgency, type ClusterStates, type JudgedCause } from '../engine/urgency.ts';
import { hasFinding } from '../engine/verdict.ts';
import { nothingFound } from './nothing-found.ts';
import { briefProblem } from './problem-words.ts';
import { describeSavedState } from './bundle/saved-words.ts';
import { detail, fault, joinSentences, withPeriod, type Sentence } from './sentence.ts';
import {
	causeSentence,
	describeAlreadyDown,
	describeShortfalls,
	describeState,
	describeStateBeside,
	describeStateWithCause,
	describeStatus,
} from './state-words.ts';

/** The top of a report. */
export interface Headline {
	/** What fails. If nothing does, the state of the cluster. */
	readonly sentence: string;
	/** The second line: what still works. */
	readonly detail?: string;
}

/** Undefined for files without a cause, which have no state. */
export function splitHeadline(explained: FirstLineInput): Headline | undefined {
	const sentences = listSentences(explained);
	if (sentences === undefined) {
		return undefined;
	}
	const faults = sentences.filter(({ isFault }) => isFault);
	const first = faults.length > 0 ? faults : sentences.slice(0, 1);
	const second = sentences.filter(each => !first.includes(each));
	const join = (line: readonly Sentence[]): string => joinSentences(line.map(({ text }) => text));
	return { sentence: join(first), ...(second.length > 0 && { detail: join(second) }) };
}

/** The one or two lines of the headline; none for files without a cause. */
export function listHeadlineLines(explained: FirstLineInput): string[] {
	const headline = splitHeadline(explained);
	return [headline?.sentence, headline?.detail].filter(line => line !== undefined);
}

/** Both lines as one, for a log, a notification or JSON. */
export function headlineOf(explained: FirstLineInput): string | undefined {
	return joinSentences(listHeadlineLines(explained)) || undefined;
}

function listSentences(explained: FirstLineInput): Sentence[] | undefined {
	const line = decideFirstLine(explained);
	const sentences = explained.saved
		? [
				...(line.cause ? [fault(causeSentence(line.cause))] : []),
				...describeSavedState(explained.saved, explained).map(each => (line.cause ? detail(each.text) : each)),
				...(line.cause ? [] : describeGap(line)),
			]
		: line.cause
			? describeCause(line.cause, line, explained)
			: describeWithoutCause(line, explained);
	// Output of etcdctl without the list of members shows no state, but can show a problem.
	if (sentences.length === 0 && !(line.status === 'not-queried' && line.problem?.check.startsWith('etcd/'))) {
		return undefined;
	}
	sentences.push(...describeAlreadyDown(explained));
	if (line.otherOutages > 0) {
		sentences.push(fault(t('There {0|is|are} {0} more {0|cause|causes}.', line.otherOutages)));
	}
	if (explained.isDataUncompared && !isFailing(line.status)) {
		sentences.push(detail(describeUncompared()));
	}
	if (line.notReady.length > 0) {
		sentences.push(fault(t('Not ready: {0}.', namesOf(line.notReady))));
	}
	const { openError } = explained;
	if (line.problem && !(openError !== undefined && line.problem.check.startsWith('log/'))) {
		const problem = briefProblem(line.problem, explained.members ?? []);
		const text = line.problem.severity === 'error' ? t('Error: {0}', problem) : t('Warning: {0}', problem);
		const sentence = fault(withPeriod(text));
		if (beginsWithProblem(line)) {
			sentences.unshift(sentence);
		} else {
			sentences.push(sentence);
		}
	}
	if (openError !== undefined) {
		sentences.push(fault(openError));
	}
	const ongoing = explained.anomalies?.items.filter(({ isUndated }) => !isUndated) ?? [];
	if (ongoing.length > 0 && !line.cause && openError === undefined) {
		const programs = [...new Set(ongoing.flatMap(({ component }) => component ?? []))];
		sentences.push(
			fault(
				programs.length === 1
					? t('{0} keeps logging unrecognized errors.', namesOf(programs))
					: t('{0} keep logging unrecognized errors.', namesOf(programs)),
			),
		);
	}
	return sentences;
}

/** Without a cause or an outage, an error says best what fails. */
function beginsWithProblem({ problem, cause, status, gap }: FirstLine): boolean {
	return problem?.severity === 'error' && !cause && !isFailing(status) && gap === undefined;
}

/** The first line for any source, also for a text that has no known cause. */
export function summarize(report: Report, explained: Explained): string | undefined {
	return joinSentences(listSummaryLines(report, explained)) || undefined;
}

/** The same for a terminal, where what still works has a line of its own. */
export function listSummaryLines(report: Report, explained: Explained): string[] {
	return report.isUnexplained && !report.saved ? [nothingFound(report)] : listHeadlineLines(explained);
}

/** The first line for many files without a cause, whose findings can begin far below. */
export function summarizeFindings(report: Report): string {
	if (!hasFinding(report, 'info')) {
		return nothingFound(report);
	}
	return hasFinding(report, 'error') ? t('No known cause.') : t('No errors found.');
}

function describeGap({ gap }: FirstLine): Sentence[] {
	if (gap === undefined) {
		return [];
	}
	return [
		fault(
			gap === 'crashed' ? t('The result is incomplete because of a bug in Quorum.') : t('Some files were not read.'),
		),
	];
}

function describeWithoutCause(line: FirstLine, explained: FirstLineInput): Sentence[] {
	const { status, gap } = line;
	if (gap !== undefined) {
		return [...describeGap(line), ...describeStatus(status, explained)];
	}
	const { hostSummary } = explained;
	const unreadSources = explained.unreadSources?.map(({ sentence }) => fault(sentence)) ?? [];
	if (hostSummary === undefined && unreadSources.length === 0) {
		return describeState(status, explained);
	}
	const state = [...describeStatus(status, explained), ...describeShortfalls(status, explained)];
	return [
		...(isFailing(status) ? [...state, ...unreadSources] : [...unreadSources, ...state]),
		...(hostSummary === undefined ? [] : [fault(hostSummary)]),
	];
}

function describeUncompared(): string {
	return forFrontEnd({
		commandLine: t('The data of the members was not compared: use --deep.'),
		editor: t('The data of the members was not compared: use "Diagnose etcd with Data Comparison…".'),
	});
}

function describeCause(cause: ExplainedCause, { status, blocker }: FirstLine, explained: FirstLineInput): Sentence[] {
	const own = fault(causeSentence(cause));
	if (status === 'partly-read') {
		// The cause is often also the reason, so the errors would only distract from it.
		const unread = namesOf(explained.unreadSources?.flatMap(({ names }) => names) ?? []);
		return [own, ...describeStateBeside(cause, status, explained), detail(t('Could not read {0}.', unread))];
	}
	if (cause.effect !== undefined || status === 'not-queried') {
		// An outage of the whole cluster comes before the cause.
		return [...describeStateBeside(cause, status, explained), own];
	}
	if (status !== 'unknown') {
		return describeStateWithCause(cause, status, explained);
	}
	const state = blocker
		? [fault(t('The cluster could not be checked because {0}.', blocker.because))]
		: describeState(status, explained);
	return blocker === cause ? state : [...state, fault(t('Also, {0}.', cause.because))];
}

/** The sentences below the title of a cause. The headline has the first of them for the main cause. */
export function sentencesOf(cause: ExplainedCause, known: Pick<Explained, 'causes' | 'state'>): readonly string[] {
	return cause === mainCauseOf(known) ? cause.evidence : [causeSentence(cause), ...cause.evidence];
}

/** How soon someone must act. */
export function urgencyOf(cause: JudgedCause, cluster: ClusterStates): string {
	switch (decideUrgency(cause, cluster)) {
		case 'now':
			return t('act now');
		case 'if-used':
			return t('act now if {0}', cause.urgentIf ?? '');
		case 'morning':
			return t('can wait until morning');
		case 'none':
			return t('nothing to do now');
	}
}

/** Undefined for a cause that an earlier release stored. */
export function describeCertainty({ certainty }: ExplainedCause): string | undefined {
	return certainty && { proved: t('confirmed'), likely: t('most likely'), open: t('reason unknown') }[certainty];
}

/** The end of the title of a cause. */
export function markCertainty(cause: ExplainedCause): string {
	const words = describeCertainty(cause);
	return words === undefined ? '' : ` – ${words}`;
}
