import { sleep } from '../../../src/base/node/wait.ts';
import type { Harm } from './harms.ts';

/** A fault that lasts `onMs` and returns after `offMs`. A member that it ends is started again, as by systemd. */
export function intermittent(harm: Harm, onMs: number, offMs: number): Harm {
	return {
		name: `${harm.name}, for ${onMs} ms of ${onMs + offMs}`,
		async apply(cluster, member) {
			const end = new AbortController();
			const repeat = async () => {
				while (!end.signal.aborted) {
					const undo = await harm.apply(cluster, member);
					await sleep(onMs, end.signal);
					await undo?.();
					member.resume();
					if (!member.running && !end.signal.aborted) member.launch();
					await sleep(offMs, end.signal);
				}
			};
			const repeating = repeat();
			return () => {
				end.abort();
				return repeating;
			};
		},
	};
}
