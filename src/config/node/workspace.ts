import { lstat, stat } from 'node:fs/promises';
import { basename, resolve } from 'node:path';
import { finish } from '../../base/node/yielding.ts';
import { foldersToSkip, isConsidered, isOfInterest } from '../analysis/considered.ts';
import { isRelevant } from '../analysis/relevance.ts';
import { mayStartConfiguration } from '../analysis/size.ts';
import { formatBytes, MiB } from '../../base/bytes.ts';
import { ExpectedError, messageOf } from '../../base/errors.ts';
import { decodeFile } from '../../base/file-text.ts';
import { t } from '../../base/localize.ts';
import { PackedError } from '../../base/node/archive/member.ts';
import { ReadError, readHead, readWithLimits, type ReadLimits } from '../../base/node/read-file.ts';
import { resolveLink, walkFolder } from '../../base/node/walk-folder.ts';
import type { SourceFile } from '../parse/index.ts';
import { isPacked, whyWithheld } from '../../base/packed-form.ts';
import { kustomizationNames } from '../parse/kustomizations.ts';
import { selectByContent } from './by-content.ts';
import { exclusionOf } from './exclusion.ts';
import { withSurroundings } from './surroundings.ts';

/** Parsing takes about a second per MiB, and a diagnosis must not wait for it. */
export const maxFileBytes = { lint: 64 * MiB, diagnosis: MiB } as const;
/** Of all files that are parsed. */
const maxTotalLength = 256 * MiB;
const maxFiles = 100_000;
const atOnce = 8;
const compressedYaml = /\.ya?ml\.(?:gz|zst|xz|bz2)$/i;

export interface WorkspaceFiles {
	readonly files: readonly SourceFile[];
	/** Skipped files of folders, each with the reason. */
	readonly skipped: readonly string[];
}

/**
 * Reads the files that the user specified, with any name, and those in specified folders by extension, for lint also by content. Links to folders
 * are not followed. `excluded` has patterns of paths to leave out. Throws `ExpectedError` for a path that cannot be read.
 */
export async function readWorkspace(
	paths: readonly string[],
	signal: AbortSignal,
	maxBytes: number = maxFileBytes.diagnosis,
	excluded: readonly string[] = [],
	keeps: Limits['keeps'] = isRelevant,
): Promise<WorkspaceFiles> {
	const found = new Map<string, Found>();
	const isExcluded = exclusionOf(excluded);
	for (const path of paths.filter(each => !isExcluded(each))) {
		for (const file of await filesOf(path, excluded, signal, maxBytes === maxFileBytes.lint)) {
			const known = found.get(resolve(file.path));
			found.set(resolve(file.path), known && file.within !== undefined ? known : file);
			refuseTooMany(found.size, path);
		}
	}
	const { files, skipped } = await readAll([...found.values()], { maxBytes, signal, keeps });
	const kept = files.filter(({ path, isPacked }) => !isPacked || !isExcluded(path));
	const kustomizations = [...found.values()]
		.map(({ path }) => path)
		.filter(path => kustomizationNames.includes(basename(path)));
	return { files: await withSurroundings(kept, paths, kustomizations, signal), skipped };
}

interface Found {
	readonly path: string;
	/** The specified folder; undefined for a specified file. */
	readonly within?: string;
	readonly isLink?: boolean;
}

async function filesOf(
	path: string,
	excluded: readonly string[],
	signal: AbortSignal,
	byContent: boolean,
): Promise<Found[]> {
	const about = await stat(path).catch((error: unknown) => {
		throw new ExpectedError(t('Cannot read path {0}: {1}', path, messageOf(error)));
	});
	if (!about.isDirectory()) {
		return [{ path }];
	}
	const files: Found[] = [];
	const others: string[] = [];
	const isExcluded = exclusionOf(excluded, path);
	const skips = (below: string): boolean => foldersToSkip.has(basename(below)) || isExcluded(below);
	for await (const file of walkFolder(path, { signal, skips })) {
		if (isConsidered(file.path) || compressedYaml.test(file.path)) {
			refuseTooMany(files.push({ path: file.path, within: path, isLink: file.entry.isSymbolicLink() }), path);
		} else if (byContent && file.entry.isFile()) {
			others.push(file.path);
		}
	}
	const selected = await finish(selectByContent(others), signal, 1);
	return [...files, ...selected.map(each => ({ path: each, within: path }))];
}

function refuseTooMany(count: number, path: string): void {
	if (count > maxFiles) {
		throw new ExpectedError(t('{1} contains more than {0} files. Choose a smaller folder.', maxFiles, path));
	}
}

type Limits = Required<Pick<ReadLimits, 'maxBytes' | 'signal'>> & {
	/** Whether a file of a folder is used. */
	readonly keeps: (text: string, path: string) => boolean;
};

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
	const unread = (whyNotRead: string): SourceFile[] => [{ path, text: '', whyNotRead }];
	const reason = await whyLeftUnread(found);
	if (reason !== undefined) {
		return unread(reason);
	}
	try {
		// In a folder, only `readWithLimits` may open a file first: it refuses links that lead out.
		const read = async (): Promise<Buffer> => (await readWithLimits(path, { ...found, ...limits })).bytes;
		const bytes = within === undefined ? undefined : await read();
		const head = bytes?.subarray(0, 8192) ?? readHead(path);
		// A folder `manifests` can also contain charts and keys.
		if (head && (within === undefined || isOfInterest(path, '')) && isPacked(head, path)) {
			const withheld = whyWithheld(head, path);
			if (withheld !== undefined) {
				return unread(withheld);
			}
			const { readPackedManifests } = await import('./packed-manifests.ts');
			return await readPackedManifests(path, skipped, limits);
		}
		const { text } = decodeFile(bytes ?? (await read()));
		return within === undefined || (isOfInterest(path, text) && limits.keeps(text, path)) ? [{ path, text }] : [];
	} catch (error) {
		if (!(error instanceof ReadError || error instanceof PackedError)) {
			throw error;
		}
		// A hook names every changed file, also a large lock file.
		if (error instanceof ReadError && (await isLargeAndUnrelated(found, limits))) {
			return within === undefined ? unread(t('it is too large, and does not start like a configuration.')) : [];
		}
		if (within === undefined) {
			throw error;
		}
		skipped.push(error.message);
		return [];
	}
}

/** Repositories have links and archived copies for many reasons, so one that is found in a folder must not fail the run. */
async function whyLeftUnread({ path, within, isLink }: Found): Promise<string | undefined> {
	if (within !== undefined && isLink) {
		const target = await resolveLink(path, within);
		if (!target) {
			return t('the target of the link is missing or not accessible.');
		}
		if (target.kind === 'folder') {
			return t('it is a link to a directory, which is not followed.');
		}
		if (!target.isInside) {
			return t('it is a link to {0}, outside the directory. To read it, name the file itself.', target.path);
		}
	}
	return within !== undefined && compressedYaml.test(path)
		? t('it is compressed, so it counts as an archived copy. To read it, name the file itself.')
		: undefined;
}

/** False if the file cannot be read at all, which the caller reports. */
async function isLargeAndUnrelated({ path, within }: Found, { maxBytes }: Limits): Promise<boolean> {
	const about = await (within === undefined ? stat : lstat)(path).catch(() => undefined);
	const head = about?.isFile() && about.size > maxBytes ? readHead(path) : undefined;
	return head !== undefined && !mayStartConfiguration(path, decodeFile(head).text);
}
