import { parseDuration } from '../base/duration.ts';
import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import { plain } from '../base/plain.ts';
import { failedExit, parseLogLine, rancher, type LogLine } from './log-line.ts';

/** Classification of a line: its ID, and the fields for subject and duration. */
export interface KnownLine {
	readonly id: string;
	readonly fields?: readonly string[];
	/** `start`: a process starts. `ready`: it has started. `transient`: normal while members start one after the other. */
	readonly phase?: 'start' | 'ready' | 'transient';
}

export type Recognize = (msg: string, error: string | undefined) => KnownLine | undefined;

/** Maximum number of groups per kind, to limit memory. */
const mostGroups = 1000;
const mostOthers = 200;
const mostValues = 50;
const mostDetails = 5;
const mostCompactions = 500;
const longestText = 500;

/** A retried error persists if it is logged this often, and also in the last tenth of the log. Quorum default. */
export const persistentCount = 10;

const noOrigin = { name: '', order: 0 };
/** Without a year, a line that seems to be this much later is from the year before. */
const turnOfYearMs = 180 * 86_400_000;

const durations = ['took', 'duration', 'time spent', 'exceeded-duration', 'taking', 'clock-drift'];

interface Tally {
	count: number;
	text: string | undefined;
	readonly lineNumber: number;
	lastLineNumber?: number;
	first: number | undefined;
	last: number | undefined;
	longestMs: number | undefined;
	isFatal: boolean;
	/** Programs that have not started successfully since they logged this, with the order of their last line. */
	readonly open: Map<string, number>;
	readonly values: Map<string, { readonly field: string; readonly value: string; count: number }>;
}

/** Summarizes a log line by line. */
export class LogTally {
	readonly #recognize: Recognize;
	readonly #groups = new Map<string, Tally>();
	readonly #others = new Map<string, Tally>();
	/** Lines since the last process start; dropped if the start succeeds. */
	readonly #starting = new Map<string, Tally>();
	/** Since the last successful start. */
	readonly #retried = new Map<string, Tally>();
	#hasStart = false;
	#isStarting = false;
	#previous: LogLine | undefined;
	#defragmented: LogDigest['defragmented'];
	readonly #compactions = new Map<number, string>();
	#lines = 0;
	#foreign = 0;
	#first: number | undefined;
	#last: number | undefined;
	#program: string | undefined;
	#memberId: string | undefined;
	#initialCluster: string | undefined;

	constructor(recognize: Recognize) {
		this.#recognize = recognize;
	}

	add(text: string): void {
		this.#lines++;
		const line = text.trim() === '' ? undefined : parseLogLine(text, this.#lines - this.#foreign > 1);
		if (!line) {
			this.#foreign += text.trim() === '' ? 0 : 1;
			if (this.#previous && failedExit.test(text)) {
				this.#endWith(this.#previous);
			}
			return;
		}
		this.#previous = line;
		this.#first = least(this.#first, line.time);
		this.#last = most(this.#last, line.time);
		this.#program = this.#program === undefined || this.#program === rancher ? line.program : this.#program;
		this.#memberId ??= textField(line, 'local-member-id');
		this.#initialCluster ??= textField(line, 'initial-cluster') || undefined;
		this.#addCompaction(line);
		this.#addLine(line);
	}

	#addLine(line: LogLine): void {
		const known = this.#recognize(line.msg, textField(line, 'error'));
		if (known) {
			this.#follow(known, line);
			const isTransient = known.phase === 'transient' && !isEnd(line);
			const groups = isTransient && this.#isStarting ? this.#starting : this.#groups;
			const tally = tallyOf(groups, known.id, mostGroups, this.#lines);
			count(tally, line, known.fields ?? []);
			tally.text = line.msg === known.id ? undefined : line.msg;
		} else if (line.level === 'error' || isEnd(line)) {
			count(tallyOf(this.#others, plain(line.msg, longestText), mostOthers, this.#lines), line, ['error']);
		} else if (line.isRetried) {
			const tally = tallyOf(this.#retried, retriedKeyOf(line), mostOthers, this.#lines);
			count(tally, line, ['error']);
			tally.text = line.msg;
			tally.lastLineNumber = this.#lines;
		}
	}

	/** Each start logs errors that go away by themselves. In an excerpt without a start, any error can matter. */
	#openErrors(): LogGroup[] {
		const persists = (tally: Tally) =>
			tally.count >= persistentCount && (tally.lastLineNumber ?? 0) >= 0.9 * this.#lines;
		return groupsOf(new Map([...this.#retried].filter(([, tally]) => !this.#hasStart || persists(tally))));
	}

	/** The last line before a failed exit: most components log it like an error that they tolerate. */
	#endWith(line: LogLine): void {
		const isKnown = this.#recognize(line.msg, textField(line, 'error')) !== undefined;
		if (!isKnown && (line.level === 'warn' || line.level === 'error')) {
			const tally = tallyOf(this.#others, plain(line.msg, longestText), mostOthers, this.#lines);
			if (tally.count === 0) {
				count(tally, line, ['error']);
			}
			tally.isFatal = true;
			this.#retried.delete(retriedKeyOf(line));
		}
	}

	/** Errors before a successful start are outdated, and waiting for other members during it is not an error. */
	#follow({ phase }: KnownLine, { origin = noOrigin }: LogLine): void {
		this.#hasStart ||= phase === 'start' || phase === 'ready';
		if (phase === 'start') {
			this.#keepStarting();
			this.#isStarting = true;
		} else if (phase === 'ready') {
			this.#starting.clear();
			this.#retried.clear();
			this.#isStarting = false;
			for (const tally of [...this.#groups.values(), ...this.#others.values()]) {
				const laterMs = (tally.open.get(origin.name) ?? 0) - origin.order;
				if (!(laterMs > 0 && laterMs < turnOfYearMs)) {
					tally.open.delete(origin.name);
				}
			}
		}
	}

	/** Counts the lines of a start that did not succeed. */
	#keepStarting(): void {
		for (const [id, tally] of this.#starting) {
			const known = this.#groups.get(id);
			this.#groups.set(id, known ? together(known, tally) : tally);
		}
		this.#starting.clear();
	}

	#addCompaction({ msg, fields }: LogLine): void {
		const { hash, 'compact-revision': revision } = fields;
		const { 'current-db-size-bytes': sizeBytes, 'current-db-size-in-use-bytes': inUseBytes } = fields;
		if (msg === 'finished defragmenting directory' && typeof sizeBytes === 'number' && typeof inUseBytes === 'number') {
			this.#defragmented = { sizeBytes, inUseBytes };
		}
		if (msg === 'finished scheduled compaction' && typeof revision === 'number' && typeof hash === 'number') {
			this.#compactions.delete(revision);
			this.#compactions.set(revision, String(hash));
			const [oldest] = this.#compactions.size > mostCompactions ? this.#compactions.keys() : [];
			if (oldest !== undefined) {
				this.#compactions.delete(oldest);
			}
		}
	}

	digest(document: string): LogDigest {
		this.#keepStarting();
		const retriedErrors = this.#openErrors();
		return {
			document,
			lines: this.#lines,
			foreign: this.#foreign,
			...(this.#program !== undefined && { program: this.#program }),
			...(this.#memberId !== undefined && { memberId: this.#memberId }),
			...(this.#initialCluster !== undefined && { initialCluster: this.#initialCluster }),
			...(this.#first !== undefined && { first: this.#first }),
			...(this.#last !== undefined && { last: this.#last }),
			groups: groupsOf(this.#groups),
			otherErrors: groupsOf(this.#others),
			...(retriedErrors.length > 0 && { retriedErrors }),
			...(this.#defragmented && { defragmented: this.#defragmented }),
			compactions: Array.from(this.#compactions, ([revision, hash]) => ({ revision, hash })),
		};
	}
}

/** Attempts differ in their times, ports and IDs. */
function retriedKeyOf({ msg }: LogLine): string {
	return plain(msg, longestText).replaceAll(/\b\d[\w.:-]*/g, '…');
}

/** Further groups are combined into one. */
function tallyOf(tallies: Map<string, Tally>, name: string, limit: number, lineNumber: number): Tally {
	const key = tallies.has(name) || tallies.size < limit ? name : '…';
	const known = tallies.get(key);
	if (known) {
		return known;
	}
	const made: Tally = {
		...{ count: 0, text: undefined, lineNumber, first: undefined, last: undefined, longestMs: undefined },
		isFatal: false,
		open: new Map(),
		values: new Map(),
	};
	tallies.set(key, made);
	return made;
}

function count(tally: Tally, line: LogLine, fields: readonly string[]): void {
	tally.count++;
	tally.isFatal ||= isEnd(line);
	const { name: program, order } = line.origin ?? noOrigin;
	if (tally.open.size < mostOthers) {
		tally.open.set(program, order);
	}
	tally.first = least(tally.first, line.time);
	tally.last = most(tally.last, line.time);
	for (const name of durations) {
		tally.longestMs = most(tally.longestMs, durationOf(line.fields[name]));
	}
	for (const field of fields) {
		const value = textField(line, field);
		const key = `${field} ${value}`;
		const known = tally.values.get(key);
		if (known) {
			known.count++;
		} else if (value !== undefined && tally.values.size < mostValues) {
			tally.values.set(key, { field, value, count: 1 });
		}
	}
}

function isEnd({ level }: LogLine): boolean {
	return level === 'panic' || level === 'fatal';
}

function together(a: Tally, b: Tally): Tally {
	const values = new Map(a.values);
	for (const [key, value] of b.values) {
		values.set(key, { ...value, count: value.count + (values.get(key)?.count ?? 0) });
	}
	return {
		count: a.count + b.count,
		text: b.text,
		lineNumber: Math.min(a.lineNumber, b.lineNumber),
		first: least(a.first, b.first),
		last: most(a.last, b.last),
		longestMs: most(a.longestMs, b.longestMs),
		isFatal: a.isFatal || b.isFatal,
		open: new Map([...a.open, ...b.open]),
		values,
	};
}

/** Parses a Go duration: `1.2s`, `350.1ms`, `1m0.5s`. */
function durationOf(value: unknown): number | undefined {
	return typeof value === 'string' && /[a-z]$/.test(value) ? parseDuration(value) : undefined;
}

function groupsOf(tallies: ReadonlyMap<string, Tally>): LogGroup[] {
	return [...tallies]
		.map(([line, { count: number, text, lineNumber, first, last, longestMs, isFatal, open, values }]) => ({
			line,
			...(text !== undefined && { text: plain(text, longestText) }),
			count: number,
			lineNumber,
			...(first !== undefined && { first }),
			...(last !== undefined && { last }),
			...(longestMs !== undefined && { longestMs }),
			...(isFatal && { isFatal }),
			...(open.size === 0 && { isBeforeStart: true as const }),
			details: [...Map.groupBy(values.values(), ({ field }) => field).values()]
				.flatMap(each => each.sort((a, b) => b.count - a.count).slice(0, mostDetails))
				.sort((a, b) => b.count - a.count),
		}))
		.sort((a, b) => b.count - a.count);
}

function textField({ fields }: LogLine, name: string): string | undefined {
	const value = fields[name];
	return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
		? plain(String(value), longestText)
		: undefined;
}

function least(a: number | undefined, b: number | undefined): number | undefined {
	return a === undefined || (b !== undefined && b < a) ? b : a;
}

function most(a: number | undefined, b: number | undefined): number | undefined {
	return a === undefined || (b !== undefined && b > a) ? b : a;
}
