import { t } from '../../../base/localize.ts';
import { type Page, type Pages, branchKey, childOf, inlinePage, isBucketAt, leafKey, leafValue } from './bbolt-page.ts';
import { compareBytes, u64le, viewOf } from '../integers.ts';

export interface Bucket {
	readonly name: Uint8Array;
	/** 0 if the bucket is inline. */
	readonly root: number;
	readonly inline?: Page;
	/** The page that contains the bucket's entry. */
	readonly parent: number;
}

export interface Entry {
	readonly key: Uint8Array;
	/** Empty for a bucket. */
	readonly value: Uint8Array;
	readonly bucket?: Bucket;
	/** The page that contains the entry. */
	readonly page: Page;
	readonly index: number;
}

/** Pages per bitmap. Bitmaps are small and allocated on first use: a damaged file can claim any number of pages, and a lookup visits few. */
const pagesOfChunk = 512;

/** The pages visited in one traversal. A page that is referenced twice is reported and not followed, so each traversal ends. */
export class Visited {
	readonly #chunks = new Map<number, Uint8Array>();
	count = 0;

	has(page: number): boolean {
		const at = page % pagesOfChunk;
		return (((this.#chunks.get((page - at) / pagesOfChunk)?.[at >>> 3] ?? 0) >>> (at & 7)) & 1) === 1;
	}

	/** Adds a page and its overflow pages; returns false, and adds none, if one of them was visited before. */
	add({ id, overflow }: { readonly id: number; readonly overflow: number }): boolean {
		for (let page = id; page <= id + overflow; page++) {
			if (this.has(page)) {
				return false;
			}
		}
		for (let page = id; page <= id + overflow; page++) {
			this.#take(page);
		}
		this.count += overflow + 1;
		return true;
	}

	#take(page: number): void {
		const at = page % pagesOfChunk;
		const index = (page - at) / pagesOfChunk;
		const chunk = this.#chunks.get(index) ?? new Uint8Array(pagesOfChunk / 8);
		this.#chunks.set(index, chunk);
		chunk[at >>> 3] = (chunk[at >>> 3] ?? 0) | (1 << (at & 7));
	}
}

const bucketHeaderBytes = 16;
/** Limit for damaged files: with at least two children per page, no valid tree is this deep. */
const maxDepth = 64;

export interface WalkOptions {
	readonly visited: Visited;
	readonly reverse?: boolean;
	/** Exclusive upper bound; pages without matching keys are not read. */
	readonly below?: Uint8Array;
	/** Exclusive lower bound. */
	readonly above?: Uint8Array;
	/** Called for each page, including branches, before its elements are read. */
	readonly onPage?: (page: Page, depth: number) => void;
}

interface Step {
	readonly id: number;
	readonly from: number;
	readonly depth: number;
}

/** The leaf pages of a bucket in key order. Pages that cannot be read are reported and skipped. */
export function* leavesOf(pages: Pages, bucket: Bucket, options: WalkOptions): Generator<Page> {
	if (bucket.inline) {
		options.onPage?.(bucket.inline, 1);
		yield bucket.inline;
		return;
	}
	const stack: Step[] = [{ id: bucket.root, from: bucket.parent, depth: 1 }];
	for (let step = stack.pop(); step; step = stack.pop()) {
		const page = readOnce(pages, step, options.visited);
		if (page) {
			options.onPage?.(page, step.depth);
		}
		if (page?.kind === 'leaf') {
			yield page;
		} else if (page) {
			stack.push(...childSteps(page, step.depth + 1, options));
		}
	}
}

/** The page to visit first is the last element, because the result is pushed to a stack. */
function childSteps(page: Page, depth: number, { reverse, below, above }: WalkOptions): Step[] {
	const isBelow = (index: number) => index === 0 || !below || compareBytes(branchKey(page, index), below) < 0;
	const isAbove = (index: number) =>
		index === page.count - 1 || !above || compareBytes(branchKey(page, index + 1), above) > 0;
	const steps = Array.from({ length: page.count }, (_, index) => index)
		.filter(index => isBelow(index) && isAbove(index))
		.map(index => ({ id: childOf(page, index), from: page.id, depth }));
	return reverse ? steps : steps.reverse();
}

function readOnce(pages: Pages, { id, from, depth }: Step, visited: Visited): Page | undefined {
	if (depth > maxDepth) {
		pages.report(id, t('The tree is deeper than {0} pages.', maxDepth));
		return undefined;
	}
	const header = pages.header(id, ['branch', 'leaf'], from);
	// Checked before the page is read: overlapping overflow pages would be read repeatedly.
	if (header && !visited.add(header)) {
		pages.report(
			id,
			t('The page is used more than once, directly or as an overflow page. Page {0} refers to it.', from),
		);
		return undefined;
	}
	const page = header && pages.body(header);
	return pages.isOverwritten ? undefined : page;
}

/** Keys and values of a bucket in ascending or descending key order. */
export function* walkBucket(pages: Pages, bucket: Bucket, options: WalkOptions): Generator<Entry> {
	for (const page of leavesOf(pages, bucket, options)) {
		yield* entriesIn(pages, page, options);
	}
}

export function* entriesIn(
	pages: Pages,
	page: Page,
	{ reverse, below, above }: Omit<WalkOptions, 'visited'>,
): Generator<Entry> {
	for (let step = 0; step < page.count; step++) {
		const index = reverse ? page.count - 1 - step : step;
		const isWanted =
			(!below || compareBytes(leafKey(page, index), below) < 0) &&
			(!above || compareBytes(leafKey(page, index), above) > 0);
		if (isWanted) {
			yield entryAt(pages, page, index);
		}
	}
}

export function entryAt(pages: Pages, page: Page, index: number): Entry {
	const key = leafKey(page, index);
	const value = leafValue(page, index);
	if (!isBucketAt(page, index)) {
		return { key, value, page, index };
	}
	const bucket = bucketOf(pages, page, key, value);
	return { key, value: new Uint8Array(), page, index, ...(bucket && { bucket }) };
}

function bucketOf(pages: Pages, page: Page, name: Uint8Array, value: Uint8Array): Bucket | undefined {
	if (value.length < bucketHeaderBytes) {
		pages.report(page.id, t('A bucket entry is truncated.'));
		return undefined;
	}
	const root = u64le(viewOf(value), 0);
	// Copied, because buckets outlive the page buffer and `slice` of a Node.js buffer does not copy.
	const own = { name: new Uint8Array(name), root, parent: page.id };
	if (root !== 0) {
		return own;
	}
	const offset = page.offset + (value.byteOffset - page.bytes.byteOffset) + bucketHeaderBytes;
	const inline = inlinePage(new Uint8Array(value.subarray(bucketHeaderBytes)), page.id, offset);
	if (!inline) {
		pages.report(page.id, t('An inline bucket in the page is damaged.'));
		return undefined;
	}
	return { ...own, inline };
}

export function rootBucket(pages: Pages): Bucket {
	return { name: new Uint8Array(), root: pages.meta.root, parent: pages.meta.page };
}

/** The value of a key, or undefined. Reads one page per tree level. */
export function findValue(pages: Pages, bucket: Bucket, key: Uint8Array): Uint8Array | undefined {
	const visited = new Visited();
	let step: Step = { id: bucket.root, from: bucket.parent, depth: 1 };
	let page = bucket.inline ?? readOnce(pages, step, visited);
	while (page?.kind === 'branch' && page.count > 0) {
		const child = childOf(page, Math.max(0, lastNotAbove(page, branchKey, key)));
		step = { id: child, from: page.id, depth: step.depth + 1 };
		page = readOnce(pages, step, visited);
	}
	if (!page) {
		return undefined;
	}
	const index = lastNotAbove(page, leafKey, key);
	return index >= 0 && compareBytes(leafKey(page, index), key) === 0 ? leafValue(page, index) : undefined;
}

/** Index of the last element whose key is not greater than `key`; -1 if there is none. */
function lastNotAbove(page: Page, keyOf: (page: Page, index: number) => Uint8Array, key: Uint8Array): number {
	let low = -1;
	let high = page.count - 1;
	while (low < high) {
		const middle = Math.ceil((low + high) / 2);
		if (compareBytes(keyOf(page, middle), key) <= 0) {
			low = middle;
		} else {
			high = middle - 1;
		}
	}
	return low;
}
