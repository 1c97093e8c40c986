import { entryAt } from './bbolt/bbolt-bucket.ts';
import { isBucketAt, leafKeyBytes, leafStart, leafValueEnd, type Page } from './bbolt/bbolt-page.ts';
import { keysIn, type Database } from './database.ts';
import type { Digest } from './reader.ts';

/** Hash and totals, as printed by `etcdutl snapshot status`. */
export interface DatabaseHash {
	readonly hash: number;
	/** Number of keys in all buckets. */
	readonly entries: number;
}

/** Keys per bucket that the server's `Hash` call excludes, because they differ between healthy members. */
export const serverIgnores: Readonly<Record<string, readonly string[]>> = {
	meta: ['consistent_index', 'term', 'storageVersion'],
};

const decoder = new TextDecoder();

/** Checksum of all bucket names, keys, and values; yields to the event loop after each page. */
export function* hashDatabase(
	database: Database,
	digest: Digest<number>,
	ignores: Readonly<Record<string, readonly string[]>> = {},
): Generator<undefined, DatabaseHash> {
	let entries = 0;
	for (const { name, text } of database.buckets()) {
		digest.update(name);
		const ignored = ignores[text] ?? [];
		for (const page of database.leaves(text)) {
			entries += keysIn(page);
			const feed = ignored.length === 0 ? feedRuns : feedEach;
			feed(page, digest, ignored, database);
			yield;
		}
	}
	return { hash: digest.value(), entries };
}

/** Keys and values are usually contiguous in a page and are then hashed in one call. */
function feedRuns(page: Page, digest: Digest<number>): void {
	let from = 0;
	let to = 0;
	for (let index = 0; index < page.count; index++) {
		const start = leafStart(page, index);
		// The value of a bucket is its page, which is not part of the data.
		const end = isBucketAt(page, index) ? start + leafKeyBytes(page, index) : leafValueEnd(page, index);
		if (start !== to) {
			digest.update(page.bytes.subarray(from, to));
			from = start;
		}
		to = end;
	}
	digest.update(page.bytes.subarray(from, to));
}

function feedEach(page: Page, digest: Digest<number>, ignored: readonly string[], { pages }: Database): void {
	for (let index = 0; index < page.count; index++) {
		const { key, value } = entryAt(pages, page, index);
		if (!ignored.includes(decoder.decode(key))) {
			digest.update(key);
			digest.update(value);
		}
	}
}
