import { t } from '../base/localize.ts';
import { wholeMessage } from '../base/whole-message.ts';
import type { LogDigest, LogMessage } from '../model/log-facts.ts';
import { findErrorLayer } from './error-layer.ts';
import { nameOfLog } from './log-name.ts';
import { findWriter } from './log-writer.ts';
import { findLoggedErrors } from './logged-errors.ts';
import { isLoopProbe, isNoise } from './noise.ts';
import { describeOpenError, shortenError, type OpenError } from './open-error.ts';
import { askForWholeLines } from './records/cut-lines.ts';
import { isCutLine } from './records/cut-mark.ts';

/** Logs of which the ending and the last errors are quoted. */
const maxQuoted = 5;

/** Quorum knows no line by which these show that they work. */
export const addOns: ReadonlySet<string | undefined> = new Set([undefined, 'coredns', 'flannel', 'kube-proxy']);

/** A text is healthy only if its program is known, and runs without an open error or ended successfully. Otherwise, these say what it shows. */
export function findDoubts(logs: readonly LogDigest[]): { doubts: string[]; openError: string | undefined } {
	const doubtful = logs.filter(log => !showsHealth(log) || findOpenErrors(log).length > 0);
	const more = doubtful.length - maxQuoted;
	const telling = findMostTelling(doubtful);
	const notes = (more > 1 ? doubtful.slice(0, maxQuoted) : doubtful).flatMap(log => notesOn(log, telling));
	return {
		doubts: [
			...notes,
			...(more > 1 ? [t('{0} more {0|log does|logs do} not show that {0|its|their} program runs.', more)] : []),
			...(isCutLine(telling?.text ?? '') ? [askForWholeLines()] : []),
		],
		openError: telling && describeOpenError(telling),
	};
}

/** The last error, but one that only says that something else does not respond tells least. */
export function findMostTelling(logs: readonly LogDigest[]): OpenError | undefined {
	const errors = logs
		.flatMap(log =>
			listErrors(log).map(({ text, lineNumber, program }) => ({ file: log.document, line: lineNumber, text, program })),
		)
		.filter(({ text }) => !isNoise(text) || text.startsWith('Warning  '));
	// A line of unknown format can have secrets in any form, so it is not quoted.
	const unread = logs.flatMap(({ document: file, unreadFrom: line }) => (line === undefined ? [] : [{ file, line }]));
	return (
		errors.findLast(({ text }) => !/connection refused|timed out|i\/o timeout|deadline exceeded/.test(text)) ??
		errors.at(-1) ??
		unread.at(-1)
	);
}

function listErrors(log: LogDigest): readonly LogMessage[] {
	return showsHealth(log) ? findOpenErrors(log).slice(-maxQuoted) : (log.lastErrors ?? []);
}

/** Beside the logs of a working cluster, a folder has some that say nothing about it: of add-ons, and of other software. */
export function findQuietLogs(logs: readonly LogDigest[]): LogDigest[] {
	return logs.some(showsHealth) ? logs.filter(log => !showsHealth(log) && isQuiet(log)) : [];
}

function isQuiet({ program, ending, unread, tail = [], lastErrors = [] }: LogDigest): boolean {
	const endsWithError = lastErrors.some(({ lineNumber }) => lineNumber === tail.at(-1)?.lineNumber);
	return addOns.has(program) && ending === undefined && unread === undefined && !endsWithError;
}

export function showsHealth({ program, isRunning, ending, unreadFrom }: LogDigest): boolean {
	return program !== undefined && unreadFrom === undefined && (isRunning === true || ending === 'success');
}

/** Errors of a running program that recur up to the end, and that nothing explains. Those about one workload do not count. */
function findOpenErrors(log: LogDigest): LogMessage[] {
	return log.isRunning ? findLastingErrors(log) : [];
}

/** `findOpenErrors`, also without a sign that the program runs. */
export function findLastingErrors(log: LogDigest): LogMessage[] {
	return findLoggedErrors(log.tail ?? [], findWriter(log))
		.filter(({ match, message, recurs, hasEnded }) => !match && recurs && !hasEnded && !isLoopProbe(message.text))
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
	const ending = isHealthyResponse(log)
		? t(
				'{0}: one etcd member reports that it is healthy. Run `quorum diagnose` to check the whole cluster.',
				nameOfLog(log.document),
			)
		: endingOf(log);
	return [ending, ...errors];
}

const healthyResponse = /^\{"health":"true"(?:,"reason":"")?\}$/;

function isHealthyResponse({ tail = [] }: LogDigest): boolean {
	const output = tail.map(({ text }) => text).filter(text => !text.startsWith('$ '));
	return healthyResponse.test(output.join('').replace(/\s/g, ''));
}

function endingOf({ document, program, ending, isRunning, unreadFrom, foreign, lines }: LogDigest): string {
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
	if (unreadFrom !== undefined) {
		return t(
			'{0}: Quorum does not understand the text from line {1} on, so {2} may have stopped.',
			name,
			unreadFrom,
			program,
		);
	}
	if (isRunning) {
		return t('{0}: {1} is running, but keeps logging errors.', name, program);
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
