import { setImmediate } from 'node:timers/promises';
import { logLines } from './log-source.ts';
import { ExpectedError } from '../base/errors.ts';
import type { LogDigest } from '../model/log-facts.ts';
import { LogTally } from './log-tally.ts';
import { idOfLogLine, logPhaseOf, recognizeLogLine } from './log-lines.ts';

/** Reads and summarizes a log, as far as it is readable. */
export async function logOf(
	path: string,
	signal: AbortSignal,
	onRead: (bytes: number) => void = () => undefined,
): Promise<LogDigest> {
	const tally = newLogTally();
	let lineCount = 0;
	try {
		for await (const lines of logLines(path, signal, onRead)) {
			lines.forEach(line => tally.add(line));
			lineCount += lines.length;
			await setImmediate();
			signal.throwIfAborted();
		}
	} catch (error) {
		if (!(error instanceof ExpectedError) || lineCount === 0 || signal.aborted) {
			throw error;
		}
		return { ...tally.digest(path), unread: error.message };
	}
	return tally.digest(path);
}

/** For a log from another source, such as a pod: pass its lines to `add`. */
export function newLogTally(): LogTally {
	return new LogTally((msg, error) => {
		const row = recognizeLogLine(msg, error);
		const phase = row && logPhaseOf(row);
		const fields = row?.fields ?? (row?.inError ? ['error'] : undefined);
		return row && { id: idOfLogLine(row), ...(fields && { fields }), ...(phase && { phase }) };
	});
}
