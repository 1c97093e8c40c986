import {
	entriesIn,
	walkBucket,
	findValue,
	leavesOf,
	rootBucket,
	Visited,
	type Bucket,
	type Entry,
	type WalkOptions,
} from './bbolt/bbolt-bucket.ts';
import { readMetas, type Meta } from './bbolt/bbolt-meta.ts';
import { isBucketAt, leafKey, Pages, type Page, type ReadingOptions } from './bbolt/bbolt-page.ts';
import { DamageLog } from './damage.ts';
import type { Reader } from './reader.ts';

const decoder = new TextDecoder();

/** Number of consecutive attempts to switch to a newer transaction. */
const maxRenewals = 100;

type LeafOptions = Omit<WalkOptions, 'visited'>;
type NamedBucket = Bucket & { readonly text: string };

/**
 * A bbolt file as of one transaction, read without a lock. Damaged parts are logged and skipped. With `follow`, the bucket
 * `key` is consistent although etcd writes to the file, until a compaction.
 */
export class Database {
	readonly damages: DamageLog;
	#pages: Pages;
	readonly #reader: Reader;
	readonly #options: ReadingOptions;
	/** The compaction revision at the start; undefined without `follow`. */
	readonly #compaction: string | undefined;
	/** Of the current transaction. */
	#buckets: readonly NamedBucket[] | undefined;
	#renewals = 0;
	#isTorn = false;

	constructor(reader: Reader, meta: Meta, damages: DamageLog, options: ReadingOptions) {
		this.#reader = reader;
		this.#options = options;
		this.damages = damages;
		this.#pages = new Pages(reader, meta, damages, options);
		this.#compaction = options.follow ? this.#compactionMarks() : undefined;
	}

	get pages(): Pages {
		return this.#pages;
	}

	/** Size in use, as printed by `etcdutl snapshot status`. */
	get sizeBytes(): number {
		return this.pages.meta.highWater * this.pages.pageSize;
	}

	/** Whether etcd overwrote pages during the read. With `follow`, only a compaction matters. */
	isMixed(): boolean {
		if (this.#compaction === undefined) {
			return this.#hasChanged();
		}
		const isUndisturbed = this.#renewals === 0 && !this.#hasChanged();
		return !isUndisturbed && (this.#isTorn || this.#isCompacted());
	}

	#hasChanged(): boolean {
		return readMetas(this.#reader, new DamageLog())[0]?.txid !== this.pages.meta.txid;
	}

	#isCompacted(): boolean {
		this.#renew();
		const [scheduled, finished] = this.#compactionMarks().split(' ');
		return scheduled !== finished || this.#compactionMarks() !== this.#compaction;
	}

	#compactionMarks(): string {
		const marks = Array.from(this.entries('meta'), ({ key, value }) => [decoder.decode(key), value.join()] as const);
		const fields = new Map(marks);
		return ['scheduledCompactRev', 'finishedCompactRev'].map(name => fields.get(name) ?? '').join(' ');
	}

	/** The top-level buckets in name order. */
	buckets(): readonly NamedBucket[] {
		this.#buckets ??= this.#retried(pages =>
			Array.from(walkBucket(pages, rootBucket(pages), { visited: new Visited() }), ({ bucket }) => bucket)
				.filter(bucket => bucket !== undefined)
				.map(bucket => ({ ...bucket, text: decoder.decode(bucket.name) })),
		);
		return this.#buckets;
	}

	bucket(name: string): Bucket | undefined {
		return this.buckets().find(({ text }) => text === name);
	}

	/** The value of a key, or undefined. Reads one page per tree level. */
	value(name: string, key: Uint8Array): Uint8Array | undefined {
		return this.#retried(pages => {
			const bucket = this.bucket(name);
			return bucket && findValue(pages, bucket, key);
		});
	}

	/** The keys and values of a bucket; empty if it does not exist. */
	*entries(name: string, options: LeafOptions = {}): Generator<Entry> {
		for (const [page, bounds] of this.#walk(name, options)) {
			yield* entriesIn(this.pages, page, bounds);
		}
	}

	/** The leaf pages of a bucket, for fast scans. */
	*leaves(name: string): Generator<Page> {
		for (const [page] of this.#walk(name, {})) {
			yield page;
		}
	}

	/** Leaf pages with the key range to read from each. Continues after the last leaf if another transaction was written. */
	*#walk(name: string, options: LeafOptions): Generator<readonly [page: Page, bounds: LeafOptions]> {
		let bounds = options;
		for (let attempts = 0; ; attempts++) {
			const bucket = this.bucket(name);
			for (const page of bucket ? leavesOf(this.pages, bucket, { ...bounds, visited: new Visited() }) : []) {
				if (this.pages.isOverwritten) {
					break;
				}
				yield [page, bounds];
				attempts = 0;
				bounds = behind(page, options) ?? bounds;
			}
			if (!this.pages.isOverwritten) {
				return;
			}
			this.#isTorn ||= name !== 'key' && bounds !== options;
			this.#renew(attempts);
		}
	}

	/** Returns the result of `read`, and repeats it if its pages were overwritten. */
	#retried<T>(read: (pages: Pages) => T): T {
		for (let attempts = 0; ; attempts++) {
			const { pages } = this;
			const result = read(pages);
			if (pages === this.pages && !pages.isOverwritten) {
				return result;
			}
			this.#renew(attempts);
		}
	}

	/** Switches to the newest transaction. After too many attempts it keeps the current one, and the result may be mixed. */
	#renew(attempts = 0): void {
		const [meta = this.pages.meta] = readMetas(this.#reader, new DamageLog());
		const follow = attempts < maxRenewals;
		this.#isTorn ||= !follow;
		this.#renewals++;
		this.#buckets = undefined;
		this.#pages = new Pages(this.#reader, meta, this.damages, { ...this.#options, follow });
	}
}

/** The key range after a leaf; undefined if the leaf is empty. */
function behind(page: Page, options: LeafOptions): LeafOptions | undefined {
	if (page.count === 0) {
		return undefined;
	}
	const key = new Uint8Array(leafKey(page, options.reverse ? 0 : page.count - 1));
	return { ...options, ...(options.reverse ? { below: key } : { above: key }) };
}

/** Undefined, with the reason in `damages`, if neither meta page is valid. */
export function openDatabase(
	reader: Reader,
	damages = new DamageLog(),
	options: ReadingOptions = {},
): Database | undefined {
	const [meta] = readMetas(reader, damages);
	return meta && new Database(reader, meta, damages, options);
}

/** Number of entries in a page that are not buckets. */
export function keysIn(page: Page): number {
	let keys = 0;
	for (let index = 0; index < page.count; index++) {
		keys += isBucketAt(page, index) ? 0 : 1;
	}
	return keys;
}
