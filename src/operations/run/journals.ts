import { open, readdir, type FileHandle } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import {
	endsInFirstLine,
	hasTruncatedLine,
	lineOf,
	parseJournal,
	type Journal,
	type JournalEntry,
} from '../journal.ts';
import type { Plan } from '../plan.ts';
import { detailsOf } from '../../base/node/errors.ts';
import { readTextIfExists, readWithLimits } from '../../base/node/read-file.ts';
import { stateFolder } from '../../base/node/state-folder.ts';
import { makeOwnFolder, replaceFile, writeOwnFile, writing } from '../../base/node/write-file.ts';
import { withSecretValueAside } from './keys/pending-value.ts';
import { planFile } from './plan-file.ts';

/** An open journal; `write` resolves after the line is synced to disk. */
export interface OpenJournal {
	write(entry: JournalEntry): Promise<void>;
	close(): Promise<void>;
}

/** Saves the complete plan next to the journals, for review before approval. Returns the path. */
export async function saveRunbook(id: string, text: string, folder = stateFolder()): Promise<string> {
	const path = pathOf(folder, id).replace(/jsonl$/, 'md');
	await writeOwnFile(path, `${text}\n`);
	return path;
}

/** Starts the journal of a plan; fails if it exists. The file gets its name only with its complete first line. */
export function createJournal(folder: string, plan: Plan, at: number): Promise<OpenJournal> {
	const path = pathOf(folder, plan.id);
	return writing(path, async () => {
		await makeOwnFolder(dirname(path));
		const line = Buffer.from(lineOf({ kind: 'plan', at, plan: await withSecretValueAside(plan, folder) }));
		await replaceFile(path, line, { isPrivate: true, isNew: true });
		return journalIn(path, await open(path, 'r+'), line.length);
	});
}

/** Continues a journal that was read. A truncated last line moves to a file next to it. */
export function continueJournal(folder: string, id: string): Promise<OpenJournal> {
	const path = pathOf(folder, id);
	return writing(path, async () => {
		const { bytes } = await readWithLimits(path);
		const whole = bytes.lastIndexOf('\n') + 1;
		const isTruncated = hasTruncatedLine(bytes.toString());
		if (isTruncated) {
			await writeOwnFile(`${path}.${Date.now()}.truncated`, bytes.subarray(whole));
		}
		const file = await open(path, 'r+', 0o600);
		if (isTruncated) {
			await file.truncate(whole);
		} else if (whole < bytes.length) {
			await file.write('\n', bytes.length);
		}
		return journalIn(path, file, (await file.stat()).size);
	});
}

export async function readJournal(folder: string, id: string): Promise<Journal> {
	const journal = await findJournal(folder, id);
	if (!journal) {
		throw new ExpectedError(t('No journal found for plan "{0}".', id));
	}
	return journal;
}

/** Undefined if the plan never started. Throws if its journal is unreadable. */
export async function findJournal(folder: string, id: string): Promise<Journal | undefined> {
	const path = pathOf(folder, id);
	const text = await readTextIfExists(path);
	if (text === undefined || endsInFirstLine(text)) {
		return undefined;
	}
	const journal = parseJournal(text, path);
	if (journal) {
		return journal;
	}
	throw new ExpectedError(t('{0} does not contain a plan.', path));
}

/** The IDs of all plans with a journal, oldest first, because an ID starts with the time. */
export async function journalIds(folder: string): Promise<string[]> {
	try {
		const names = await readdir(join(folder, 'plans'));
		return names
			.filter(name => name.endsWith('.jsonl'))
			.map(name => name.slice(0, -'.jsonl'.length))
			.sort();
	} catch (error) {
		if (detailsOf(error).code === 'ENOENT') {
			return [];
		}
		throw new ExpectedError(t('Cannot read directory {0}: {1}', join(folder, 'plans'), messageOf(error)));
	}
}

function pathOf(folder: string, id: string): string {
	return planFile(folder, 'plans', id, 'jsonl');
}

function journalIn(path: string, file: FileHandle, from: number): OpenJournal {
	let position = from;
	return {
		write: entry =>
			writing(path, async () => {
				const line = Buffer.from(lineOf(entry));
				// On a full disk, a write stores what fits, and only the next one fails.
				for (let written = 0; written < line.length;) {
					written += (await file.write(line, written, line.length - written, position + written)).bytesWritten;
				}
				position += line.length;
				await file.sync();
			}),
		close: () => file.close(),
	};
}
