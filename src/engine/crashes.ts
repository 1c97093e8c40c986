import { logBug } from '../base/bugs.ts';
import { t } from '../base/localize.ts';
import { removed, withoutSecretsIn } from '../base/secrets.ts';

const maxMessageLength = 200;

/** The checks and causes of one run that threw. */
export class Crashes {
	/** A sentence for the report, by the ID of the check or cause. */
	readonly notes = new Map<string, string>();
	readonly #secrets: () => readonly string[];

	constructor(secrets: () => readonly string[] = () => []) {
		this.#secrets = secrets;
	}

	/** Runs the steps of a check or cause. If one throws, the result is that of `fallback`. */
	*contain<T>(id: string, work: Generator<void, T>, fallback: (note: string) => T): Generator<void, T> {
		for (;;) {
			try {
				const step = work.next();
				if (step.done) {
					return step.value;
				}
			} catch (error) {
				if (error instanceof Error && error.name === 'AbortError') {
					throw error;
				}
				return fallback(this.#record(id, error));
			}
			// Outside of `try`: what the caller throws here to cancel the run is not a bug.
			yield;
		}
	}

	/** `contain` for work of one step. */
	attempt<T>(id: string, work: () => T, fallback: T): T {
		try {
			return work();
		} catch (error) {
			this.#record(id, error);
			return fallback;
		}
	}

	#record(id: string, error: unknown): string {
		const text = error instanceof Error || typeof error === 'string' ? String(error) : typeof error;
		// Parsers quote a part of their input, which is not recognizable as a secret.
		const message = withoutSecretsIn(text, this.#secrets())
			.replace(/"[^]*/, removed)
			.slice(0, maxMessageLength)
			.replace(/\s+/g, ' ');
		const stack = error instanceof Error ? (error.stack ?? '').replace(text, '') : '';
		const frames = stack.split('\n').filter(line => line.startsWith('    at '));
		const note = t('{0} could not run because of a bug in Quorum. Please report it: {1}', id, message);
		this.notes.set(id, note);
		logBug([`${id}: ${message}`, ...frames].join('\n'));
		return note;
	}
}
