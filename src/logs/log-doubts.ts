import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import type { LogDigest, LogMessage } from '../model/log-facts.ts';
import { findErrorLayer } from './error-layer.ts';
import { nameOfLog } from './log-name.ts';
import { reasonsOf } from './log-reasons.ts';
import { findWriter } from './log-writer.ts';
import { findLoggedErrors } from './logged-errors.ts';
import { isNoise } from './noise.ts';
import { describeOpenError, shortenError, type OpenError } from './open-error.ts';
import { askForWholeLines, isCutLine } from './records/cut-lines.ts';
import { outdatedLog } from './rotated-logs.ts';

/** Logs of which the ending and the last errors are quoted. */
const maxQuoted = 5;

/** Quorum knows no line by which these show that they work. */
const addOns: ReadonlySet<string | undefined> = new Set([undefined, 'coredns', 'flannel', 'kube-proxy']);

/** A text is healthy only if its program is known, and runs without an open error or ended successfully. Otherwise, these say what it shows. */
export function findDoubts(logs: readonly LogDigest[]): { doubts: string[]; openError: string | undefined } {
	const doubtful = logs.filter(log => !showsHealth(log) || findOpenErrors(log).length > 0);
	const more = doubtful.length - maxQuoted;
	const telling = findMostTelling(doubtful);
	const notes = (more > 1 ? doubtful.slice(0, maxQuoted) : doubtful).flatMap(log => notesOn(log, telling));
	return {
		doubts: [
			...notes,
			...(more > 1 ? [t('{0} more logs do not show that their program runs.', more)] : []),
			...(isCutLine(telling?.text ?? '') ? [askForWholeLines()] : []),
		],
		openError: telling && describeOpenError(telling),
	};
}

/** The last error, but one that only says that something else does not respond tells least. */
function findMostTelling(logs: readonly LogDigest[]): OpenError | undefined {
	const errors = logs
		.flatMap(log =>
			listErrors(log).map(({ text, lineNumber, program }) => ({ file: log.document, line: lineNumber, text, program })),
		)
		.filter(({ text }) => !isNoise(text));
	return (
		errors.findLast(({ text }) => !/connection refused|timed out|i\/o timeout|deadline exceeded/.test(text)) ??
		errors.at(-1)
	);
}

function listErrors(log: LogDigest): readonly LogMessage[] {
	return showsHealth(log) ? findOpenErrors(log).slice(-maxQuoted) : (log.lastErrors ?? []);
}

/** Beside the logs of a working cluster, a folder has some that say nothing about it: of add-ons, and of other software. */
export function findQuietLogs(logs: readonly LogDigest[]): LogDigest[] {
	return logs.some(showsHealth) ? logs.filter(log => !showsHealth(log) && isQuiet(log)) : [];
}

/** Quorum default. */
const historyMs = 3_600_000;
/** A container that keeps crashing writes again within half of this. Source: Kubernetes, the longest back-off. */
const silenceMs = 600_000;

/**
 * The errors of an add-on are history if it did not exit with them, and the log of a working program goes on long after. The
 * logs in a folder were collected together, so there the newest line of any log counts, also after an exit. `given` are the
 * paths that the user named.
 */
export function withoutOldErrors(logs: readonly LogDigest[], given: readonly string[]): LogDigest[] {
	const endOf = (all: readonly LogDigest[]) => all.reduce((latest, { last = 0 }) => Math.max(latest, last), 0);
	const found = new Set(logs.filter(({ document }) => !given.includes(document)));
	const [end, collected] = [endOf(logs.filter(showsHealth)), endOf([...found])];
	const isOld = (log: LogDigest): boolean => {
		const { program, ending, last = Infinity } = log;
		const isOver = found.has(log) && collected - last > (ending === undefined ? silenceMs : historyMs);
		// An unknown program that a rule knows can be a component that has stayed down.
		const isApplication = (): boolean => ending === undefined || reasonsOf(log).every(({ rule }) => !rule);
		// Scripts in containers run kubectl.
		return program === 'kubectl'
			? isOver && ending === undefined
			: addOns.has(program) && ((ending === undefined && end - last > historyMs) || (isOver && isApplication()));
	};
	return logs.map(log => (isOld(log) ? outdatedLog(log) : log));
}

function isQuiet({ program, ending, unread, tail = [], lastErrors = [] }: LogDigest): boolean {
	const endsWithError = lastErrors.some(({ lineNumber }) => lineNumber === tail.at(-1)?.lineNumber);
	return addOns.has(program) && ending === undefined && unread === undefined && !endsWithError;
}

function showsHealth({ program, isRunning, ending }: LogDigest): boolean {
	return program !== undefined && (isRunning === true || ending === 'success');
}

/** Errors of a running program that recur up to the end, and that nothing explains. Those about one workload do not count. */
function findOpenErrors(log: LogDigest): LogMessage[] {
	return log.isRunning ? findLastingErrors(log) : [];
}

/** `findOpenErrors`, also without a sign that the program runs. */
export function findLastingErrors(log: LogDigest): LogMessage[] {
	return findLoggedErrors(log.tail ?? [], findWriter(log))
		.filter(({ match, recurs, hasEnded }) => !match && recurs && !hasEnded)
		.map(({ message }) => message)
		.filter(
			({ level, isRetried, text }) =>
				(level !== 'warn' || isRetried) && findErrorLayer(text, log.program) !== 'workloads',
		);
}

function notesOn(log: LogDigest, telling: OpenError | undefined): string[] {
	// If the first line has only a part of it, its finding has the whole.
	const isInFirstLine = ({ text, group }: LogMessage): boolean =>
		telling?.file === log.document &&
		telling.text === text &&
		(shortenError(text) === text || log.otherErrors.some(({ line }) => line === group));
	const errors = listErrors(log)
		.filter(error => !isInFirstLine(error))
		.map(({ lineNumber, text }) =>
			t('{0}, error on line {1}: {2}', nameOfLog(log.document), lineNumber, wholeMessage(text)),
		);
	return [endingOf(log), ...errors];
}

function endingOf({ document, program, ending, isRunning, foreign, lines }: LogDigest): string {
	const name = nameOfLog(document);
	if (lines === 0) {
		return t('{0} is empty.', name);
	}
	if (foreign >= lines) {
		return t('{0} is not an etcd file and contains no log lines of etcd or Kubernetes.', name);
	}
	if (program === undefined) {
		return describeUnknown(name, ending);
	}
	if (isRunning) {
		return t('{0}: {1} runs, but keeps logging errors.', name, program);
	}
	if (ending === 'error') {
		return t('{0}: {1} ended with an error.', name, program);
	}
	return ending === 'signal'
		? t('{0}: {1} was stopped by a signal.', name, program)
		: t('{0} does not show whether {1} runs or how it ended.', name, program);
}

function describeUnknown(name: string, ending: LogDigest['ending']): string {
	if (ending === 'error') {
		return t('{0}: its program ended with an error.', name);
	}
	return ending === 'signal'
		? t('{0}: its program was stopped by a signal.', name)
		: t('{0}: it is not known which program wrote this.', name);
}
