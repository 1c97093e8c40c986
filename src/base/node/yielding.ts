import { setImmediate } from 'node:timers/promises';

/** Longest time slice in milliseconds. Ctrl-C and the editor must not wait longer than 50 ms. */
export const sliceMs = 20;
/** Reading the clock costs more than a step. */
export const stepsPerClockCheck = 64;

/** Runs a generator to its end and returns its result. For long steps, the clock is checked after each one. */
export async function finish<T>(
	work: Generator<unknown, T>,
	signal?: AbortSignal,
	perLook = stepsPerClockCheck,
): Promise<T> {
	for (let steps = 1, since = performance.now(); ; steps++) {
		const step = work.next();
		if (step.done) {
			return step.value;
		}
		if (steps % perLook === 0 && performance.now() - since > sliceMs) {
			await yieldToEventLoop(signal);
			since = performance.now();
		}
	}
}

/** Yields the items of a generator, and yields to the event loop between them. */
export async function* yieldingBetween<T>(items: Iterable<T>, signal: AbortSignal): AsyncGenerator<T> {
	let since = performance.now();
	let steps = 0;
	for (const item of items) {
		yield item;
		if (++steps % stepsPerClockCheck === 0 && performance.now() - since > sliceMs) {
			await yieldToEventLoop(signal);
			since = performance.now();
		}
	}
}

let last: Promise<unknown> = Promise.resolve();

/** Runs jobs one at a time, and yields to the event loop between them. */
export function inTurn<T>(work: () => T | Promise<T>): Promise<T> {
	const own = last.then(() => setImmediate()).then(work);
	// Only the caller of a failed job gets its error; the next job still runs.
	last = own.catch(() => undefined);
	return own;
}

let lastTurn: Promise<void> = Promise.resolve();

/** Each caller continues in a turn of its own. Otherwise the time slices of all jobs would add up to one long block. */
export async function yieldToEventLoop(signal?: AbortSignal): Promise<void> {
	await (lastTurn = lastTurn.then(() => setImmediate()));
	signal?.throwIfAborted();
}
