import { parseDuration } from '../base/duration.ts';
import { wholeMessage } from '../base/whole-message.ts';
import type { LogDigest, LogGroup } from '../model/log-facts.ts';
import { plain } from '../base/plain.ts';
import { withoutSecretsIn } from '../base/secrets.ts';
import { commandIn } from '../base/shell/shell-prompt.ts';
import { withoutTerminalCodes } from '../base/shell/terminal-codes.ts';
import { withoutPrefix, type Unprefixed } from './line-prefix.ts';
import { isOfSystem, parseUnprefixed, plainLine, programOf, type LogLine } from './log-line.ts';
import { detached, isEnd, LogMessages, turnOfYearMs, type Kept } from './log-messages.ts';
import { ProgramRuns, stateIn, stateOfUnit, type RunState } from './program-runs.ts';
import { programInName, programInPath, programOfCommand, programOfLines } from './programs.ts';

/** Classification of a line: its ID, and the fields for subject and duration. */
export interface KnownLine {
	readonly id: string;
	readonly fields?: readonly string[];
	/** `start`: a process starts. `ready`: it has started. `transient`: normal while members start one after the other. */
	readonly phase?: 'start' | 'ready' | 'transient';
}

export type Recognize = (msg: string, error: string | undefined) => KnownLine | undefined;

/** Maximum number of groups per kind, to limit memory. */
const maxGroups = 1000;
const maxOthers = 200;
const maxValues = 50;
const maxDetails = 5;
const maxCompactions = 500;
const longestText = 500;

/** A retried error persists if it is logged this often, and also in the last tenth of the log. Quorum default. */
export const persistentCount = 10;

const noOrigin = { name: '', order: 0 };

/** A text with at most this many lines is kept whole; of a longer one, the last lines. */
export const shortText = 1000;
const lastLines = 200;
const maxRemembered = 1000;
/** An info line of klog with a constant message, or a long constant beginning. */
const klogInfo = /^[^"]{0,200}?\bI\d{4} [\d:.]+ +\d+ [\w.-]+:\d+\] ("[^"\\]{1,200}"|"[^"\\]{40,200}\\)/;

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
	readonly #messages = new LogMessages();
	readonly #runs = new ProgramRuns();
	/** Lines wait here until it is known whether they are among the last ones. */
	readonly #waiting: { readonly text: string; readonly number: number }[] = [];
	#added = 0;
	#recognized = 0;
	/** The last message of each program. */
	readonly #previous = new Map<string, { readonly kept: Kept; readonly isPlain: boolean }>();
	/** Info messages that tell nothing new when they are repeated. */
	readonly #routine = new Map<string, Kept>();
	readonly #remembered = new Map<string, { readonly known: KnownLine | undefined; readonly kind: string }>();
	/** The program of the last command, or of the last unit in `systemctl status`. */
	#commanded: string | undefined;
	#defragmented: LogDigest['defragmented'];
	readonly #compactions = new Map<number, string>();
	#lines = 0;
	#foreign = 0;
	#first: number | undefined;
	#last: number | undefined;
	/** By the content of the lines. */
	#program: string | undefined;
	#memberId: string | undefined;
	#initialCluster: string | undefined;

	constructor(recognize: Recognize) {
		this.#recognize = recognize;
	}

	/** `number` is that of the line in the original text, from 1. */
	add(text: string, number: number = this.#added + 1): void {
		this.#added = number;
		if (this.#waiting.push({ text, number }) > (this.#lines === 0 ? shortText : 1.5 * lastLines)) {
			this.#readWaiting(lastLines);
		}
	}

	/** Reads all lines except the last `left`. */
	#readWaiting(left: number): void {
		const lines = this.#waiting.splice(0, this.#waiting.length - left);
		if (this.#lines === 0 || (left === 0 && this.#program === undefined)) {
			this.#program = programOfLines(lines.map(({ text }) => withoutPrefix(withoutTerminalCodes(text)).message));
		}
		for (const { text, number } of lines) {
			this.#lines = number;
			const constant = left === 0 || text.includes(' err') ? undefined : klogInfo.exec(text)?.[1];
			const routine = constant === undefined ? undefined : this.#routine.get(constant);
			if (routine) {
				routine.count++;
				routine.lineNumber = number;
			} else {
				this.#read(withoutTerminalCodes(text).trimStart(), left === 0, constant);
			}
		}
	}

	#read(text: string, isLast: boolean, constant: string | undefined): void {
		if (text === '') {
			return;
		}
		const own = withoutPrefix(text);
		const isOfComponent = this.#recognized > 0 || this.#program !== undefined;
		const parsed = parseUnprefixed(own, isOfComponent, this.#commanded);
		const line = parsed ?? this.#readPlain(own);
		const { known, kind } = this.#classify(line);
		const state = stateOf(line, known);
		const isRead = parsed !== undefined || known !== undefined || state !== undefined || line.level === 'error';
		this.#recognized += Number(isRead);
		this.#foreign += Number(!isRead);
		const phase = state === 'success' ? 'ready' : known?.phase;
		const kept = this.#messages.add(
			line,
			this.#lines,
			phase === 'transient' ? undefined : phase,
			isLast ? undefined : kind,
		);
		if (constant !== undefined && !known && (state ?? 'running') === 'running' && this.#routine.size < maxOthers) {
			// The fields are of one line only.
			kept.line = { ...line, msg: detached(constant.slice(1, -1)), pairs: '' };
			this.#routine.set(detached(constant), kept);
		}
		if (isOfSystem(own) && !parsed) {
			this.#followUnit(line);
			return;
		}
		if (own.unit === undefined || line.program !== undefined || parsed) {
			this.#setState(line.program ?? '', state, line);
			this.#previous.set(line.program ?? '', {
				kept,
				isPlain: own.unit !== undefined && line.msg === own.message.trim(),
			});
		}
		this.#first = least(this.#first, line.time);
		this.#last = most(this.#last, line.time);
		this.#memberId ??= textField(line, 'local-member-id');
		this.#initialCluster ??= textField(line, 'initial-cluster') || undefined;
		this.#addCompaction(line);
		if (state === 'success') {
			this.#follow({ id: '', phase: 'ready' }, line);
		}
		this.#addLine(line, known);
	}

	#setState(program: string, state: RunState | undefined, { origin }: LogLine): void {
		if (state !== undefined && state !== 'running') {
			// The next sign of work is news again.
			this.#routine.clear();
		}
		this.#runs.add(program, state, origin?.order);
	}

	/** A prompt, or a line of unknown format. Errors of the other services of a host are not those of Kubernetes. */
	#readPlain(own: Unprefixed): LogLine {
		const command = own.stamp === undefined ? commandIn(own.message) : undefined;
		const unit = /^[●○×*] (\S+)\.service\b/.exec(own.message)?.[1];
		if (command !== undefined || unit !== undefined) {
			this.#commanded = unit === undefined ? programOfCommand(command ?? '') : programInName(unit);
			return plainLine({ message: command === undefined ? own.message : `$ ${command}` }, this.#commanded, false);
		}
		const program = programOf(own, this.#commanded);
		const isOfOther = own.unit !== undefined && program === undefined && (isOfSystem(own) || this.#recognized > 0);
		return plainLine(own, program, !isOfOther);
	}

	/** The table is asked once for lines that differ only in long numbers, such as IDs and the ports of clients. */
	#classify(line: LogLine): { readonly known: KnownLine | undefined; readonly kind: string } {
		const { error } = line.fields;
		const text = typeof error === 'string' ? `${line.msg}: ${error}` : line.msg;
		const key = text.slice(0, 4 * longestText).replace(/\d[\da-f]{5,}|\d{5}/g, '0');
		let found = this.#remembered.get(key);
		if (!found) {
			if (this.#remembered.size >= maxRemembered) {
				this.#remembered.clear();
			}
			const known = this.#recognize(line.msg, textField(line, 'error'));
			found = { known, kind: detached(withoutNumbers(text)) };
			this.#remembered.set(detached(key), found);
		}
		return found;
	}

	/** systemd says how a program ended. */
	#followUnit(line: LogLine): void {
		const state = stateOfUnit(line.msg);
		const named = /^(?:Stopped )?([\w@.-]+?)(?:\.service|:)/.exec(line.msg)?.[1];
		const program = named === undefined ? undefined : programInName(named);
		if (state === undefined || (program === undefined && (state !== 'error' || !this.#previous.has('')))) {
			return;
		}
		const key = program !== undefined && (this.#previous.has(program) || !this.#previous.has('')) ? program : '';
		const previous = this.#previous.get(key);
		this.#recognized++;
		this.#foreign--;
		this.#setState(key, state, line);
		if (previous && state === 'error' && /main process exited/i.test(line.msg)) {
			this.#endWith(previous.kept, previous.isPlain);
		}
	}

	#addLine(line: LogLine, known: KnownLine | undefined): void {
		if (known) {
			this.#follow(known, line);
			const isTransient = known.phase === 'transient' && !isEnd(line);
			const groups = isTransient && this.#isStarting ? this.#starting : this.#groups;
			const tally = tallyOf(groups, known.id, maxGroups, this.#lines);
			count(tally, line, known.fields ?? []);
			tally.text = line.msg === known.id ? undefined : line.msg;
		} else if (line.level === 'error' || isEnd(line)) {
			count(tallyOf(this.#others, wholeMessage(line.msg), maxOthers, this.#lines), line, ['error']);
		} else if (line.isRetried) {
			const tally = tallyOf(this.#retried, withoutNumbers(line.msg), maxOthers, this.#lines);
			count(tally, line, ['error']);
			tally.text = line.msg;
			tally.lastLineNumber = this.#lines;
		}
	}

	/** Each start logs errors that go away by themselves. In an excerpt without a start, any error can matter. */
	#openErrors(): LogGroup[] {
		const persists = (tally: Tally) =>
			tally.count >= persistentCount && (tally.lastLineNumber ?? 0) >= 0.9 * this.#lines;
		const groups = groupsOf(new Map([...this.#retried].filter(([, tally]) => !this.#hasStart || persists(tally))));
		// Without its numbers, the text around a secret is no longer recognized.
		return groups.map(group => {
			const text = withoutSecretsIn(group.text ?? '');
			return group.line === '…' || text === group.text ? group : { ...group, line: withoutNumbers(text) };
		});
	}

	/** The last line before a failed exit: most components log it like an error that they tolerate. */
	#endWith(kept: Kept, isPlain: boolean): void {
		const { line } = kept;
		if (!isPlain && line.level !== 'warn' && line.level !== 'error') {
			return;
		}
		kept.line = { ...line, level: 'fatal' };
		if (!this.#classify(line).known) {
			const tally = tallyOf(this.#others, wholeMessage(line.msg), maxOthers, kept.lineNumber);
			if (tally.count === 0) {
				count(tally, line, ['error']);
			}
			tally.isFatal = true;
			this.#retried.delete(withoutNumbers(line.msg));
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
			const [oldest] = this.#compactions.size > maxCompactions ? this.#compactions.keys() : [];
			if (oldest !== undefined) {
				this.#compactions.delete(oldest);
			}
		}
	}

	digest(document: string): LogDigest {
		this.#readWaiting(0);
		this.#keepStarting();
		const retriedErrors = this.#openErrors();
		const main = this.#runs.main();
		const program = main || (this.#program ?? programInPath(document));
		const state = this.#runs.stateOf(main);
		return {
			document,
			lines: this.#lines,
			// Blank lines do not make a text known.
			foreign: this.#recognized === 0 ? this.#lines : Math.min(this.#foreign, this.#lines - 1),
			...(program !== undefined && { program }),
			...(state === 'running' ? { isRunning: true } : state && state !== 'starting' && { ending: state }),
			...this.#messages.messages(),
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

function stateOf(line: LogLine, known: KnownLine | undefined): RunState | undefined {
	if (isEnd(line)) {
		return 'error';
	}
	return known?.phase === 'start' ? 'starting' : known?.phase === 'ready' ? 'running' : stateIn(line.msg);
}

/** Attempts differ in their times, ports and IDs. */
function withoutNumbers(text: string): string {
	return plain(text, longestText).replaceAll(/\b\d[\w.:-]*/g, '…');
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
	tallies.set(detached(key), made);
	return made;
}

function count(tally: Tally, line: LogLine, fields: readonly string[]): void {
	tally.count++;
	tally.isFatal ||= isEnd(line);
	const { name: program, order } = line.origin ?? noOrigin;
	if (tally.open.size < maxOthers) {
		tally.open.set(program, order);
	}
	tally.first = least(tally.first, line.time);
	tally.last = most(tally.last, line.time);
	for (const name of durations) {
		if (name in line.fields) {
			tally.longestMs = most(tally.longestMs, durationOf(line.fields[name]));
		}
	}
	for (const field of fields) {
		const value = textField(line, field);
		const key = `${field} ${value}`;
		const known = tally.values.get(key);
		if (known) {
			known.count++;
		} else if (value !== undefined && tally.values.size < maxValues) {
			tally.values.set(detached(key), { field, value: detached(value), count: 1 });
		}
	}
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
			...(text !== undefined && { text: wholeMessage(text) }),
			count: number,
			lineNumber,
			...(first !== undefined && { first }),
			...(last !== undefined && { last }),
			...(longestMs !== undefined && { longestMs }),
			...(isFatal && { isFatal }),
			...(open.size === 0 && { isBeforeStart: true as const }),
			details: [...Map.groupBy(values.values(), ({ field }) => field).values()]
				.flatMap(each => each.sort((a, b) => b.count - a.count).slice(0, maxDetails))
				.sort((a, b) => b.count - a.count),
		}))
		.sort((a, b) => b.count - a.count);
}

function textField({ fields }: LogLine, name: string): string | undefined {
	const value = fields[name];
	return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
		? wholeMessage(String(value))
		: undefined;
}

function least(a: number | undefined, b: number | undefined): number | undefined {
	return a === undefined || (b !== undefined && b < a) ? b : a;
}

function most(a: number | undefined, b: number | undefined): number | undefined {
	return a === undefined || (b !== undefined && b > a) ? b : a;
}
