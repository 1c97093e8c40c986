import { MiB } from '../base/bytes.ts';
import { bytesOf } from '../storage/format/live-keys.ts';
import type { LiveKeyPage, LiveKeys } from './live-keys.ts';

/** etcd reports no size without the value. Reading the values of one page stops after this much. Quorum default. */
const maxBytes = 2 * MiB;
/** A value has at most 1.5 MiB by default. */
const atOnce = 5;
const maxKnown = 10_000;

type Known = Map<string, { readonly revision: number; readonly bytes: number }>;

/** The sidebar draws a page again after each change of its cluster. */
const knownSizes = new WeakMap<object, Known>();

/** The sizes in bytes of the values of a page, not of its folders. Keys after large values can be missing. */
export async function readSizes(
	keys: Pick<LiveKeys, 'value'>,
	{ revisions }: Pick<LiveKeyPage, 'revisions'>,
): Promise<Map<string, number>> {
	const known: Known = knownSizes.get(keys) ?? new Map();
	knownSizes.set(keys, known);
	if (known.size > maxKnown) {
		known.clear();
	}
	const readSize = async (name: string): Promise<number | undefined> => {
		if (known.get(name)?.revision !== revisions.get(name)) {
			const stored = await keys.value(bytesOf(name));
			known.delete(name);
			if (stored) {
				known.set(name, { revision: stored.revision, bytes: stored.value.length });
			}
		}
		return known.get(name)?.bytes;
	};
	const sizes = new Map<string, number>();
	const names = [...revisions.keys()];
	for (let at = 0, total = 0; at < names.length && total < maxBytes; at += atOnce) {
		const batch = names.slice(at, at + atOnce);
		for (const [name, bytes] of await Promise.all(batch.map(async each => [each, await readSize(each)] as const))) {
			if (bytes !== undefined) {
				sizes.set(name, bytes);
				total += bytes;
			}
		}
	}
	return sizes;
}
