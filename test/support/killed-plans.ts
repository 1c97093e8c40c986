import type { Executors } from '../../src/operations/executor.ts';
import type { JournalEntry } from '../../src/operations/journal.ts';
import type { Plan, Step } from '../../src/operations/plan.ts';
import { executeSteps, type StepsEnd } from '../../src/operations/run/execute-steps.ts';
import type { PlanHost } from '../../src/operations/run/plan-host.ts';
import { yesHost } from './plans.ts';

class Killed extends Error {}

export interface Hooks extends Partial<Pick<PlanHost, 'byHand'>> {
	/** Called before a step reads anything. True kills the plan. */
	atStep(step: Step, index: number): boolean;
	/** True kills the plan after it wrote a line `before`, or before it writes a line `after`. */
	atLine?(entry: JournalEntry): boolean;
	onResume?(): void;
}

/** Runs a plan with a journal in memory, and resumes it after each kill. No step waits for its result. */
export async function runWithKills(
	given: Plan,
	executors: Executors,
	hooks: Hooks,
	entries: JournalEntry[] = [],
): Promise<StepsEnd> {
	const plan = { ...given, steps: given.steps.map(step => ({ ...step, timeoutMs: 0 })) };
	const host = yesHost({
		...(hooks.byHand && { byHand: hooks.byHand }),
		progress: (number, _all, step, message) => {
			if (message === undefined && hooks.atStep(step, number - 1)) throw new Killed();
		},
	});
	const write = async (entry: JournalEntry): Promise<void> => {
		const isKilled = hooks.atLine?.(entry) ?? false;
		if (!isKilled || entry.kind === 'before') entries.push(entry);
		if (isKilled) throw new Killed();
	};
	for (;;) {
		const before = { plan, entries: [...entries] };
		entries.push({ kind: 'approved', at: 0 });
		try {
			return await executeSteps({ before, executors, host, write });
		} catch (error) {
			if (!(error instanceof Killed)) throw error;
			hooks.onResume?.();
		}
	}
}
