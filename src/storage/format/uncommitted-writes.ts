import { Message } from '../../base/formats/protobuf.ts';
import { DamageLog } from './damage.ts';
import { mapKeyOf } from './live-keys.ts';
import { decodeRaftRequest, type RaftRequest } from './wal/raft-request.ts';
import type { WalFile } from './wal/wal-log.ts';
import { recordsOf } from './wal/wal-record.ts';

/** Requests of `InternalRaftRequest` that change keys. Source: etcd, raft_internal.proto. */
const kinds = { 4: 'put', 5: 'delete', 6: 'txn', 8: 'lease' } as const;

export interface LoggedWrite {
	readonly kind: (typeof kinds)[keyof typeof kinds];
	readonly request: Uint8Array;
	/** Set for a put, and for the deletion of one key. */
	readonly key?: Uint8Array;
	/** The keys that it can change. */
	readonly ranges: readonly KeyRange[];
}

/** One key, unless it has an end. */
export interface KeyRange {
	readonly key: Uint8Array;
	readonly end?: Uint8Array;
}

/** Limit for damaged logs; real clusters have far fewer uncommitted entries. */
const maxEntries = 10_000;

/** The last write to each key after an index, in log order, without entries that a new leader replaced. */
export function writesBehind(files: readonly WalFile[], index: number): LoggedWrite[] {
	const entries = new Map<number, Uint8Array>();
	for (const { reader } of files.toSorted((a, b) => a.sequence - b.sequence)) {
		for (const { type, data, isIntact } of recordsOf(reader, new DamageLog())) {
			const entry = type === 'entry' && isIntact ? Message.tryDecode(data) : undefined;
			if (!entry) {
				continue;
			}
			const at = entry.int(3);
			for (let next = at; entries.delete(next); next++) {
				continue;
			}
			if (at > index && entry.int(1) === 0 && entries.size < maxEntries) {
				entries.set(at, Uint8Array.from(entry.bytes(4)));
			}
		}
	}
	const writes = [...entries].sort(([a], [b]) => a - b).flatMap(([, data]) => writeIn(data));
	const last = new Map(writes.map((write, position) => [write.key ? mapKeyOf(write.key) : position, write]));
	return writes.filter((write, position) => last.get(write.key ? mapKeyOf(write.key) : position) === write);
}

function writeIn(data: Uint8Array): LoggedWrite[] {
	const message = Message.tryDecode(data, Infinity);
	const [field, kind] = Object.entries(kinds).find(([number]) => message?.has(Number(number))) ?? [];
	if (!message || kind === undefined) {
		return [];
	}
	const request = message.bytes(Number(field));
	const content = message.message(Number(field));
	const isOneKey = kind === 'put' || (kind === 'delete' && !content.has(2));
	const decoded = decodeRaftRequest(data);
	return [{ kind, request, ...(isOneKey && { key: content.bytes(1) }), ranges: decoded ? rangesOf(decoded) : [] }];
}

function rangesOf({ kind, keys, fields }: RaftRequest): KeyRange[] {
	const { success, failure, rangeEnd } = fields;
	if (kind === 'txn') {
		return [success, failure].flatMap(branch => (Array.isArray(branch) ? branch.flatMap(rangesOf) : []));
	}
	return kind === 'range' ? [] : keys.map(key => ({ key, ...(rangeEnd instanceof Uint8Array && { end: rangeEnd }) }));
}
