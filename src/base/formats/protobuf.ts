import { plain } from '../plain.ts';

/**
 * The subset of the protocol buffers wire format that etcd's calls and files need. Unsigned 64-bit IDs become
 * lower-case hexadecimal; revisions, indexes and sizes stay below 2^53 and become numbers. Unknown fields are ignored,
 * so old and new servers stay readable.
 */

export type Field = number | bigint | Uint8Array;

const decoder = new TextDecoder();

/** Limits the memory that a malicious server can use. A transaction in a file can have more operations. */
const maxFieldsOfServers = 2000;
const longestText = 4096;

/** All fields of a message by number, in the order sent. Throws `RangeError` if the message is truncated or too large. */
export function decodeFields(bytes: Uint8Array, maxFields = maxFieldsOfServers): Map<number, Field[]> {
	const fields = new Map<number, Field[]>();
	let at = 0;
	const nextByte = (): number => {
		const byte = bytes[at++];
		if (byte === undefined) {
			throw new RangeError('message cut short');
		}
		return byte;
	};
	const varint = (): bigint => {
		// Most numbers are short, and arithmetic with bigints is slow.
		let low = 0;
		for (let place = 1; place < 2 ** 49; place *= 128) {
			const byte = nextByte();
			low += (byte & 0x7f) * place;
			if (byte < 0x80) {
				return BigInt(low);
			}
		}
		let value = BigInt(low);
		for (let shift = 49n; shift < 70n; shift += 7n) {
			const byte = nextByte();
			value |= BigInt(byte & 0x7f) << shift;
			if (byte < 0x80) {
				return BigInt.asUintN(64, value);
			}
		}
		throw new RangeError('number longer than 64 bits');
	};
	// Most tags and lengths have one byte.
	const small = (): number => ((bytes[at] ?? 0x80) < 0x80 ? nextByte() : Number(varint()));
	const take = (length: number): Uint8Array => {
		if (at + length > bytes.length) {
			throw new RangeError('message cut short');
		}
		at += length;
		return bytes.subarray(at - length, at);
	};
	for (let count = 1; at < bytes.length; count++) {
		if (count > maxFields) {
			throw new RangeError(`more than ${maxFields} fields`);
		}
		const tag = small();
		const value = (tag & 7) === 2 ? take(small()) : takeNumber(tag & 7, varint, take);
		const values = fields.get(tag >>> 3);
		if (values) {
			values.push(value);
		} else {
			fields.set(tag >>> 3, [value]);
		}
	}
	return fields;
}

function takeNumber(wireType: number, varint: () => bigint, take: (length: number) => Uint8Array): Field {
	switch (wireType) {
		case 0:
			return varint();
		case 1:
			return take(8);
		case 5:
			return take(4);
		default:
			throw new RangeError(`unknown wire type ${wireType}`);
	}
}

/** Reads the fields of one message by number and type. A missing field has its proto3 default. */
export class Message {
	readonly #fields: Map<number, Field[]>;
	readonly #maxFields: number | undefined;

	constructor(bytes: Uint8Array, maxFields?: number) {
		this.#maxFields = maxFields;
		this.#fields = decodeFields(bytes, maxFields);
	}

	/** Undefined if the bytes are not a message. */
	static tryDecode(bytes: Uint8Array, maxFields?: number): Message | undefined {
		try {
			return new Message(bytes, maxFields);
		} catch (error) {
			if (error instanceof RangeError) {
				return undefined;
			}
			throw error;
		}
	}

	#last(field: number): Field | undefined {
		return this.#fields.get(field)?.at(-1);
	}

	has(field: number): boolean {
		return this.#fields.has(field);
	}

	id(field: number): string {
		const value = this.#last(field);
		return typeof value === 'bigint' ? value.toString(16) : '0';
	}

	/** Values of a repeated field, packed or not. */
	ids(field: number): string[] {
		return (this.#fields.get(field) ?? []).flatMap(value =>
			typeof value === 'bigint' ? value.toString(16) : value instanceof Uint8Array ? packedIds(value) : [],
		);
	}

	int(field: number): number {
		const value = this.#last(field);
		return typeof value === 'bigint' ? Number(BigInt.asIntN(64, value)) : 0;
	}

	bool(field: number): boolean {
		return this.int(field) !== 0;
	}

	text(field: number): string {
		return this.texts(field).at(-1) ?? '';
	}

	texts(field: number): string[] {
		return this.allBytes(field).map(bytes => plain(decoder.decode(bytes.subarray(0, longestText)), longestText));
	}

	message(field: number): Message {
		return this.messages(field).at(-1) ?? new Message(new Uint8Array());
	}

	messages(field: number): Message[] {
		return this.allBytes(field).map(bytes => new Message(bytes, this.#maxFields));
	}

	bytes(field: number): Uint8Array {
		return this.allBytes(field).at(-1) ?? new Uint8Array();
	}

	allBytes(field: number): Uint8Array[] {
		return (this.#fields.get(field) ?? []).filter(value => value instanceof Uint8Array);
	}
}

function packedIds(bytes: Uint8Array): string[] {
	const ids: string[] = [];
	let value = 0n;
	let shift = 0n;
	for (const byte of bytes) {
		value |= BigInt(byte & 0x7f) << shift;
		shift += 7n;
		if (byte < 0x80) {
			ids.push(BigInt.asUintN(64, value).toString(16));
			value = 0n;
			shift = 0n;
		} else if (shift >= 70n) {
			return ids;
		}
	}
	return ids;
}

type Encodable = number | bigint | boolean | string | Uint8Array | readonly (string | Uint8Array)[];

/** Encodes a flat message; a list becomes a repeated field. Omits zero and false, as in proto3. */
export function encodeFields(fields: Readonly<Record<number, Encodable>>): Uint8Array {
	const parts = Object.entries(fields).flatMap(([field, value]): ArrayLike<number>[] => {
		if (typeof value === 'string') {
			return textField(Number(field), value);
		}
		if (value instanceof Uint8Array) {
			return bytesField(Number(field), value);
		}
		if (typeof value === 'object') {
			return value.flatMap(each =>
				typeof each === 'string' ? textField(Number(field), each) : bytesField(Number(field), each),
			);
		}
		const number = BigInt(value);
		return number === 0n ? [] : [varintOf(BigInt(field) << 3n), varintOf(number)];
	});
	const message = new Uint8Array(parts.reduce((sum, { length }) => sum + length, 0));
	let at = 0;
	for (const part of parts) {
		message.set(part, at);
		at += part.length;
	}
	return message;
}

function textField(field: number, value: string): ArrayLike<number>[] {
	return bytesField(field, new TextEncoder().encode(value));
}

function bytesField(field: number, bytes: Uint8Array): ArrayLike<number>[] {
	return [varintOf((BigInt(field) << 3n) | 2n), varintOf(BigInt(bytes.length)), bytes];
}

function varintOf(value: bigint): number[] {
	const bytes: number[] = [];
	let rest = BigInt.asUintN(64, value);
	while (rest >= 0x80n) {
		bytes.push(Number(rest & 0x7fn) | 0x80);
		rest >>= 7n;
	}
	return [...bytes, Number(rest)];
}
