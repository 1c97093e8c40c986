import { messageOf } from '../../base/errors.ts';
import { findOneWayChanges, findStandingChanges, stepOfPutBack } from '../changes/trial-steps.ts';
import type { TrialStop } from '../changes/trial-stop.ts';
import type { Executors } from '../executor.ts';
import type { Journal, JournalEntry } from '../journal.ts';
import type { Step } from '../plan.ts';
import { executeStep, type StepEnd } from './execute-step.ts';
import type { PlanHost } from './plan-host.ts';

interface Way {
	readonly executors: Executors;
	readonly host: PlanHost;
	write(entry: JournalEntry): Promise<void>;
}

/**
 * Takes back the trial in which a plan has stopped. Nothing ends this early: neither a cancellation, nor a step that fails, nor
 * a journal that cannot be written.
 */
export async function putBackTrial(
	journal: Journal,
	stopped: Step,
	{ executors, host, write }: Way,
): Promise<Pick<TrialStop, 'restored' | 'failures' | 'hasKept' | 'oneWay'>> {
	const standing = findStandingChanges(journal);
	// At `isKeep`, the trial has passed its diagnosis.
	const own = standing.filter(({ trial }) => trial === stopped.trial && !stopped.isKeep);
	const oneWay = findOneWayChanges(journal);
	const uncancelled = { byHand: async () => false, signal: new AbortController().signal };
	const ends: (StepEnd & { readonly step: Step; readonly changed: Step })[] = [];
	for (const [index, changed] of own.entries()) {
		const { precheck: _onlyForUndo, ...step } = stepOfPutBack(changed, journal);
		const tell = (message?: string): void => host.progress(index + 1, own.length, step, message);
		tell();
		const end = await executeStep(step, 'open', executors, uncancelled, tell).catch((error: unknown): StepEnd => ({
			outcome: 'failed',
			reported: messageOf(error),
		}));
		host.ended(index + 1, own.length, step, end.outcome, end.reported);
		ends.push({ ...end, step, changed });
	}
	for (const { changed, outcome, reported = '' } of ends) {
		await write({ kind: 'put-back', at: Date.now(), step: changed.id, isDone: outcome === 'done', reported });
	}
	const failures = ends.flatMap(({ step, outcome, reported = '' }) => (outcome === 'done' ? [] : { step, reported }));
	return { restored: ends.length - failures.length, failures, oneWay, hasKept: standing.length > own.length };
}
