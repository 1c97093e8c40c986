import { readdir, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { foldersToSkip, isConsidered, isOfInterest } from '../analysis/considered.ts';
import { isRelevant } from '../analysis/relevance.ts';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { decodeFile } from '../../base/file-text.ts';
import { t } from '../../base/localize.ts';
import { ReadError, readText, readWithLimits } from '../../base/node/read-file.ts';
import { configDocumentsOf, parseFiles, problemsOf, type SourceFile } from '../parse/index.ts';

const largestBytes = 1024 * 1024;
/** Parsing takes about a second per MiB. */
const maxParsedBytes = 8 * largestBytes;
const mostFiles = 5000;
const atOnce = 32;

export interface WorkspaceFiles {
	readonly files: readonly SourceFile[];
	/** Skipped files of folders, each with the reason. */
	readonly skipped: readonly string[];
}

/**
 * Reads the files that the user specified, with any name, and those in specified folders by extension. Links to folders
 * are not followed. Throws `ExpectedError` for a path that cannot be read.
 */
export async function readWorkspace(paths: readonly string[], signal: AbortSignal): Promise<WorkspaceFiles> {
	const found = new Map<string, Found>();
	for (const path of paths) {
		for (const file of await filesOf(path, signal)) {
			const known = found.get(resolve(file.path));
			found.set(resolve(file.path), known && file.within !== undefined ? known : file);
			refuseTooMany(found.size, path);
		}
	}
	return readAll([...found.values()], signal);
}

interface Found {
	readonly path: string;
	/** The specified folder; undefined for a specified file. */
	readonly within?: string;
}

async function filesOf(path: string, signal: AbortSignal): Promise<Found[]> {
	const about = await stat(path).catch((error: unknown) => {
		throw new ExpectedError(t('Cannot read path {0}: {1}', path, messageOf(error)));
	});
	return about.isDirectory() ? (await walk(path, signal)).map(file => ({ path: file, within: path })) : [{ path }];
}

/** Sorted by name, so that results are reproducible. */
async function walk(folder: string, signal: AbortSignal): Promise<string[]> {
	signal.throwIfAborted();
	const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
		throw new ExpectedError(t('Cannot read directory {0}: {1}', folder, messageOf(error)));
	});
	const files: string[] = [];
	for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
		const path = join(folder, entry.name);
		if (entry.isDirectory()) {
			files.push(...(foldersToSkip.has(entry.name) ? [] : await walk(path, signal)));
		} else if (isConsidered(path)) {
			files.push(path);
		}
		refuseTooMany(files.length, folder);
	}
	return files;
}

function refuseTooMany(count: number, path: string): void {
	if (count > mostFiles) {
		throw new ExpectedError(t('{1} contains more than {0} files. Choose a smaller folder.', mostFiles, path));
	}
}

async function readAll(found: readonly Found[], signal: AbortSignal): Promise<WorkspaceFiles> {
	const files: SourceFile[] = [];
	const skipped: string[] = [];
	for (let from = 0; from < found.length; from += atOnce) {
		signal.throwIfAborted();
		const read = await Promise.all(found.slice(from, from + atOnce).map(file => readOne(file, skipped, signal)));
		files.push(...read.flat());
	}
	return { files, skipped: skipped.sort() };
}

async function readOne(found: Found, skipped: string[], signal: AbortSignal): Promise<SourceFile[]> {
	const { path, within } = found;
	try {
		const { text } = decodeFile((await readWithLimits(path, { ...found, maxBytes: largestBytes, signal })).bytes);
		return within === undefined || isOfInterest(path, text) ? [{ path, text }] : [];
	} catch (error) {
		if (!(error instanceof ReadError)) {
			throw error;
		}
		if (within === undefined) {
			// A hook names every changed file, also a large lock file.
			if (await isLargeAndUnrelated(path, signal)) {
				return [];
			}
			throw error;
		}
		skipped.push(error.message);
		return [];
	}
}

/** Whether a file is over the limit and has no configuration. Keywords are not enough: any hash can contain "etcd". */
async function isLargeAndUnrelated(path: string, signal: AbortSignal): Promise<boolean> {
	const about = await stat(path);
	if (!about.isFile() || about.size <= largestBytes) {
		return false;
	}
	const text = await readText(path, { isRegular: true, signal });
	if (about.size > maxParsedBytes) {
		return !isRelevant(text);
	}
	const set = parseFiles([{ path, text }]);
	return problemsOf(set).length === 0 && configDocumentsOf(set).every(({ kind }) => /^(?:other\/|empty$)/.test(kind));
}
