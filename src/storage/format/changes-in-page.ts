import { leafKey, leafValue } from './bbolt/bbolt-page.ts';
import type { Database } from './database.ts';
import { decodeKeyValue, type KeyValue } from './key-value.ts';
import { revisionOf, type Revision } from './mvcc-revision.ts';

/**
 * The changes of keys in one page, whether it is in use or free: bbolt does not overwrite a free page until it needs it again.
 * The bytes are views of the page.
 */
export function* changesInPage(
	database: Database,
	id: number,
	options: { readonly withOverwritten?: boolean } = {},
): Generator<readonly [Revision, KeyValue]> {
	const page = database.pages.freeLeaf(id, options);
	for (let index = 0; page && index < page.count; index++) {
		const revision = revisionOf(leafKey(page, index));
		const pair = revision && decodeKeyValue(leafValue(page, index));
		// The page can belong to another bucket.
		if (revision && pair && pair.key.length > 0 && (revision.isTombstone || pair.modRevision === revision.main)) {
			yield [revision, pair];
		}
	}
}
