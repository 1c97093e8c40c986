import { Message } from '../../../base/formats/protobuf.ts';
import { t } from '../../../base/localize.ts';
import { crc32c } from '../crc32c.ts';
import { DamageLog, type Damage } from '../damage.ts';
import { viewOf } from '../integers.ts';
import { BlockCache } from '../bbolt/block-cache.ts';
import type { Reader } from '../reader.ts';

export type RecordType = 'metadata' | 'entry' | 'state' | 'crc' | 'snapshot' | 'unknown';

const types: Readonly<Record<number, RecordType>> = {
	1: 'metadata',
	2: 'entry',
	3: 'state',
	4: 'crc',
	5: 'snapshot',
};

export interface WalRecord {
	readonly type: RecordType;
	readonly data: Uint8Array;
	readonly crc: number;
	/** Offset of its frame in the file. */
	readonly offset: number;
	/** Whether the checksum is correct; not set for a record that starts a chain of checksums. */
	readonly isIntact: boolean;
}

const lengthBytes = 8;
/** Disks write whole sectors, so a sector of zeros inside a record was never written. */
const sectorBytes = 512;
const maxRecordBytes = 128 * 1024 * 1024;

/**
 * The records of one WAL file in order. Each file starts with the last checksum of the previous file, so it can be read
 * alone. A wrong checksum is reported and the record skipped; an invalid frame is reported and ends the file.
 */
export function* recordsOf(reader: Reader, damages: DamageLog): Generator<WalRecord> {
	const file = new BlockCache(reader);
	let crc: number | undefined;
	let offset = 0;
	for (let frame = frameAt(file, offset, damages); frame; frame = frameAt(file, offset, damages)) {
		const record = recordIn(frame, crc, offset, damages);
		if (record) {
			yield record;
		}
		// Continues with the stored checksum, so that one flipped bit is reported only once.
		crc = record?.crc ?? crc;
		offset = frame.end;
	}
}

/** The data of one record whose offset is known. Its checksum depends on those before and is not verified again. */
export function recordAt(reader: Reader, offset: number): Uint8Array | undefined {
	const frame = frameAt(reader, offset, new DamageLog());
	return frame && Message.tryDecode(frame.bytes)?.bytes(3);
}

interface Frame {
	readonly bytes: Uint8Array;
	readonly end: number;
}

/** Undefined at the end of the written data: preallocated zeros, or the end of the file. */
function frameAt(file: Reader, offset: number, damages: DamageLog): Frame | undefined {
	const head = file.read(offset, lengthBytes);
	if (head.length < lengthBytes) {
		return undefined;
	}
	const view = viewOf(head);
	const top = view.getUint8(7);
	const length = view.getUint32(0, true) + (view.getUint32(4, true) & 0xffffff) * 0x1_0000_0000;
	if (length === 0 && top === 0) {
		return undefined;
	}
	const padding = top >= 0x80 ? top & 7 : 0;
	const start = offset + lengthBytes;
	const end = start + length + padding;
	if (length === 0 || end > file.size || length > maxRecordBytes) {
		damages.add({
			offset,
			message: t('A record claims {0} bytes, more than the file has left. The file is truncated or damaged.', length),
			end: 'cut',
		});
		return undefined;
	}
	return { bytes: file.read(start, length), end };
}

function recordIn(frame: Frame, crc: number | undefined, offset: number, damages: DamageLog): WalRecord | undefined {
	const message = Message.tryDecode(frame.bytes);
	if (!message) {
		damages.add(brokenAt(frame, offset, t('A record cannot be decoded.')));
		return undefined;
	}
	const type = types[message.int(1)] ?? 'unknown';
	const data = message.bytes(3);
	const claimed = message.int(2) >>> 0;
	const isIntact = type === 'crc' ? crc === undefined || crc === claimed : crc32c(data, crc) === claimed;
	if (!isIntact) {
		damages.add(brokenAt(frame, offset, t('The checksum of a record is wrong.')));
	}
	if (type === 'unknown') {
		damages.add({ offset, message: t('A record has the unknown type {0}.', message.int(1)) });
	}
	return { type, data, crc: claimed, offset, isIntact };
}

function brokenAt(frame: Frame, offset: number, message: string): Damage {
	return isTorn(frame, offset)
		? { offset, message: t('A record is incomplete: the machine stopped while it was written.'), end: 'torn' }
		: { offset, message };
}

function isTorn({ bytes }: Frame, offset: number): boolean {
	const start = offset + lengthBytes;
	for (let at = 0; at < bytes.length;) {
		const end = Math.min(bytes.length, at + sectorBytes - ((start + at) % sectorBytes));
		if (bytes.subarray(at, end).every(byte => byte === 0)) {
			return true;
		}
		at = end;
	}
	return false;
}
