import { keepLast } from '../../base/keep-last.ts';
import { t } from '../../base/localize.ts';
import { finish } from '../../base/node/yielding.ts';
import type { OpenSaved } from '../../saved/node/open-saved.ts';
import type { SavedLog } from '../../saved/saved.ts';
import { createFileCleaner, type FileCleaner } from './file-cleaner.ts';
import { formatNote } from './log-buffer.ts';
import { createLineFormatter } from './log-text.ts';

/** Removing the secrets of this much takes about a second. Quorum default. */
const logLimits = { count: 50_000, maxLength: 8_000_000 };

/** The end of a log in a bundle, in the form of a live log. Notes call its file `file`. */
export async function readSavedLog(log: SavedLog, file: string, signal: AbortSignal): Promise<string> {
	const { kept, dropped } = await keepLast(log.lines(signal), logLimits, line => line.length);
	return [
		...(dropped > 0 ? [formatNote(t('Earlier lines that are only in {0}: {1}', file, dropped))] : []),
		...(await finish(formatLines(kept), signal)),
		formatNote(kept.length > 0 ? t('End of the log in {0}.', file) : t('The log in {0} is empty.', file)),
	].join('\n');
}

function* formatLines(lines: readonly string[]): Generator<void, string[]> {
	const format = createLineFormatter();
	const formatted: string[] = [];
	for (const line of lines) {
		formatted.push(format(line));
		yield;
	}
	return formatted;
}

/** VS Code gives extensions no document above 50 MB. */
const maxFileLength = 20_000_000;
const linesAround = 200;

/** A redacted copy of a file of a bundle, with the same line numbers. `marked` are the lines of its findings. */
export async function readBundleFile(
	open: OpenSaved,
	file: string,
	marked: readonly number[],
	signal: AbortSignal,
): Promise<string> {
	const ofMachines = open.saved.files.filter(({ origin }) => origin.file === file);
	return readSavedFile(open.lines(file, signal), marked, await createFileCleaner(ofMachines, signal));
}

/** A file with its own line numbers. Of the rest of a very long one, only the lines near `marked` have their text. */
export async function readSavedFile(
	batches: AsyncIterable<readonly string[]>,
	marked: readonly number[],
	clean: FileCleaner,
	maxLength = maxFileLength,
): Promise<string> {
	const lastLine = marked.reduce((last, line) => Math.max(last, line), 0) + linesAround;
	const parts: string[] = [];
	let [number, length, wasShown] = [0, 0, true];
	const show = (line: string): string => {
		number++;
		const isNear = length < 2 * maxLength && marked.some(each => Math.abs(each - number) <= linesAround);
		const isShown = length < maxLength || isNear;
		const cleaned = clean(line, isShown);
		const text = isShown ? cleaned : wasShown ? formatNote(t('The file is too long. Lines are left out here.')) : '';
		wasShown = isShown;
		length += text.length;
		return `${text}\n`;
	};
	for await (const batch of batches) {
		parts.push(batch.map(show).join(''));
		if (!wasShown && number > lastLine) {
			break;
		}
	}
	return parts.join('');
}
