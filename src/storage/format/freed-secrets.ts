import type { Visited } from './bbolt/bbolt-bucket.ts';
import { changesInPage } from './changes-in-page.ts';
import type { Database } from './database.ts';
import type { KeyValue } from './key-value.ts';
import { revisionKey } from './mvcc-revision.ts';
import { decodeText, valueKindOf } from './value-kind.ts';

/** Enough to report. */
const maxKeys = 1000;

/**
 * The keys of Kubernetes Secrets that were deleted or replaced and compacted, and are still readable: bbolt does not overwrite
 * free pages. `used` contains the other pages.
 */
export function* freedSecrets(database: Database, used: Visited): Generator<undefined, readonly string[]> {
	const found = new Set<string>();
	for (let id = 2; id < database.pages.count && found.size < maxKeys; id++) {
		// The rest of a partly overwritten Secret is still readable.
		for (const [revision, pair] of used.has(id) ? [] : changesInPage(database, id, { withOverwritten: true })) {
			const key = secretIn(pair);
			// Pages are copied when they change: most copies are of values that still exist.
			if (key !== undefined && !found.has(key) && !database.value('key', revisionKey(revision))) {
				found.add(key);
			}
		}
		yield;
	}
	return [...found];
}

/** The key of a Secret whose value is not encrypted. */
function secretIn(pair: KeyValue): string | undefined {
	const key = pair.value.length > 0 ? decodeText(pair.key) : undefined;
	return key && /^\/.*\/secrets\//.test(key) && valueKindOf(pair.value).kind !== 'encrypted' ? key : undefined;
}
