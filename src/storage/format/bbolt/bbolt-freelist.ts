import { t } from '../../../base/localize.ts';
import { headerBytes, type Page, type Pages } from './bbolt-page.ts';
import { u64le } from '../integers.ts';

/** If the count is 0xffff, the first element contains the real count. */
const countInFirst = 0xffff;

export interface Freelist {
	readonly page: Page;
	/** Free pages in stored order. */
	readonly ids: readonly number[];
}

/** The free pages; undefined if the database has no freelist or it is damaged. */
export function readFreelist(pages: Pages): Freelist | undefined {
	const { freelist, page: from } = pages.meta;
	const header = freelist === undefined ? undefined : pages.header(freelist, ['freelist'], from);
	const page = header && pages.body(header);
	if (!page) {
		return undefined;
	}
	const isLong = page.count === countInFirst && page.bytes.length >= headerBytes + 8;
	const first = headerBytes + (isLong ? 8 : 0);
	const claimed = isLong ? u64le(page.view, headerBytes) : page.count;
	const held = Math.floor((page.bytes.length - first) / 8);
	if (claimed > held) {
		pages.report(page.id, t('The freelist claims {0} pages, but only {1} fit in it.', claimed, held));
	}
	const ids = Array.from({ length: Math.min(claimed, held) }, (_, index) => u64le(page.view, first + index * 8));
	return { page, ids };
}
