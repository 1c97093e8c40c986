import { sleep } from '../../base/node/wait.ts';

/** The start of a response. */
export interface ResponseHead {
	readonly status: number;
	/** The header `Retry-After`. */
	readonly retryAfter?: string | undefined;
}

export interface Repeating<T> {
	/** Limit for the sum of the pauses. */
	readonly withinMs: number;
	readonly signal: AbortSignal;
	headOf(result: T): ResponseHead;
	/** Called before each pause, with the result that is dropped. */
	onPause?(result: T): void;
}

/** Source: client-go, rest/request.go */
const maxRetries = 10;

/**
 * Sends a request again after the pause that a response with 429 or 5xx asks for, as client-go does. If the time runs out,
 * the result is that response, not a timeout: the server did respond.
 */
export async function withRetryAfter<T>(send: () => Promise<T>, repeating: Repeating<T>): Promise<T> {
	const { signal, withinMs } = repeating;
	let result = await send();
	for (let retry = 0, pausedMs = 0; retry < maxRetries; retry++) {
		const pauseMs = pauseOf(repeating.headOf(result));
		pausedMs += pauseMs;
		if (pausedMs > withinMs) {
			break;
		}
		repeating.onPause?.(result);
		await sleep(pauseMs, signal);
		try {
			signal.throwIfAborted();
			result = await send();
		} catch (error) {
			if (!signal.aborted) {
				throw error;
			}
			break;
		}
	}
	return result;
}

/** Infinite if the response asks for no retry. client-go reads only seconds, not a date. */
function pauseOf({ status, retryAfter = '' }: ResponseHead): number {
	return (status === 429 || status >= 500) && /^\d+$/.test(retryAfter) ? Number(retryAfter) * 1000 : Infinity;
}

/** An API server also answers with 429 while it fills a watch cache or shuts down. */
export function isThrottled({ status, text }: { readonly status: number; readonly text: string }): boolean {
	return status === 429 && !/storage is \(re\)initializing|apiserver is shutting down/.test(text);
}
