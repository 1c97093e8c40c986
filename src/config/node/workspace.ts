import { lstat, stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { foldersToSkip, isConsidered, isOfInterest } from '../analysis/considered.ts';
import { isRelevant, isWithheld } from '../analysis/relevance.ts';
import { mayStartConfiguration } from '../analysis/size.ts';
import { formatBytes, MiB } from '../../base/bytes.ts';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { decodeFile } from '../../base/file-text.ts';
import { t } from '../../base/localize.ts';
import { PackedError } from '../../base/node/archive/member.ts';
import { ReadError, readHead, readWithLimits, type ReadLimits } from '../../base/node/read-file.ts';
import { walkFolder } from '../../base/node/walk-folder.ts';
import type { SourceFile } from '../parse/index.ts';
import { isPacked } from '../../base/packed-form.ts';

/** Parsing takes about a second per MiB, and a diagnosis must not wait for it. */
export const maxFileBytes = { lint: 64 * MiB, diagnosis: MiB } as const;
/** Of all files that are parsed. */
const maxTotalLength = 256 * MiB;
const mostFiles = 100_000;
const atOnce = 8;
const compressedYaml = /\.ya?ml\.(?:gz|zst|xz|bz2)$/i;

export interface WorkspaceFiles {
	readonly files: readonly SourceFile[];
	/** Skipped files of folders, each with the reason. */
	readonly skipped: readonly string[];
}

/**
 * Reads the files that the user specified, with any name, and those in specified folders by extension. Links to folders
 * are not followed. Throws `ExpectedError` for a path that cannot be read.
 */
export async function readWorkspace(
	paths: readonly string[],
	signal: AbortSignal,
	maxBytes: number = maxFileBytes.diagnosis,
): Promise<WorkspaceFiles> {
	const found = new Map<string, Found>();
	for (const path of paths) {
		for (const file of await filesOf(path, signal)) {
			const known = found.get(resolve(file.path));
			found.set(resolve(file.path), known && file.within !== undefined ? known : file);
			refuseTooMany(found.size, path);
		}
	}
	return readAll([...found.values()], { maxBytes, signal });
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
	if (!about.isDirectory()) {
		return [{ path }];
	}
	const files: Found[] = [];
	for await (const file of walkFolder(path, { signal, skips: (_path, { name }) => foldersToSkip.has(name) })) {
		if (isConsidered(file.path) || compressedYaml.test(file.path)) {
			refuseTooMany(files.push({ path: file.path, within: path }), path);
		}
	}
	return files;
}

function refuseTooMany(count: number, path: string): void {
	if (count > mostFiles) {
		throw new ExpectedError(t('{1} contains more than {0} files. Choose a smaller folder.', mostFiles, path));
	}
}

type Limits = Required<Pick<ReadLimits, 'maxBytes' | 'signal'>>;

async function readAll(found: readonly Found[], limits: Limits): Promise<WorkspaceFiles> {
	const files: SourceFile[] = [];
	const skipped: string[] = [];
	let length = 0;
	for (let from = 0; from < found.length; from += atOnce) {
		limits.signal.throwIfAborted();
		const read = await Promise.all(found.slice(from, from + atOnce).map(file => readOne(file, skipped, limits)));
		for (const file of read.flat()) {
			files.push(file);
			length += file.text.length;
		}
		if (length > maxTotalLength) {
			throw new ExpectedError(
				t('The files are larger than {0} in total. Choose a smaller folder.', formatBytes(maxTotalLength)),
			);
		}
	}
	return { files, skipped: skipped.sort() };
}

async function readOne(found: Found, skipped: string[], limits: Limits): Promise<SourceFile[]> {
	const { path, within } = found;
	try {
		// In a folder, only `readWithLimits` may open a file first: it refuses links that lead out.
		const read = async (): Promise<Buffer> => (await readWithLimits(path, { ...found, ...limits })).bytes;
		const bytes = within === undefined ? undefined : await read();
		const head = bytes?.subarray(0, 8192) ?? readHead(path);
		// A folder `manifests` can also contain charts and keys.
		const mayUnpack = within === undefined || compressedYaml.test(path) || isOfInterest(path, '');
		if (head && mayUnpack && isPacked(head, path) && !isWithheld(decodeFile(head).text)) {
			const { readPackedManifests } = await import('./packed-manifests.ts');
			return await readPackedManifests(path, skipped, limits);
		}
		const { text } = decodeFile(bytes ?? (await read()));
		if (isWithheld(text)) {
			return [{ path, text }];
		}
		return within === undefined || (isOfInterest(path, text) && isRelevant(text, path)) ? [{ path, text }] : [];
	} catch (error) {
		if (!(error instanceof ReadError || error instanceof PackedError)) {
			throw error;
		}
		// A hook names every changed file, also a large lock file.
		if (error instanceof ReadError && (await isLargeAndUnrelated(found, limits))) {
			return [];
		}
		if (within === undefined) {
			throw error;
		}
		skipped.push(error.message);
		return [];
	}
}

/** False if the file cannot be read at all, which the caller reports. */
async function isLargeAndUnrelated({ path, within }: Found, { maxBytes }: Limits): Promise<boolean> {
	const about = await (within === undefined ? stat : lstat)(path).catch(() => undefined);
	const head = about?.isFile() && about.size > maxBytes ? readHead(path) : undefined;
	return head !== undefined && !mayStartConfiguration(path, decodeFile(head).text);
}
