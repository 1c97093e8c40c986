import { t } from '../../../base/localize.ts';
import { BlockCache } from './block-cache.ts';
import { type Meta } from './bbolt-meta.ts';
import type { DamageLog } from '../damage.ts';
import { u64le, viewOf } from '../integers.ts';
import type { Reader } from '../reader.ts';
import { WatchedReader } from '../watched-reader.ts';

export type PageKind = 'branch' | 'leaf' | 'meta' | 'freelist' | 'unknown';

const kinds: Readonly<Record<number, PageKind>> = { 0x01: 'branch', 0x02: 'leaf', 0x04: 'meta', 0x10: 'freelist' };

/** Page header as stored, not validated. */
export interface PageHeader {
	readonly id: number;
	readonly kind: PageKind;
	readonly count: number;
	/** Number of contiguous pages that follow and belong to this page. */
	readonly overflow: number;
}

/** A page with its overflow pages, or an inline bucket within its parent's page. */
export interface Page extends PageHeader {
	readonly bytes: Uint8Array;
	readonly view: DataView;
	readonly offset: number;
}

export const headerBytes = 16;
/** Size of an element of a branch or leaf page. */
const elementBytes = 16;

/** Limit for damaged files; well above the largest value that etcd accepts. */
const maxPageBytes = 128 * 1024 * 1024;

export interface ReadingOptions {
	/** Reuse buffers: an entry is valid only until the next one is read. */
	readonly reuse?: boolean;
	/** Continue with the new transaction if another one was written during the read. */
	readonly follow?: boolean;
}

/** The pages of a database as of one transaction. */
export class Pages {
	readonly meta: Meta;
	/** Number of pages that are in use and within the file. */
	readonly count: number;
	readonly damages: DamageLog;
	readonly #reader: Reader;
	readonly #watched: WatchedReader | undefined;

	constructor(reader: Reader, meta: Meta, damages: DamageLog, { reuse, follow }: ReadingOptions = {}) {
		this.#watched = follow ? new WatchedReader(reader, meta) : undefined;
		this.#reader = new BlockCache(this.#watched ?? reader, reuse);
		this.meta = meta;
		this.damages = damages;
		this.count = Math.min(meta.highWater, Math.floor(reader.size / meta.pageSize));
	}

	get pageSize(): number {
		return this.meta.pageSize;
	}

	/** Whether the page that was read last may have been overwritten. Set only if `follow` is. */
	get isOverwritten(): boolean {
		return this.#watched?.hasChanged ?? false;
	}

	report(page: number, message: string, offset = page * this.pageSize): void {
		if (!this.isOverwritten) {
			this.damages.add({ page, offset, message });
		}
	}

	/** The header as stored; undefined past the end of the file. */
	rawHeader(id: number): (PageHeader & { readonly claimedId: number }) | undefined {
		if (!(id < this.count)) {
			return undefined;
		}
		const view = viewOf(this.#reader.read(id * this.pageSize, headerBytes));
		return view.byteLength < headerBytes ? undefined : { ...headerOf(view), id, claimedId: u64le(view, 0) };
	}

	/** The header of a page that `from` references; undefined, and reported, if it is not of an `expected` kind. */
	header(id: number, expected: readonly PageKind[], from: number): PageHeader | undefined {
		const header = this.rawHeader(id);
		if (!header) {
			this.report(from, t('The page refers to page {0}, which is beyond the end of the file.', id));
			return undefined;
		}
		const problem = this.#problemOf(header, expected, from);
		if (problem !== undefined) {
			this.report(id, problem);
			return undefined;
		}
		return header;
	}

	/** The page with its overflow pages; undefined, and reported, if its elements are out of bounds. */
	body(header: PageHeader): Page | undefined {
		const bytes = this.#reader.read(header.id * this.pageSize, (header.overflow + 1) * this.pageSize);
		const page = { ...header, bytes, view: viewOf(bytes), offset: header.id * this.pageSize };
		const problem = page.kind === 'freelist' ? undefined : elementsProblem(page);
		if (problem !== undefined) {
			this.report(page.id, problem);
			return undefined;
		}
		return page;
	}

	/** The old content of a free page; undefined if it is not a leaf. Omits partly overwritten elements by default. Reports no damage. */
	freeLeaf(id: number, { withOverwritten = false } = {}): Page | undefined {
		const header = this.rawHeader(id);
		if (header?.claimedId !== id || header.kind !== 'leaf' || header.overflow * this.pageSize > maxPageBytes) {
			return undefined;
		}
		// An overflow page that was used again begins with its own ID.
		let end = id + 1 + (withOverwritten ? header.overflow : 0);
		while (end <= id + header.overflow && (this.rawHeader(end)?.claimedId ?? end) !== end) {
			end++;
		}
		const bytes = this.#reader.read(id * this.pageSize, (end - id) * this.pageSize);
		const page = { ...header, bytes, view: viewOf(bytes), offset: id * this.pageSize };
		let count = 0;
		while (count < header.count && elementAt(count + 1) <= bytes.length && leafValueEnd(page, count) <= bytes.length) {
			count++;
		}
		return { ...page, count };
	}

	#problemOf(header: PageHeader & { claimedId: number }, expected: readonly PageKind[], from: number) {
		if (header.claimedId !== header.id) {
			return t(
				'The page header has page ID {0}, which does not match. Page {1} refers to this page.',
				header.claimedId,
				from,
			);
		}
		if (!expected.includes(header.kind)) {
			return t('The page has type "{0}", but page {1} requires {2}.', header.kind, from, expected.join('/'));
		}
		if (header.id + header.overflow >= this.count) {
			return t('The page claims {0} overflow pages, more than the file has.', header.overflow);
		}
		if (header.overflow * this.pageSize > maxPageBytes) {
			return t('The page claims {0} overflow pages, too many to read.', header.overflow);
		}
		return undefined;
	}
}

function headerOf(view: DataView): Omit<PageHeader, 'id'> {
	return {
		kind: kinds[view.getUint16(8, true)] ?? 'unknown',
		count: view.getUint16(10, true),
		overflow: view.getUint32(12, true),
	};
}

function elementsProblem(page: Page): string | undefined {
	const { count, bytes, kind } = page;
	if (headerBytes + count * elementBytes > bytes.length) {
		return t('The page claims {0} elements, more than it can hold.', count);
	}
	const endOf = kind === 'branch' ? branchKeyEnd : leafValueEnd;
	for (let index = 0; index < count; index++) {
		if (endOf(page, index) > bytes.length) {
			return t('Element {0} extends beyond the end of the page.', index);
		}
	}
	return undefined;
}

/** An inline bucket, which is stored in its parent's leaf; undefined if it is not a valid leaf. */
export function inlinePage(bytes: Uint8Array, id: number, offset: number): Page | undefined {
	if (bytes.length < headerBytes) {
		return undefined;
	}
	const view = viewOf(bytes);
	const page = { ...headerOf(view), id, bytes, view, offset };
	return page.kind === 'leaf' && elementsProblem(page) === undefined ? page : undefined;
}

function elementAt(index: number): number {
	return headerBytes + index * elementBytes;
}

function branchKeyEnd({ view }: Page, index: number): number {
	const at = elementAt(index);
	return at + view.getUint32(at, true) + view.getUint32(at + 4, true);
}

export function branchKey(page: Page, index: number): Uint8Array {
	const at = elementAt(index);
	const start = at + page.view.getUint32(at, true);
	return page.bytes.subarray(start, start + page.view.getUint32(at + 4, true));
}

export function childOf({ view }: Page, index: number): number {
	return u64le(view, elementAt(index) + 8);
}

export function isBucketAt({ view }: Page, index: number): boolean {
	return (view.getUint32(elementAt(index), true) & 1) !== 0;
}

/** Offset of an element's key in the page; its value follows directly. */
export function leafStart({ view }: Page, index: number): number {
	const at = elementAt(index);
	return at + view.getUint32(at + 4, true);
}

export function leafKeyBytes({ view }: Page, index: number): number {
	return view.getUint32(elementAt(index) + 8, true);
}

export function leafValueEnd(page: Page, index: number): number {
	return leafStart(page, index) + leafKeyBytes(page, index) + page.view.getUint32(elementAt(index) + 12, true);
}

export function leafKey(page: Page, index: number): Uint8Array {
	const start = leafStart(page, index);
	return page.bytes.subarray(start, start + leafKeyBytes(page, index));
}

export function leafValue(page: Page, index: number): Uint8Array {
	return page.bytes.subarray(leafStart(page, index) + leafKeyBytes(page, index), leafValueEnd(page, index));
}
