import { BackOff } from '../../base/back-off.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { sleep } from '../../base/node/wait.ts';
import { PermissionError } from '../../model/permission.ts';
import { LogBuffer, tailLines } from './log-buffer.ts';

/** The log of a container, a kubelet or a service. It remembers where it is, so that it can continue later. */
export interface LogSource {
	readonly buffer: LogBuffer;
	/** The pause between two reads. */
	readonly pauseMs: number;
	/** Whether a failed read is repeated. */
	readonly retries: boolean;
	/** Adds the new lines, and may wait for more if `waits`. Returns false if the log has ended. Throws `ExpectedError`. */
	read(signal: AbortSignal, waits: boolean): Promise<boolean>;
}

/** Reads until the signal aborts. Returns false if the log has ended before. Its last line then says why. */
export async function followSource(source: LogSource, signal: AbortSignal): Promise<boolean> {
	let backOff = new BackOff();
	while (!signal.aborted) {
		let pauseMs = source.pauseMs;
		try {
			if (!(await source.read(signal, true))) {
				return false;
			}
			backOff = new BackOff();
		} catch (error) {
			if (signal.aborted) {
				break;
			}
			if (!(error instanceof ExpectedError)) {
				throw error;
			}
			if (!source.retries || error instanceof PermissionError) {
				source.buffer.setStatus(t('Following has ended. Select "Show Logs" to try again. {0}', error.message));
				return false;
			}
			source.buffer.setStatus(t('The log cannot be read at the moment. Quorum tries again. {0}', error.message));
			pauseMs = Math.max(pauseMs, backOff.pauseAfter(0));
		}
		await sleep(pauseMs, signal);
	}
	return true;
}

/** The last lines of a log, and where they are from. */
export type ReadTail = (
	lines: number,
	signal: AbortSignal,
) => Promise<{ readonly origin: string; readonly text: string }>;

/** Each read of such a log starts a program on the node. Quorum default. */
const pollMs = 5000;
/** The last lines, by which a read finds its place. One is not enough: the lines of a stack trace have no time. */
const knownLines = 3;

/** A log that has no stream: its end is read again and again. */
export function pollTail(
	readTail: ReadTail,
	how: { readonly previous: boolean; readonly retries: boolean },
): LogSource {
	const buffer = new LogBuffer();
	let known: readonly string[] = [];
	return {
		buffer,
		pauseMs: pollMs,
		retries: how.retries,
		async read(signal) {
			const { origin, text } = await readTail(tailLines, signal);
			// A line without its end is still being written.
			const lines = text.split('\n').slice(0, -1);
			const last = lines.findLastIndex((_, at) => known.length > 0 && endsWith(lines, at, known));
			if (last < 0 && known.length > 0 && lines.length > 0) {
				buffer.addGap();
			}
			lines.slice(last + 1).forEach(line => buffer.add(line));
			known = lines.length > 0 ? lines.slice(-knownLines) : known;
			buffer.setStatus(
				how.previous
					? t('End of the previous log, from {0}.', origin)
					: t('Following {0} while this tab is visible.', origin),
			);
			return !how.previous;
		},
	};
}

function endsWith(lines: readonly string[], at: number, end: readonly string[]): boolean {
	return end.every((line, index) => lines[at - end.length + 1 + index] === line);
}
