/** Longer than the pause between two steps. */
const idleMs = 30_000;

/** Runs `work` with what an earlier step has opened, or else calls `open`. */
export type KeptOpen<R> = <T>(open: () => Promise<R>, work: (opened: R) => T | Promise<T>) => Promise<T>;

/** Shares a connection or file between the steps of a plan, which run one at a time. It is closed after a failure or a pause. */
export function keptOpen<R extends { close(): void }>(): KeptOpen<R> {
	let opened: R | undefined;
	let idle: NodeJS.Timeout | undefined;
	const close = () => {
		opened?.close();
		opened = undefined;
	};
	return async (open, work) => {
		clearTimeout(idle);
		opened ??= await open();
		try {
			const result = await work(opened);
			idle = setTimeout(close, idleMs).unref();
			return result;
		} catch (error) {
			close();
			throw error;
		}
	};
}
