import type { LiveKeys, LiveValue } from '../../../keys/live-keys.ts';
import { mapKeyOf } from '../../../storage/format/live-keys.ts';
import { printable } from '../../../storage/inspect/printable.ts';
import type { KeptKey, KeyStanding } from '../../keys/kept-key.ts';
import { maxListedKeys } from '../../keys/keys-in-words.ts';
import { hashOf, readKeptValues } from './kept-values.ts';

/** A kept key and its present state. */
export interface ComparedKey {
	readonly key: Uint8Array;
	readonly standing: KeyStanding;
	/** Undefined if the key did not exist before the plan. */
	readonly oldValue: Uint8Array | undefined;
	/** The old lease, if it still exists. */
	readonly lease: string | undefined;
	readonly present: LiveValue | undefined;
}

/** Compares the file of a plan with the cluster, in pages that fit into one transaction. */
export async function* compareKept(keys: LiveKeys, path: string, signal: AbortSignal): AsyncGenerator<ComparedKey[]> {
	for await (const page of readKeptValues(path)) {
		const names = page.map(({ key }) => Buffer.from(key, 'base64').toString('latin1'));
		const present = await readPresent(keys, names, signal);
		const leases = [...new Set(page.flatMap(({ lease }) => lease ?? []))];
		const areAlive = await Promise.all(leases.map(lease => keys.hasLease(lease)));
		const alive = leases.filter((_, index) => areAlive[index]);
		yield page.map((kept, index) => compare(kept, present.get(names[index] ?? ''), alive));
	}
}

/** `names` are sorted. */
async function readPresent(
	keys: LiveKeys,
	names: readonly string[],
	signal: AbortSignal,
): Promise<Map<string, LiveValue>> {
	const present = new Map<string, LiveValue>();
	for await (const page of keys.values(names[0] ?? '', `${names.at(-1) ?? ''}\0`, signal)) {
		for (const stored of page.filter(({ key }) => names.includes(mapKeyOf(key)))) {
			present.set(mapKeyOf(stored.key), stored);
		}
	}
	return present;
}

function compare(kept: KeptKey, present: LiveValue | undefined, aliveLeases: readonly string[]): ComparedKey {
	const oldValue = kept.value === undefined ? undefined : Buffer.from(kept.value, 'base64');
	const lease = aliveLeases.find(id => id === kept.lease);
	const presentHash = present && hashOf(present.value);
	let standing: KeyStanding = 'restorable';
	if (presentHash === (oldValue && hashOf(oldValue))) {
		standing = 'restored';
	} else if (!present && lease !== kept.lease) {
		standing = 'expired';
	} else if (presentHash !== kept.writtenHash || (present && present.lease !== kept.lease)) {
		standing = 'changed';
	}
	return { key: Buffer.from(kept.key, 'base64'), standing, oldValue, lease, present };
}

export type KeyTally = Record<KeyStanding, { count: number; readonly names: string[] }>;

export function emptyTally(): KeyTally {
	const none = (): KeyTally[KeyStanding] => ({ count: 0, names: [] });
	return { restorable: none(), restored: none(), changed: none(), expired: none() };
}

export function addToTally(tally: KeyTally, page: readonly ComparedKey[]): void {
	for (const { key, standing } of page) {
		if (++tally[standing].count <= maxListedKeys) {
			tally[standing].names.push(printable(key));
		}
	}
}
