import { entryAt, leavesOf, rootBucket, Visited, type Bucket } from './bbolt-bucket.ts';
import { readFreelist } from './bbolt-freelist.ts';
import { isBucketAt, type PageHeader, type PageKind, type Pages } from './bbolt-page.ts';

const kinds: readonly PageKind[] = ['branch', 'leaf', 'meta', 'freelist', 'unknown'];

export interface PageRow {
	readonly id: number;
	readonly kind: PageKind | 'free';
	readonly count: number;
	readonly overflow: number;
}

/** The headers of all referenced pages, as they were when each page was read. */
export class PageMap {
	readonly count: number;
	/** Type, element count, and overflow packed into one number, because a database can have millions of pages. */
	readonly #headers = new Map<number, number>();

	constructor(count: number) {
		this.count = count;
	}

	add({ id, kind, count, overflow }: PageHeader): void {
		this.#headers.set(id, (overflow * 0x1_0000 + count) * kinds.length + kinds.indexOf(kind));
	}

	/** Every page in file order. A page that is not referenced is free, whatever its header says. */
	*rows(): Generator<PageRow> {
		for (let id = 0; id < this.count; id++) {
			const row = this.#row(id);
			yield row;
			id += row.overflow;
		}
	}

	#row(id: number): PageRow {
		const header = this.#headers.get(id);
		if (header === undefined) {
			return { id, kind: 'free', count: 0, overflow: 0 };
		}
		const numbers = Math.floor(header / kinds.length);
		return {
			id,
			kind: kinds[header % kinds.length] ?? 'unknown',
			count: numbers % 0x1_0000,
			overflow: Math.floor(numbers / 0x1_0000),
		};
	}
}

/** Traverses every bucket. Returns the map at the end, so that the caller can retry if etcd wrote during the read. */
export function* pageMap(pages: Pages): Generator<undefined, PageMap> {
	const map = new PageMap(pages.count);
	const visited = new Visited();
	const onPage = (page: PageHeader) => map.add(page);
	for (const id of [0, 1]) {
		visited.add({ id, overflow: 0 });
		map.add({ id, kind: pages.rawHeader(id)?.kind ?? 'unknown', count: 0, overflow: 0 });
	}
	const freelist = readFreelist(pages);
	if (freelist && visited.add(freelist.page)) {
		map.add(freelist.page);
	}
	const buckets: Bucket[] = [rootBucket(pages)];
	for (let bucket = buckets.pop(); bucket; bucket = buckets.pop()) {
		for (const page of leavesOf(pages, bucket, { visited, ...(!bucket.inline && { onPage }) })) {
			for (let index = 0; index < page.count; index++) {
				const nested = isBucketAt(page, index) ? entryAt(pages, page, index).bucket : undefined;
				buckets.push(...(nested ? [nested] : []));
			}
			yield;
		}
	}
	return map;
}
