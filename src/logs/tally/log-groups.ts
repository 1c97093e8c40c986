import type { LogDigest, LogGroup } from '../../model/log-facts.ts';
import type { LogLine } from '../log-line.ts';
import { GroupTally, overflow } from './group-tally.ts';
import type { KnownLine, ReadLine } from './line-reader.ts';
import { isEnd } from './line-values.ts';

/** Maximum number of groups of unknown errors, to limit memory. The table of rules limits the known ones. */
const maxOthers = 200;
/** No heading has a control character. */
const overflowKey = '\n';
const errorField = ['error'];

/** A retried error persists if it is logged this often, and also in the last tenth of the log. Quorum default. */
export const persistentCount = 10;

type Tallies = Map<string, GroupTally>;

/** Sorts the problems of a log into groups, and follows which of them a later start has ended. */
export class LogGroups {
	readonly #known: Tallies = new Map();
	readonly #others: Tallies = new Map();
	/** Lines since the last process start; dropped if the start succeeds. */
	readonly #starting: Tallies = new Map();
	/** Since the last successful start. */
	readonly #retried: Tallies = new Map();
	#hasStart = false;
	#isStarting = false;

	/** Returns the group that counts the line, if any. */
	add(read: ReadLine): GroupTally | undefined {
		const { line, known, state, heading } = read;
		if (state === 'success') {
			this.#follow('ready', line);
		}
		if (known) {
			return this.#addKnown(read, known);
		}
		const tallies = line.level === 'error' || isEnd(line) ? this.#others : line.isRetried && this.#retried;
		const tally = tallies && heading !== '' ? findUnknown(tallies, read) : undefined;
		tally?.add(line, read.number, errorField);
		return tally;
	}

	#addKnown({ line, number }: ReadLine, { id, phase, fields = [] }: KnownLine): GroupTally {
		this.#follow(phase, line);
		const tallies = phase === 'transient' && !isEnd(line) && this.#isStarting ? this.#starting : this.#known;
		const tally = tallies.get(id) ?? new GroupTally(id, number);
		tallies.set(id, tally);
		tally.add(line, number, fields);
		return tally;
	}

	/** An unknown line turned out to be the last one of a failed run. */
	addEnd(read: ReadLine): GroupTally {
		const tally = findUnknown(this.#others, read);
		if (tally.count === 0) {
			tally.add(read.line, read.number, errorField);
		}
		tally.isFatal = true;
		this.#retried.delete(read.heading);
		return tally;
	}

	/** Errors before a successful start are outdated, and waiting for other members during it is not an error. */
	#follow(phase: KnownLine['phase'], line: LogLine): void {
		if (phase === 'start') {
			this.#keepStarting();
		} else if (phase === 'ready') {
			this.#starting.clear();
			this.#retried.clear();
			[...this.#known.values(), ...this.#others.values()].forEach(tally => tally.close(line));
		} else {
			return;
		}
		this.#hasStart = true;
		this.#isStarting = phase === 'start';
	}

	/** Counts the lines of a start that did not succeed. */
	#keepStarting(): void {
		for (const [id, tally] of this.#starting) {
			const known = this.#known.get(id);
			known?.addAll(tally);
			this.#known.set(id, known ?? tally);
		}
		this.#starting.clear();
	}

	/** `lines` is the length of the log. */
	finish(lines: number): Pick<LogDigest, 'groups' | 'otherErrors' | 'retriedErrors'> {
		this.#keepStarting();
		// Each start logs errors that go away by themselves. In an excerpt without a start, any error can matter.
		const open = [...this.#retried.values()].filter(
			({ count, lastLineNumber }) => !this.#hasStart || (count >= persistentCount && lastLineNumber >= 0.9 * lines),
		);
		return {
			groups: toGroups(this.#known.values()),
			otherErrors: toGroups(this.#others.values()),
			...(open.length > 0 && { retriedErrors: toGroups(open) }),
		};
	}
}

function findUnknown(tallies: Tallies, { heading, number }: ReadLine): GroupTally {
	const key = tallies.size < maxOthers || tallies.has(heading) ? heading : overflowKey;
	const tally = tallies.get(key) ?? new GroupTally(key === overflowKey ? overflow : undefined, number);
	tallies.set(key, tally);
	return tally;
}

function toGroups(tallies: Iterable<GroupTally>): LogGroup[] {
	return Array.from(tallies, tally => tally.toGroup()).sort((a, b) => b.count - a.count);
}
