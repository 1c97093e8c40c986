import { t } from '../../../base/localize.ts';
import { entryAt, leavesOf, rootBucket, Visited, type Bucket } from './bbolt-bucket.ts';
import { readFreelist } from './bbolt-freelist.ts';
import { branchKey, isBucketAt, leafKey, type Page, type Pages } from './bbolt-page.ts';
import { compareBytes } from '../integers.ts';

/** Pages to check before yielding; about as fast as reading one page. */
const pagesPerYield = 1024;

export interface Structure {
	/** Number of pages, including overflow pages. */
	readonly pages: number;
	readonly reachable: number;
	readonly free: number;
	/** Whether the database contains a freelist; otherwise all unreferenced pages are free. */
	readonly isFreelistSynced: boolean;
	readonly keys: number;
}

/**
 * Traverses every bucket. Each page must be either referenced once or free, and keys must be in order. Problems are added to
 * the damages of `pages`. Yields, so that the caller can let other work run. Adds the pages in use to `used`.
 */
export function* checkStructure(pages: Pages, used = new Visited()): Generator<undefined, Structure> {
	[0, 1].forEach(id => used.add({ id, overflow: 0 }));
	const freelist = readFreelist(pages);
	if (freelist) {
		used.add(freelist.page);
	}
	let keys = 0;
	for (const _ of walkAll(pages, used, count => (keys += count))) {
		yield;
	}
	const reachable = used.count;
	const free = freelist ? yield* checkFreelist(pages, freelist.ids, used) : pages.count - reachable;
	if (pages.meta.highWater > pages.count) {
		pages.report(
			pages.count,
			t('The file is truncated: it has {0} of {1} {1|page|pages}.', pages.count, pages.meta.highWater),
		);
	}
	return { pages: pages.count, reachable, free, isFreelistSynced: freelist !== undefined, keys };
}

/** Nested buckets are visited iteratively, to limit the stack depth. */
function* walkAll(pages: Pages, visited: Visited, counted: (keys: number) => void): Generator<undefined> {
	const buckets: Bucket[] = [rootBucket(pages)];
	for (let bucket = buckets.pop(); bucket; bucket = buckets.pop()) {
		let last: Uint8Array | undefined;
		const onPage = (page: Page) => checkOrder(pages, page);
		for (const page of leavesOf(pages, bucket, { visited, onPage })) {
			last = checkFollows(pages, page, last);
			counted(page.count);
			buckets.push(...nestedIn(pages, page));
			yield;
		}
	}
}

function nestedIn(pages: Pages, page: Page): Bucket[] {
	return Array.from({ length: page.count }, (_, index) => index)
		.filter(index => isBucketAt(page, index))
		.map(index => entryAt(pages, page, index).bucket)
		.filter(bucket => bucket !== undefined);
}

function checkOrder(pages: Pages, page: Page): void {
	const keyOf = page.kind === 'branch' ? branchKey : leafKey;
	for (let index = 1; index < page.count; index++) {
		if (compareBytes(keyOf(page, index - 1), keyOf(page, index)) >= 0) {
			pages.report(page.id, t('The keys are out of order at element {0}.', index));
			return;
		}
	}
}

function checkFollows(pages: Pages, page: Page, last: Uint8Array | undefined): Uint8Array | undefined {
	if (page.count === 0) {
		return last;
	}
	if (last && compareBytes(last, leafKey(page, 0)) >= 0) {
		pages.report(page.id, t('The first key of the page is not greater than the last key of the previous page.'));
	}
	return new Uint8Array(leafKey(page, page.count - 1));
}

function* checkFreelist(pages: Pages, ids: readonly number[], used: Visited): Generator<undefined, number> {
	const free = new Visited();
	for (const id of ids) {
		if (!(id >= 2 && id < pages.count)) {
			pages.report(pages.meta.freelist ?? 0, t('Page {0} is in the freelist but does not exist.', id));
		} else if (!free.add({ id, overflow: 0 })) {
			pages.report(id, t('The page is in the freelist twice.'));
		} else if (used.has(id)) {
			pages.report(id, t('The page is both free and in use.'));
		}
	}
	for (let id = 2; id < pages.count; id++) {
		if (!used.has(id) && !free.has(id)) {
			pages.report(id, t('The page is neither free nor in use.'));
		}
		if (id % pagesPerYield === 0) {
			yield;
		}
	}
	return free.count;
}
