import type { StepOutcome } from '../journal.ts';
import type { Plan, Step } from '../plan.ts';

/** Approval of a new or resumed plan. */
export interface ApprovalRequest {
	readonly plan: Plan;
	/** Contains the cluster and the change. */
	readonly question: string;
	/** The text that the user must type to confirm; undefined if a click is enough. */
	readonly wanted?: string;
}

export interface Approval {
	readonly approved: boolean;
	readonly typed?: string;
}

export interface PlanHost {
	/** Aborted when the user cancels; the current step is completed. */
	readonly signal: AbortSignal;
	show(runbook: string, plan: Plan): void | Promise<void>;
	approve(request: ApprovalRequest): Promise<Approval>;
	/** Called when a step starts or reports progress. `number` starts at 1. */
	progress(number: number, all: number, step: Step, message?: string): void;
	ended(number: number, all: number, step: Step, outcome: StepOutcome, reported?: string): void;
	/** Asks whether a change stays although its diagnosis had no result. Undefined if no user can answer. */
	askToKeep?(reason: string): Promise<boolean | undefined>;
	/** Shows instructions for a manual step; returns true when the user has completed it. */
	byHand(step: Step, instructions: readonly string[]): Promise<boolean>;
}
