import { messageOf } from '../../src/base/errors.ts';
import { hasDrill, writeDrill } from './store.ts';

/** A lab that an undo leaves broken, or that heals by itself, gives no answer. The drill then starts again, with other choices. */
const maxAttempts = 3;

export interface Answer {
	readonly drill: { readonly name: string };
	/** For the progress of the run. */
	readonly line: string;
}

interface Lanes {
	readonly folder: string;
	readonly names: readonly string[];
	readonly lanes: number;
	readonly hidesErrors?: boolean;
	/** Attempts count from 1. */
	attempt(name: string, number: number): Promise<Answer>;
}

// A signal ends the labs some seconds before this process. Their canaries then fail, which is no answer.
let isInterrupted = false;
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => (isInterrupted = true));

export function wasInterrupted(): boolean {
	return isInterrupted;
}

export function nameDrills(prefix: string, count: number): string[] {
	return Array.from({ length: count }, (_, index) => prefix + String(index).padStart(3, '0'));
}

/** Runs the drills that the folder does not have yet, and stores them there. */
export async function runLanes({ folder, names, lanes, hidesErrors, attempt }: Lanes): Promise<void> {
	const waiting = names.filter(name => !hasDrill(folder, name)).values();
	const store = async (name: string, number: number) => {
		const { drill, line } = await attempt(name, number);
		if (isInterrupted) throw new Error('The run was interrupted.');
		writeDrill(folder, drill);
		return line;
	};
	const runLane = async () => {
		for (const name of waiting) {
			for (let number = 1; number <= maxAttempts && !isInterrupted && !hasDrill(folder, name); number++) {
				const since = Date.now();
				const outcome = await store(name, number).catch(
					error => `no answer in attempt ${number}${hidesErrors ? '' : `: ${messageOf(error)}`}`,
				);
				const done = names.filter(each => hasDrill(folder, each)).length;
				console.error(`[${done}/${names.length}] ${name} (${Math.round((Date.now() - since) / 1000)} s) ${outcome}`);
			}
		}
	};
	await Promise.all(Array.from({ length: lanes }, runLane));
}
