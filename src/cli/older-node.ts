/** Adds what Quorum needs to Node.js 20 and 22. Must run before any module of Node.js is used. */
export async function completeOlderNode(): Promise<void> {
	if (typeof process.getBuiltinModule !== 'function') {
		// Node.js 22.0 to 22.2.
		const { createRequire } = await import('node:module');
		process.getBuiltinModule = createRequire(import.meta.url);
	}
	if (typeof Map.groupBy !== 'function' || typeof URL.parse !== 'function') {
		await import('./polyfills.ts');
	}
	keepTimeoutsAlive();
	allowManyAbortListeners();
}

/** All requests of a run listen to its signal. These versions warn of a leak at 11 listeners; later ones have no limit for signals. */
function allowManyAbortListeners(): void {
	const { setMaxListeners } = process.getBuiltinModule('node:events');
	AbortSignal.prototype.addEventListener = function (
		this: AbortSignal,
		...args: Parameters<EventTarget['addEventListener']>
	): void {
		setMaxListeners(0, this);
		EventTarget.prototype.addEventListener.apply(this, args);
	};
}

/** These versions can collect a timeout that only `AbortSignal.any` refers to, so it never fires. A listener prevents that. */
function keepTimeoutsAlive(): void {
	const timeout = AbortSignal.timeout.bind(AbortSignal);
	AbortSignal.timeout = (ms: number): AbortSignal => {
		const signal = timeout(ms);
		signal.addEventListener('abort', () => undefined, { once: true });
		return signal;
	};
}
