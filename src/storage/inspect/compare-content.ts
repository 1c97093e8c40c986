import { finish } from '../../base/node/yielding.ts';
import type { ContentComparison, MemberDisk } from '../../model/disk-facts.ts';
import { currentRevisionOf, isIntact } from '../analysis/copy-conflicts.ts';
import { keySumsAt, type KeySums } from '../format/key-sums.ts';
import { fastChecksum } from '../node/digests.ts';
import { Target } from './target.ts';

type OnRead = (bytes: number) => void;

/**
 * Compares the keys of each pair of intact databases at the newest revision that both have. With one revision for all, a copy that
 * is far behind would hide a later difference between the others.
 */
export async function withComparisons(
	disks: readonly MemberDisk[],
	signal: AbortSignal,
	onRead?: OnRead,
): Promise<MemberDisk[]> {
	const copies = disks
		.filter(isIntact)
		.toSorted((a, b) => currentRevisionOf(a.database) - currentRevisionOf(b.database));
	const found = new Map<MemberDisk, ContentComparison[]>(copies.map(copy => [copy, []]));
	for (const [index, behind] of copies.slice(0, -1).entries()) {
		const revision = currentRevisionOf(behind.database);
		const keys = await readKeySums(behind.document, revision, signal, onRead);
		for (const ahead of copies.slice(index + 1)) {
			const isPartial = ahead.database.compactRevision > revision;
			const theirs = await readKeySums(ahead.document, isPartial ? Infinity : revision, signal, onRead);
			const isSame = hasUnchangedKeys(keys, theirs, revision) && (isPartial || keys.size === theirs.size);
			const result = { revision, isSame, ...(isPartial && { isPartial }) };
			found.get(behind)?.push({ document: ahead.document, ...result });
			found.get(ahead)?.push({ document: behind.document, ...result });
		}
	}
	return disks.map(disk => {
		const comparisons = found.get(disk) ?? [];
		return disk.database && comparisons.length > 0 ? { ...disk, database: { ...disk.database, comparisons } } : disk;
	});
}

/** Whether `behind` has the keys of `ahead` that have not changed since `revision`. A compaction keeps those. */
function hasUnchangedKeys(behind: KeySums, ahead: KeySums, revision: number): boolean {
	for (const [key, theirs] of ahead) {
		const own = behind.get(key);
		if (theirs.revision <= revision && (own?.revision !== theirs.revision || own.sum !== theirs.sum)) {
			return false;
		}
	}
	return true;
}

/** The keys of the database at `path`, at a revision. */
export async function readKeySums(
	path: string,
	revision: number,
	signal: AbortSignal,
	onRead?: OnRead,
): Promise<KeySums> {
	const checksum = await fastChecksum();
	const target = new Target(path, undefined, onRead);
	try {
		return await target.readKeys(store => finish(keySumsAt(store, revision, checksum), signal), signal);
	} finally {
		target.close();
	}
}
