import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { utcTime } from '../../base/utc-time.ts';
import { conditionInWords } from '../condition-in-words.ts';
import {
	NothingChanged,
	PlanOutdated,
	Undecided,
	type Executor,
	type Executors,
	type Seen,
	type StepRun,
} from '../executor.ts';
import type { Standing, StepOutcome } from '../journal.ts';
import type { Condition, IfStuck, Step } from '../plan.ts';
import type { PlanHost } from './plan-host.ts';

export interface StepEnd {
	readonly outcome: StepOutcome;
	readonly reported?: string;
	readonly freedBytes?: number;
	readonly stoppedBeforeAction?: boolean;
	readonly isOutdated?: boolean;
	readonly isUndecided?: boolean;
}

/** The interval between checks of a postcheck doubles from the first value to the second. */
const firstPollMs = 60;
const pollMs = 500;
/** Interval at which a command on a host is reported as still running. */
const tickMs = 2000;
const lookMs = 15_000;
/** A WAL file has 64 MB, and a slow link carries some 100 kB per second. */
const copyLogMs = 15 * 60_000;
/** systemd gives a service 90 s to stop. */
const unstickMs = 120_000;

/**
 * Runs one step: skips it if `doneWhen` holds, otherwise checks, acts, and waits for the result. A step that was interrupted
 * is repeated only if that is safe.
 */
export async function executeStep(
	step: Step,
	standing: Standing,
	executors: Executors,
	host: Pick<PlanHost, 'signal' | 'byHand'>,
	tell: (message: string) => void,
): Promise<StepEnd> {
	const measured: { freedBytes?: number } = {};
	const freed = (bytes: number) => void (measured.freedBytes = bytes);
	const asker = { executors, cancelled: host.signal, tell, freed };
	let stoppedBeforeAction = true;
	try {
		const wasDone = step.doneWhen && (await look(step.doneWhen, asker));
		if (wasDone?.holds && standing === 'open' && step.needsOwnResult) {
			throw new ExpectedError(
				t(
					'This step was not run because its result exists, but not from this plan: {0} Move it away or undo it and resume the plan, or create a new plan.',
					wasDone.reported,
				),
			);
		}
		if (!wasDone?.holds) {
			refuseRepetition(step, standing);
			await demandPrecheck(step.precheck, asker);
		}
		stoppedBeforeAction = false;
		const acted = wasDone?.holds ? wasDone.reported : await act(step, asker, host);
		const reported = [acted, await waitFor(step, asker)].filter(Boolean).join(' ');
		const outcome = wasDone?.holds ? 'was-done' : 'done';
		return reported === '' ? { outcome, ...measured } : { outcome, reported, ...measured };
	} catch (error) {
		if (error instanceof ExpectedError) {
			const outcome = error instanceof Stopped ? 'cancelled' : 'failed';
			return {
				outcome,
				reported: error.message,
				...measured,
				...((stoppedBeforeAction || error instanceof NothingChanged) && { stoppedBeforeAction: true }),
				...(error instanceof Undecided && { isUndecided: true }),
				...(error instanceof PlanOutdated && { isOutdated: true }),
			};
		}
		throw error;
	}
}

/** Why an earlier result no longer counts; undefined if it does. */
export async function whyNotDone({ leaves }: Step, executors: Executors, cancelled: AbortSignal) {
	try {
		const seen = leaves && (await look(leaves, { executors, cancelled, tell: () => undefined }));
		return seen?.holds === false ? seen.reported : undefined;
	} catch (error) {
		if (error instanceof ExpectedError) {
			return error.message;
		}
		throw error;
	}
}

class Stopped extends ExpectedError {}

interface Asker extends Omit<StepRun, 'deadline' | 'timeoutMs'> {
	readonly executors: Executors;
}

function refuseRepetition({ canRepeat, doneWhen }: Step, standing: Standing): void {
	// `doneWhen` did not hold, so the action was not completed.
	if (standing === 'begun' && !canRepeat && !doneWhen) {
		throw new ExpectedError(
			t(
				'This step was started before, but its result is unknown and it cannot safely run twice. Check the cluster and continue manually.',
			),
		);
	}
}

async function demandPrecheck(precheck: Condition | undefined, asker: Asker): Promise<void> {
	const seen = precheck && (await look(precheck, asker));
	if (seen && !seen.holds) {
		throw new ExpectedError(
			t(
				'This step was not run because its precondition is not met: {0} {1}',
				seen.reported,
				requirementOf(precheck),
			).trim(),
		);
	}
}

/** A condition on a host says itself what is missing. */
function requirementOf(condition: Condition): string {
	const parts = condition.kind === 'all' ? condition.conditions : [condition];
	return parts.every(({ kind }) => kind === 'ssh' || kind === 'node')
		? ''
		: t('Required: {0}.', conditionInWords(condition));
}

async function act(step: Step, asker: Asker, host: Pick<PlanHost, 'byHand'>): Promise<string | undefined> {
	const { action, timeoutMs } = step;
	if (action.kind === 'manual') {
		if (!(await host.byHand(step, action.instructions))) {
			throw new Stopped(t('This manual step is not done yet.'));
		}
		return undefined;
	}
	const since = Date.now();
	const ticker =
		action.kind === 'ssh'
			? setInterval(() => asker.tell(waiting(since, t('The command on {0} is running.', action.host))), tickMs)
			: undefined;
	try {
		return await inTime(timeoutMs, asker, run => executorOf(asker.executors, action.kind).act(action, run));
	} finally {
		clearInterval(ticker);
	}
}

function waiting(since: number, reason: string): string {
	return t('Waiting since {0} ({1} s): {2}', utcTime(since).slice(11), Math.round((Date.now() - since) / 1000), reason);
}

/**
 * Repeats the check until it holds. Errors are ignored, because a restarting member does not respond. Returns what was done
 * because the step was stuck, if anything.
 */
async function waitFor({ postcheck, ifStuck, timeoutMs }: Step, asker: Asker): Promise<string | undefined> {
	if (!postcheck) {
		return undefined;
	}
	const since = Date.now();
	const start = performance.now();
	let stuckMs = ifStuck?.afterMs ?? Infinity;
	let helped: string | undefined;
	for (let pauseMs = firstPollMs; ; pauseMs = Math.min(pauseMs * 2, pollMs)) {
		const seen = await look(postcheck, asker).catch(silenceOf);
		if (seen.holds) {
			return helped;
		}
		if (asker.cancelled.aborted) {
			throw new Stopped(t('Canceled while waiting: {0}', seen.reported));
		}
		const waitedMs = performance.now() - start;
		if (waitedMs >= timeoutMs) {
			throw new ExpectedError(
				t(
					'The step was run, but its result was not confirmed within {0} s. Last status: {1}',
					timeoutMs / 1000,
					seen.reported,
				),
			);
		}
		asker.tell(waiting(since, seen.reported));
		if (ifStuck && waitedMs >= stuckMs) {
			// A program that is restarted too often never gets to its work.
			stuckMs = waitedMs * 3;
			helped = (await unstick(ifStuck, waitedMs, asker)) ?? helped;
		}
		await new Promise(resolve => setTimeout(resolve, pauseMs));
	}
}

/** Throws if the host cannot be reached or the action fails, because waiting does not help then. */
async function unstick(
	{ unless, title, action }: IfStuck,
	waitedMs: number,
	asker: Asker,
): Promise<string | undefined> {
	if ((await look(unless, asker)).holds) {
		return undefined;
	}
	const message = t('Nothing happened within {0} s, so the plan did this: {1}', Math.round(waitedMs / 1000), title);
	await inTime(unstickMs, asker, run => executorOf(asker.executors, action.kind).act(action, run));
	asker.tell(message);
	return message;
}

function silenceOf(error: unknown): Seen {
	if (error instanceof ExpectedError) {
		return { holds: false, reported: messageOf(error) };
	}
	throw error;
}

/** Reads a condition once. Throws `ExpectedError` if it cannot. */
export async function look(condition: Condition, asker: Asker): Promise<Seen> {
	if (condition.kind === 'all') {
		return lookAtAll(condition.conditions, asker);
	}
	return inTime(condition.kind === 'log' || condition.kind === 'node' ? copyLogMs : lookMs, asker, run =>
		executorOf(asker.executors, condition.kind).ask(condition, run),
	);
}

async function lookAtAll(conditions: readonly Condition[], asker: Asker): Promise<Seen> {
	const reported: string[] = [];
	for (const condition of conditions) {
		const seen = await look(condition, asker);
		if (!seen.holds) {
			return seen;
		}
		reported.push(seen.reported);
	}
	return { holds: true, reported: reported.join(' ') };
}

/** Does not wait for an executor that exceeds its time limit. */
async function inTime<T>(ms: number, { executors: _, ...run }: Asker, work: (run: StepRun) => Promise<T>): Promise<T> {
	// Node.js timers need an integer of at most 31 bits.
	const deadline = AbortSignal.timeout(Math.min(Math.ceil(ms), 2 ** 31 - 1));
	const late = new Promise<never>((_, reject) => {
		const giveUp = () => reject(new ExpectedError(t('No response within {0} s.', ms / 1000)));
		deadline.addEventListener('abort', giveUp, { once: true });
	});
	return Promise.race([work({ ...run, deadline, timeoutMs: ms }), late]);
}

/** Action and condition have a `kind` that selects the executor. */
type AnyExecutor = Executor<unknown, unknown>;

function executorOf(executors: Executors, kind: keyof Executors): AnyExecutor {
	const executor = executors[kind];
	if (!executor) {
		throw new ExpectedError(t('Steps of type {0} cannot run here. Do this step manually.', kind));
	}
	// `Executors` assigns the type by kind.
	return executor as AnyExecutor;
}
