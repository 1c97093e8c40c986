import { Message } from '../../base/formats/protobuf.ts';
import { DamageLog } from './damage.ts';
import { mapKeyOf } from './live-keys.ts';
import type { Reader } from './reader.ts';
import type { WalFile } from './wal/wal-log.ts';
import { recordAt, recordsOf } from './wal/wal-record.ts';

/** A change of one key that the WAL requests. */
export interface LoggedChange {
	readonly key: string;
	/** Index of its entry. */
	readonly index: number;
	readonly isDelete: boolean;
	/** The revision that the write requires, or 0 if the key must not exist; set by API servers. */
	readonly expected?: number;
	/** The required version of the key, with which API servers coordinate compactions. */
	readonly expectedVersion?: number;
	/** `0` without a lease. */
	readonly lease: string;
	/** The file with the value, which is not kept in memory. */
	readonly reader: Reader;
	readonly offset: number;
	/** Index of the operation in its transaction. */
	readonly position: number;
}

/** The end of a lease, which deletes its keys. */
export interface LoggedRevocation {
	readonly index: number;
	readonly revoked: string;
}

export type LoggedWrite = LoggedChange | LoggedRevocation;

/** A transaction may change 10,000 keys. */
const maxFields = Infinity;
/** 5 files of 64 MB have some 300,000 writes. Of more, the newest are kept. */
const maxWrites = 1_000_000;

export interface LoggedWrites {
	readonly writes: readonly LoggedWrite[];
	/** The database has entries that the WAL lacks, as in a copy of a running member. */
	readonly endsEarly: boolean;
}

/**
 * Committed writes in log order, without entries that a new leader replaced. Skips those before a gap or damage. etcd flushes a new
 * commit index only with the next entry, so `consistentIndex`, the last entry that the database has, can be ahead of it.
 */
export function* loggedWrites(files: readonly WalFile[], consistentIndex = 0): Generator<undefined, LoggedWrites> {
	let writes: LoggedWrite[] = [];
	let next = 0;
	let commit = 0;
	for (const { reader } of files.toSorted((a, b) => a.sequence - b.sequence)) {
		for (const { type, data, offset, isIntact } of recordsOf(reader, new DamageLog())) {
			yield;
			const message = isIntact && (type === 'entry' || type === 'state') ? Message.tryDecode(data) : undefined;
			if (type === 'state') {
				commit = Math.max(commit, message?.int(3) ?? 0);
			} else if (message) {
				const index = message.int(3);
				if (index > next || writes.length > maxWrites) {
					writes = index > next ? [] : writes.slice(maxWrites / 2);
				}
				while ((writes.at(-1)?.index ?? 0) >= index) {
					writes.pop();
				}
				writes.push(...readable(() => writesIn(message, { index, reader, offset })));
				next = index + 1;
			}
		}
	}
	// A database that is ahead of the whole WAL can be from a snapshot, which says nothing about these entries.
	const endsEarly = consistentIndex >= next;
	const committed = endsEarly ? commit : Math.max(commit, consistentIndex);
	return { writes: writes.filter(({ index }) => index <= committed), endsEarly };
}

/** Nothing for a request that is not valid, which only a changed file can contain. */
function readable<T>(read: () => readonly T[]): readonly T[] {
	try {
		return read();
	} catch (error) {
		if (error instanceof RangeError) {
			return [];
		}
		throw error;
	}
}

type Place = Pick<LoggedChange, 'index' | 'reader' | 'offset'>;

function writesIn(entry: Message, place: Place): LoggedWrite[] {
	const request = entry.int(1) === 0 ? Message.tryDecode(entry.bytes(4), maxFields) : undefined;
	if (request?.has(9)) {
		return [{ index: place.index, revoked: request.message(9).id(1) }];
	}
	const [compare] = request?.has(6) ? request.message(6).messages(1) : [];
	// The result "equal", and the targets "version" and "mod". Source: etcd, rpc.proto.
	const target = compare?.int(1) === 0 ? compare.int(2) : undefined;
	return operationsOf(request).map(({ isDelete, message }, position) => ({
		...place,
		position,
		key: mapKeyOf(message.bytes(1)),
		isDelete,
		lease: isDelete ? '0' : message.id(3),
		...(compare && target === 0 && { expectedVersion: compare.int(4) }),
		...(compare && target === 2 && { expected: compare.int(6) }),
	}));
}

interface Operation {
	readonly isDelete: boolean;
	readonly message: Message;
}

/** The changes of a request; for a transaction, those of the success branch. */
function operationsOf(request: Message | undefined): Operation[] {
	const operationIn = (message: Message | undefined, put: number, remove: number): Operation[] =>
		message?.has(put)
			? [{ isDelete: false, message: message.message(put) }]
			: message?.has(remove)
				? [{ isDelete: true, message: message.message(remove) }]
				: [];
	return request?.has(6)
		? request
				.message(6)
				.messages(2)
				.flatMap(each => operationIn(each, 2, 3))
		: operationIn(request, 4, 5);
}

/** Reads the value of a change from the file. */
export function loggedValue({ reader, offset, position }: LoggedChange): Uint8Array | undefined {
	const data = recordAt(reader, offset);
	const entry = data && Message.tryDecode(data, maxFields);
	return (
		entry && readable(() => operationsOf(Message.tryDecode(entry.bytes(4), maxFields)))[position]?.message.bytes(2)
	);
}
