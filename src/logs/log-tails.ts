import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { longestSecretLines, withoutSecretsIn } from '../base/secrets.ts';
import { withoutMiddle } from '../base/whole-message.ts';
import type { LogTail } from '../model/log-facts.ts';
import { isLogName, logLines, logsBelow, unpackLogs, type UnpackedLogs } from './log-source.ts';

/** Lines per log, so that the file can be attached to an issue. */
const maxLines = 5000;

/** The end of each log, without secrets. A path can be a file, a folder or archive with logs, or `-` for standard input. */
export async function logTailsOf(paths: readonly string[], signal: AbortSignal): Promise<LogTail[]> {
	const tails: LogTail[] = [];
	for (const path of paths) {
		using unpacked = await unpackLogs(path, { signal });
		const below = unpacked ? logsIn(path, unpacked) : await logsBelow(path, signal);
		for (const document of below.length > 0 ? below : [path]) {
			tails.push({ document, lines: await lastLinesOf(document, signal) });
		}
	}
	return tails;
}

function logsIn(path: string, { logs, texts, skipped }: UnpackedLogs): readonly string[] {
	const found = texts.length === 1 ? texts : logs;
	const lost = skipped.find(({ name, link }) => link === undefined && (isLogName(name) || found.length === 0));
	if (lost || found.length === 0) {
		throw new ExpectedError(lost?.message ?? t('{0} contains no logs.', path));
	}
	return found;
}

async function lastLinesOf(path: string, signal: AbortSignal): Promise<string[]> {
	// The first line can be a part of a secret that began before it.
	const read = maxLines + longestSecretLines;
	let last: string[] = [];
	for await (const lines of logLines(path, signal, () => undefined)) {
		last = [...last, ...lines.slice(-read)].slice(-read);
	}
	return withoutSecretsIn(last.join('\n'))
		.split('\n')
		.slice(-maxLines)
		.map(line => withoutMiddle(line));
}
