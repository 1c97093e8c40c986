import type { LogDigest, LogGroup, LogMessage } from '../../model/log-facts.ts';
import { reasonsOf } from '../log-reasons.ts';
import { isStopRequest, readDeath, type Death } from '../process-death.ts';
import type { ReadLine } from './line-reader.ts';

/** Prompts, the marks of a terminal, a pager or the journal, and the later lines of a message of klog. */
const withoutMeaning = /^(?:\$ |\^[CZ]$|-- |lines \d+-\d+|\(END\)|Trace\[\d+\]|[^\p{L}\d]*$)/u;

/** Lines of systemd and the kernel can be about any program of the host. */
const ofSystem = /main process exited|: segfault at /i;

/** Follows what comes after the last record of a program, such as the words of its shell. */
export class TextEnd {
	/** Line numbers, by program. */
	readonly #lastRecords = new Map<string, number>();
	#firstUnread: number | undefined;

	/** An indented line continues the one above it. */
	add({ line, number, writer, isRead, isRecord }: ReadLine, isIndented: boolean): void {
		if (writer !== 'program') {
			return;
		}
		if (isRecord) {
			this.#lastRecords.set(line.program ?? '', number);
		}
		if (isRead) {
			this.#firstUnread = undefined;
		} else if (!isIndented && !withoutMeaning.test(line.msg)) {
			this.#firstUnread ??= number;
		}
	}

	/** The log with the death of its process, or else with the lines at its end that no reader has understood. */
	finish(log: LogDigest): LogDigest {
		const lastRecord = this.#lastRecords.get(log.program ?? '') ?? this.#lastRecords.get('') ?? 0;
		const died = findDeath(log, lastRecord);
		if (died) {
			return withDeath(log, died.message, died.death);
		}
		return log.isRunning && this.#firstUnread !== undefined ? { ...log, unreadFrom: this.#firstUnread } : log;
	}
}

function findDeath(
	{ tail = [], program }: LogDigest,
	lastRecord: number,
): { readonly message: LogMessage; readonly death: Death } | undefined {
	const lastRun = tail.slice(tail.findLastIndex(({ phase }) => phase !== undefined) + 1);
	const all = lastRun.flatMap(message => {
		const death = readDeath(message.text);
		if (!death) {
			return [];
		}
		const isLast = message.lineNumber >= lastRecord;
		// Docker Compose goes on with the lines of its other containers.
		const isNamed = death.program !== undefined && death.program === (program ?? death.program);
		const counts = ofSystem.test(message.text) ? isNamed && isLast : isNamed || isLast;
		return counts ? [{ message, death }] : [];
	});
	// Go exits with 2 after a signal.
	return all.findLast(({ death }) => death.signal !== undefined) ?? all.at(-1);
}

function withDeath(log: LogDigest, message: LogMessage, death: Death): LogDigest {
	const { tail = [], lastErrors = [], ending } = log;
	if (ending === 'signal' && isStopRequest(death)) {
		return log;
	}
	const { isRunning: _isRunning, ...stopped } = log;
	const ended: LogDigest = { ...stopped, ending: 'error', foreign: Math.min(log.foreign, log.lines - 1) };
	const hasFatal = tail.some(({ level, isBeforeStart }) => level === 'fatal' && !isBeforeStart);
	const explainsCode = reasonsOf(ended).length > 0 || (ending === 'error' && lastErrors.length > 0);
	if (hasFatal || (death.signal === undefined && explainsCode)) {
		// An error says more than the exit that follows it.
		return ended;
	}
	const { text, lineNumber } = message;
	const group: LogGroup = { line: text, count: 1, lineNumber, isFatal: true, details: [] };
	// It is not fatal, so that the warnings before it do not count as its reason.
	const error: LogMessage = { ...message, level: 'error', group: text };
	return {
		...ended,
		tail: tail.map(each => (each === message ? error : each)),
		lastErrors: [...lastErrors.filter(each => each !== message), error],
		otherErrors: [...log.otherErrors.filter(({ line }) => line !== message.group), group],
	};
}
