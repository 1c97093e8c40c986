import type { Dirent } from 'node:fs';
import { readdir, realpath, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { ExpectedError, messageOf } from '../errors.ts';
import { t } from '../localize.ts';
import { detailsOf } from './errors.ts';
import { isInside } from './read-file.ts';

export class FolderError extends ExpectedError {}

export interface FolderWalk {
	readonly signal?: AbortSignal;
	/** Whether to leave out an entry, and all below it. */
	readonly skips?: (path: string) => boolean;
	/** Leaves out the folders below. */
	readonly isFlat?: boolean;
}

/**
 * Yields all entries below a folder that are not folders, sorted by name. A link is yielded and never followed, so the walk
 * visits nothing twice. Throws `FolderError` for a folder that cannot be read.
 */
export async function* walkFolder(
	folder: string,
	walk: FolderWalk = {},
): AsyncGenerator<{ path: string; entry: Dirent }> {
	walk.signal?.throwIfAborted();
	const entries = await readdir(folder, { withFileTypes: true }).catch((error: unknown) => {
		throw new FolderError(t('Cannot read directory {0}: {1}', folder, messageOf(error)));
	});
	for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
		const path = join(folder, entry.name);
		if (!walk.skips?.(path) && !(walk.isFlat && entry.isDirectory())) {
			yield* entry.isDirectory() ? walkFolder(path, walk) : [{ path, entry }];
		}
	}
}

export interface LinkTarget {
	readonly path: string;
	readonly kind: 'file' | 'folder' | 'other';
	/** Whether it is in the folder that is walked. */
	readonly isInside: boolean;
}

/** What a path in a folder is after all links. Undefined if a link leads nowhere, in a circle, or through a closed folder. */
export async function resolveLink(link: string, folder: string): Promise<LinkTarget | undefined> {
	try {
		const [path, root, stats] = await Promise.all([realpath(link), realpath(folder), stat(link)]);
		const kind = stats.isFile() ? 'file' : stats.isDirectory() ? 'folder' : 'other';
		return { path, kind, isInside: isInside(path, root) };
	} catch (error) {
		if (['ENOENT', 'ENOTDIR', 'ELOOP', 'EACCES'].includes(detailsOf(error).code)) {
			return undefined;
		}
		throw error;
	}
}
