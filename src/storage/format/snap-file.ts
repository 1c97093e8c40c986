import { Message } from '../../base/formats/protobuf.ts';
import { t } from '../../base/localize.ts';
import { crc32c } from './crc32c.ts';
import type { DamageLog } from './damage.ts';
import type { ConfState } from './meta-bucket.ts';
import { decodeConfState } from './wal/raft-entry.ts';
import type { Reader } from './reader.ts';
import { readV2Store, type V2Contents } from './v2-store.ts';

/** A `.snap` file: the position of a snapshot in the raft log, and the v2 store. */
export interface Snap {
	readonly index: number;
	readonly term: number;
	readonly confState?: ConfState;
	/** The v2 store in JSON: members, cluster version, and keys written through the v2 API. */
	readonly storeBytes: number;
	/** Undefined if it is empty or cannot be decoded. */
	readonly store?: V2Contents;
}

/** Limit for damaged files; v2 stores are small. */
const maxBytes = 128 * 1024 * 1024;

/** Undefined, with the reason in `damages`, if the file cannot be read. */
export function readSnap(reader: Reader, damages: DamageLog): Snap | undefined {
	const outer = reader.size <= maxBytes ? Message.tryDecode(reader.read(0, reader.size)) : undefined;
	const data = outer?.bytes(2);
	const inner = data && data.length > 0 ? Message.tryDecode(data) : undefined;
	const metadata = inner && Message.tryDecode(inner.bytes(2));
	if (!outer || !data || !inner || !metadata) {
		damages.add({ offset: 0, message: t('The file cannot be decoded as a raft snapshot.') });
		return undefined;
	}
	if (outer.int(1) >>> 0 !== crc32c(data)) {
		damages.add({ offset: 0, message: t('The checksum of the snapshot is wrong.') });
	}
	const confState = decodeConfState(metadata.bytes(1));
	const store = readV2Store(inner.bytes(1));
	return {
		index: metadata.int(2),
		term: metadata.int(3),
		...(confState && { confState }),
		storeBytes: inner.bytes(1).length,
		...(store && { store }),
	};
}
