/** The result of the work, or undefined after `ms` or if aborted. Does not cancel the work. */
export async function waitAtMost<T>(work: Promise<T>, ms: number, signal: AbortSignal): Promise<T | undefined> {
	const enough = new AbortController();
	const result = await Promise.race([work, sleep(ms, AbortSignal.any([signal, enough.signal])).then(() => undefined)]);
	enough.abort();
	return result;
}

/** Resolves early, without an error, if aborted. */
export function sleep(ms: number, signal: AbortSignal): Promise<void> {
	return new Promise(resolve => {
		const end = () => {
			clearTimeout(timer);
			signal.removeEventListener('abort', end);
			resolve();
		};
		const timer = setTimeout(end, signal.aborted ? 0 : ms);
		signal.addEventListener('abort', end);
	});
}

export function oneAtATime(): <T>(work: () => Promise<T>) => Promise<T> {
	let last: Promise<unknown> = Promise.resolve();
	return <T>(work: () => Promise<T>) => {
		const next = last.then(work, work);
		last = next;
		return next;
	};
}
