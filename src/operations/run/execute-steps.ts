import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { TrialStop } from '../changes/trial-stop.ts';
import type { Executors } from '../executor.ts';
import { wayBack } from '../irreversible.ts';
import { standingOf, type Journal, type JournalEntry, type PlanOutcome } from '../journal.ts';
import { isPlanOfChanges, type Step } from '../plan.ts';
import { executeStep, look, whyNotDone, type StepEnd } from './execute-step.ts';
import type { PlanHost } from './plan-host.ts';
import { objectionAhead, reviewStep, type Look, type Objection } from './premises.ts';
import { putBackTrial } from './put-back.ts';

/** `freedBytes` is measured, in all runs of the plan together. */
export type StepsEnd = { readonly outcome: 'completed'; readonly freedBytes?: number } | PlanStop | TrialStop;

export interface PlanStop {
	readonly outcome: Exclude<PlanOutcome, 'completed'>;
	/** The step that failed or was not started. */
	readonly stopped: Step;
	readonly reported: string;
	/** What the approval relied on has changed, so only a new plan can go on. */
	readonly isOutdated?: true;
	/** The diagnosis after a change had no result in time, and no user has decided. */
	readonly isUndecided?: true;
	/** How to start what the plan has stopped, while it has replaced no data. */
	readonly wayBack?: readonly string[];
}

/** One run of an approved plan. `before` has no entries for a new plan. */
export interface Run {
	readonly before: Journal;
	readonly executors: Executors;
	readonly host: PlanHost;
	write(entry: JournalEntry): Promise<void>;
}

/** Runs the steps that are not done. Each one first reads again what its approval relied on. */
export async function executeSteps({ before, write, ...run }: Run): Promise<StepsEnd> {
	const entries = [...before.entries];
	const journal = { plan: before.plan, entries };
	const record = async (entry: JournalEntry): Promise<void> => {
		await write(entry);
		entries.push(entry);
	};
	const recorded = { ...run, before, write: record };
	if (isPlanOfChanges(journal.plan) && journal.plan.undoes === undefined) {
		return (await runTrials({ ...recorded, before: withoutOldBaseline(before) }, journal)) ?? { outcome: 'completed' };
	}
	const stop = await runUntilStop(recorded, journal, journal.plan.steps);
	if (stop) {
		const back = wayBack(journal);
		return back.length > 0 ? { ...stop, wayBack: back } : stop;
	}
	const freed = entries.flatMap(entry => (entry.kind === 'after' ? (entry.freedBytes ?? []) : []));
	return freed.length === 0
		? { outcome: 'completed' }
		: { outcome: 'completed', freedBytes: freed.reduce((sum, bytes) => sum + bytes) };
}

/** Between two trials, a resumed plan notes again what works. Within one, that could hide the harm of its change. */
function withoutOldBaseline(journal: Journal): Journal {
	const { plan, entries } = journal;
	const next = plan.steps.find(step => standingOf(journal, step) !== 'done');
	const isInTrial = plan.steps.some(step => step.trial === next?.trial && standingOf(journal, step) !== 'open');
	const first = plan.steps[0]?.id;
	return isInTrial ? journal : { plan, entries: entries.filter(entry => !('step' in entry) || entry.step !== first) };
}

/** However a trial stops, even by a bug, its steps are put back. Once it has passed, all its hosts get their confirmation. */
async function runTrials(run: Run, journal: Journal): Promise<TrialStop | undefined> {
	const { steps } = journal.plan;
	const uncancelled = { ...run, host: { ...run.host, signal: new AbortController().signal } };
	let stop: PlanStop | undefined;
	for (const step of steps) {
		if (stop && !(stop.stopped.isKeep && step.isKeep)) {
			break;
		}
		try {
			const own = await runUntilStop(step.isKeep ? uncancelled : run, journal, [step]);
			stop ??= own;
		} catch (error) {
			await putBackTrial(journal, step, run);
			throw error;
		}
	}
	if (!stop) {
		return undefined;
	}
	const { stopped, reported } = stop;
	const isCancelled = run.host.signal.aborted;
	if (stop.isUndecided && !isCancelled) {
		const left = { restored: 0, failures: [], hasKept: true, oneWay: [] };
		return { outcome: 'put-back', stopped, reported, isCancelled, isUndecided: true, ...left };
	}
	return { outcome: 'put-back', stopped, reported, isCancelled, ...(await putBackTrial(journal, stopped, run)) };
}

/** `journal` grows with each line that is written. */
async function runUntilStop(
	{ before, executors, host, write }: Run,
	journal: Journal,
	chosen: readonly Step[],
): Promise<PlanStop | undefined> {
	const { steps } = journal.plan;
	let previous: Step | undefined;
	for (const step of chosen) {
		const index = steps.indexOf(step);
		const standing = standingOf(before, step);
		if (standing === 'done') {
			const why = await whyNotDone(step, executors, host.signal);
			if (why !== undefined) {
				return {
					outcome: 'failed',
					stopped: step,
					reported: t('The plan does not fit these hosts any more: {0}', why),
				};
			}
			continue;
		}
		if (host.signal.aborted) {
			return { outcome: 'cancelled', stopped: step, reported: t('Canceled before this step.') };
		}
		host.progress(index + 1, steps.length, step);
		const tell = (message: string): void => host.progress(index + 1, steps.length, step, message);
		// Without a line in the journal: a step that has only read has not begun.
		const reviewed = await review(journal, step, previous, before, condition =>
			look(condition, { executors, cancelled: host.signal, tell }),
		);
		let end: StepEnd;
		if ('action' in reviewed) {
			await write({ kind: 'before', at: Date.now(), step: step.id });
			end = await withDecision(await executeStep(reviewed, standing, executors, host, tell), host);
		} else {
			end = { outcome: host.signal.aborted ? 'cancelled' : 'failed', reported: reviewed.reported };
		}
		const { isUndecided, ...stored } = end;
		await write({ kind: 'after', at: Date.now(), step: step.id, ...stored });
		host.ended(index + 1, steps.length, step, end.outcome, end.reported);
		if (end.outcome === 'failed' || end.outcome === 'cancelled') {
			const isOutdated = 'isOutdated' in reviewed ? reviewed.isOutdated : end.isOutdated;
			return {
				outcome: end.outcome,
				stopped: step,
				reported: end.reported ?? '',
				...(isOutdated && { isOutdated }),
				...(isUndecided && { isUndecided }),
			};
		}
		previous = step;
	}
	return undefined;
}

/** The timer of the host runs on while the user decides. */
async function withDecision(end: StepEnd, host: PlanHost): Promise<StepEnd> {
	const { isUndecided, reported = '' } = end;
	const isKept = isUndecided && !host.signal.aborted ? await host.askToKeep?.(reported) : undefined;
	if (isKept === undefined) {
		return end;
	}
	return isKept
		? { outcome: 'done', reported: [reported, t('You have kept the change.')].join(' ') }
		: { outcome: 'failed', reported };
}

/** Looks ahead after each wait for the user: at the start of a run, and after a manual step. */
async function review(
	journal: Journal,
	step: Step,
	previous: Step | undefined,
	before: Journal,
	look: Look,
): Promise<Step | Objection> {
	// Without a terminal, each manual step needs a resume, which is no interruption of the plan.
	const isAnswer = step.action.kind === 'manual' && standingOf(before, step) === 'begun';
	const isResumed = !previous && before.entries.length > 0 && !isAnswer;
	try {
		const hasWaited = !previous || previous.action.kind === 'manual';
		const objection = hasWaited ? await objectionAhead(journal, step, isResumed, look) : undefined;
		return objection ?? (await reviewStep(journal, step, look));
	} catch (error) {
		if (error instanceof ExpectedError) {
			return { reported: error.message, isOutdated: false };
		}
		throw error;
	}
}
