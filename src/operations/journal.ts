import { demandReadable, jsonIn, parseStored, withVersion } from '../base/stored-format.ts';
import { journalFormat, type JournalEntry } from './journal-format.ts';
import { isPlanOfChanges, type Plan, type Step } from './plan.ts';

export type { JournalEntry };

/** `was-done`: the action was not necessary. */
export type StepOutcome = Extract<JournalEntry, { kind: 'after' }>['outcome'];
export type PlanOutcome = Extract<JournalEntry, { kind: 'end' }>['outcome'];

export interface Journal {
	readonly plan: Plan;
	readonly entries: readonly JournalEntry[];
}

/** State of a step: `begun` if it is unknown whether its action was completed. */
export type Standing = 'open' | 'begun' | 'done';

/** The steps of a plan and their states. */
export function standingOf({ entries }: Pick<Journal, 'entries'>, { id }: Step): Standing {
	const own = entries.filter(entry => 'step' in entry && entry.step === id);
	const isDone = own.some(
		entry => entry.kind === 'after' && (entry.outcome === 'done' || entry.outcome === 'was-done'),
	);
	const attempts = own.filter(entry => entry.kind === 'before').length;
	const withoutAction = own.filter(entry => entry.kind === 'after' && entry.stoppedBeforeAction).length;
	return isDone ? 'done' : attempts > withoutAction ? 'begun' : 'open';
}

/** Whether the action of a step may have run: not if it was skipped, or if the step stopped before it. */
export function hasActed({ entries }: Pick<Journal, 'entries'>, { id }: Step): boolean {
	const attempts = entries.filter(entry => entry.kind === 'before' && entry.step === id);
	const withoutAction = entries.filter(
		entry => entry.kind === 'after' && entry.step === id && (entry.outcome === 'was-done' || entry.stoppedBeforeAction),
	);
	return attempts.length !== withoutAction.length;
}

export function canResume(journal: Journal): boolean {
	const isOutdated = journal.entries.some(entry => entry.kind === 'after' && entry.isOutdated);
	return !isFinished(journal) && !isOutdated && (!isPlanOfChanges(journal.plan) || isInterruptedRollout(journal));
}

/** A fix is never resumed, because its fault may be gone. Nor is a rollout that has failed, because it has put its node back. */
export function isInterruptedRollout({ plan, entries }: Journal): boolean {
	const hasStopped = entries.some(
		entry =>
			entry.kind === 'end' ||
			entry.kind === 'undone' ||
			(entry.kind === 'after' && (entry.outcome === 'failed' || entry.outcome === 'cancelled')),
	);
	return plan.rollout !== undefined && !hasStopped;
}

export function isFinished({ plan, entries }: Journal): boolean {
	return plan.steps.every(step => standingOf({ entries }, step) === 'done');
}

/**
 * Parses a journal; `undefined` without a plan. Ignores a last line that a crash truncated. Throws `ExpectedError` for any
 * other unreadable line: without it, a step could run twice.
 */
export function parseJournal(text: string, path = ''): Journal | undefined {
	const lines = text.split('\n');
	const entries = (hasTruncatedLine(text) ? lines.slice(0, -1) : lines).flatMap((line, index) =>
		line.trim() === '' ? [] : [demandReadable(parseStored(journalFormat, line), `${path}:${index + 1}`)],
	);
	const [first] = entries;
	return first?.kind === 'plan' ? { plan: first.plan, entries } : undefined;
}

/** The first line is on disk before any step runs, so a journal that ends before or inside it has started nothing. */
export function endsInFirstLine(text: string): boolean {
	return text === '' || (text.startsWith('{') && !text.includes('\n') && hasTruncatedLine(text));
}

export function hasTruncatedLine(text: string): boolean {
	const last = text.slice(text.lastIndexOf('\n') + 1);
	return last !== '' && jsonIn(last) === undefined;
}

export function lineOf(entry: JournalEntry): string {
	return `${JSON.stringify(withVersion(journalFormat, entry))}\n`;
}
