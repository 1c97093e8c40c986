import { ExpectedError } from '../base/errors.ts';
import type { DiagnoseAction } from './changes/diagnosis-shape.ts';
import type { Action, AllOf, Condition, LogCondition } from './plan.ts';
import type { ConfigAction } from './rollout/config-step.ts';
import type { ServingAction } from './rollout/serving-step.ts';

export interface Seen {
	readonly holds: boolean;
	/** A sentence: the state that was found, or what is missing. */
	readonly reported: string;
}

/** The context of one step for its executor. */
export interface StepRun {
	/** Aborted when the time limit of the step expires. */
	readonly deadline: AbortSignal;
	readonly timeoutMs: number;
	/** Aborted when the user cancels. Only operations that can be interrupted safely may react to it. */
	readonly cancelled: AbortSignal;
	tell(message: string): void;
	/** Reports by how much the action has shrunk a database file, as measured before and after it. */
	freed?(bytes: number): void;
}

/** The action has changed nothing, and would fail at each further attempt: only a new plan can go on. */
export class PlanOutdated extends ExpectedError {}

/** The action has stopped before it changed anything, so there is nothing to put back. */
export class NothingChanged extends ExpectedError {}

/** The diagnosis after a change has no result in time. That is no evidence against the change. */
export class Undecided extends ExpectedError {}

/** Runs actions and checks conditions of one kind. Throws `ExpectedError` on failure. */
export interface Executor<A, C> {
	/** Returns a sentence for the journal, if any. */
	act(action: A, run: StepRun): Promise<string | undefined>;
	ask(condition: C, run: StepRun): Promise<Seen>;
	/** Releases what it has held between the steps. */
	close?(): Promise<void>;
}

type Kind = Exclude<Condition, AllOf | LogCondition>['kind'];

/** One executor per kind of action; manual steps need none. */
export type Executors = {
	readonly [K in Kind]?: Executor<Extract<Action, { kind: K }>, Extract<Condition, { kind: K }>>;
} & {
	readonly log?: Pick<Executor<never, LogCondition>, 'ask'>;
	readonly diagnose?: Pick<Executor<DiagnoseAction, never>, 'act'>;
	readonly config?: Pick<Executor<ConfigAction, never>, 'act'>;
	readonly 'serving-certificate'?: Pick<Executor<ServingAction, never>, 'act'>;
};
