import { ProbeError } from '../net/request-failure.ts';
import type { KeyTreeRow } from '../storage/format/key-tree.ts';
import { bytesOf } from '../storage/format/live-keys.ts';
import { prefixRangeEnd, type LiveKeyPage, type LiveKeys } from './live-keys.ts';

/** A prefix, or a single key, that the user may read. Its name is that of `mapKeyOf`. */
export interface KeyRoot {
	readonly name: string;
	readonly isPrefix: boolean;
}

export const allKeys: readonly KeyRoot[] = [{ name: '', isPrefix: true }];

/**
 * Where browsing starts: `allKeys`, or what the roles of the user may read. Empty if that is not known, as for the user of
 * a certificate, or if the roles have only ranges that are no prefixes.
 */
export async function findRoots(keys: LiveKeys, user: string | undefined): Promise<readonly KeyRoot[]> {
	if (await mayRead(keys, '')) {
		return allKeys;
	}
	const roots = (user === undefined ? [] : await keys.readableRanges(user))
		.filter(({ start, end }) => end === '' || end === prefixRangeEnd(start))
		.map(({ start, end }) => ({ name: start, isPrefix: end !== '' }))
		.sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name) || Number(b.isPrefix) - Number(a.isPrefix));
	const contains = (outer: KeyRoot, { name }: KeyRoot): boolean =>
		outer.isPrefix ? name.startsWith(outer.name) : name === outer.name;
	return roots.filter((root, index) => !roots.slice(0, index).some(earlier => contains(earlier, root)));
}

export async function mayRead(keys: LiveKeys, prefix: string): Promise<boolean> {
	try {
		await keys.count(prefix);
		return true;
	} catch (error) {
		if (error instanceof ProbeError && error.silence.stage === 'permission') {
			return false;
		}
		throw error;
	}
}

/** The top rows of the tree. */
export async function listRoots(keys: LiveKeys, roots: readonly KeyRoot[]): Promise<LiveKeyPage> {
	if (roots === allKeys) {
		return keys.page('');
	}
	const rows: KeyTreeRow[] = [];
	const revisions = new Map<string, number>();
	for (const { name, isPrefix } of roots) {
		const stored = isPrefix ? undefined : await keys.value(bytesOf(name));
		if (isPrefix) {
			rows.push({ kind: 'folder', name, keys: await keys.count(name) });
		} else if (stored) {
			rows.push({ kind: 'key', name });
			revisions.set(name, stored.revision);
		}
	}
	return { rows, revisions, next: undefined };
}

/** `LiveKeys.search` in what the user may read. */
export async function searchRoots(
	keys: LiveKeys,
	roots: readonly KeyRoot[],
	typed: string,
	limit: number,
): ReturnType<LiveKeys['search']> {
	const searchIn = async ({ name, isPrefix }: KeyRoot): ReturnType<LiveKeys['search']> => {
		if (isPrefix) {
			return keys.search(name, limit);
		}
		return (await keys.value(bytesOf(name))) ? { names: [name], count: 1 } : { names: [], count: 0 };
	};
	const below = roots.filter(({ name }) => name.startsWith(typed));
	// The user can know of a prefix that Quorum has not found.
	const found = await Promise.all((below.length > 0 ? below : [{ name: typed, isPrefix: true }]).map(searchIn));
	return {
		names: found.flatMap(({ names }) => names).slice(0, limit),
		count: found.reduce((sum, { count }) => sum + count, 0),
	};
}
