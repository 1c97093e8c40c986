import { decodeFields, type Field } from '../../base/formats/protobuf.ts';
import type { Json, JsonObject } from '../../base/yaml-text.ts';
import { kubernetesValues } from './kubernetes-values.ts';
import { messageShape, type MessageField } from './kubernetes-messages.ts';
import { viewOf } from './integers.ts';

/** A built-in Kubernetes object, stored as protobuf. */
export interface KubernetesObject {
	readonly apiVersion: string;
	readonly kind: string;
	/** As returned by the API server. */
	readonly object: JsonObject;
	/** Whether the type is known; otherwise only the metadata could be decoded. */
	readonly isWhole: boolean;
	/** Number of unknown fields, for example from a newer Kubernetes, that `object` omits. */
	readonly unknownFields: number;
}

const magic = [0x6b, 0x38, 0x73, 0x00];
/** No separate limit: the size of the value limits the number of fields. */
const maxFields = Infinity;
/** Some messages contain themselves, such as the templates of a Workload. Quorum default. */
const maxDepth = 64;
/** A byte order mark at the start of a value is part of it. */
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

export function isKubernetes(value: Uint8Array): boolean {
	return magic.every((byte, at) => value[at] === byte);
}

/** Undefined if the bytes are not such an object, or are damaged. Fields with a name of `skipped` are left out, at any depth. */
export function decodeKubernetes(value: Uint8Array, skipped?: ReadonlySet<string>): KubernetesObject | undefined {
	return readValue(value, bytes => objectIn(bytes, skipped));
}

/** One string field, such as `spec.nodeName`, without decoding the others. Undefined if the type has no such field. */
export function decodeTextField(value: Uint8Array, path: readonly string[]): string | undefined {
	return readValue(value, bytes => {
		let { reference: type, raw } = unwrap(bytes);
		for (const name of path) {
			const field = [...(messageShape(type)?.fields.values() ?? [])].find(each => each.name === name);
			if (field?.many !== 'one' || (field.type !== 's' && field.type.length === 1)) {
				return undefined;
			}
			[type, raw] = [field.type, bytesOf(decodeFields(raw, maxFields).get(field.number)?.at(-1))];
		}
		return type === 's' ? decoder.decode(raw) : undefined;
	});
}

/** The stored API version, without decoding the object. */
export function decodeApiVersion(value: Uint8Array): string | undefined {
	return readValue(value, bytes => unwrap(bytes).apiVersion);
}

function readValue<T>(value: Uint8Array, read: (bytes: Uint8Array) => T): T | undefined {
	try {
		return isKubernetes(value) ? read(value.subarray(magic.length)) : undefined;
	} catch (error) {
		if (error instanceof RangeError) {
			return undefined;
		}
		throw error;
	}
}

/** The wrapper message `Unknown` has the type in field 1 and the object in field 2. */
function unwrap(bytes: Uint8Array) {
	const envelope = decodeFields(bytes);
	const type = decodeFields(bytesOf(envelope.get(1)?.at(-1)));
	const [apiVersion, kind] = [1, 2].map(field => decoder.decode(bytesOf(type.get(field)?.at(-1)))) as [string, string];
	return { apiVersion, kind, reference: `${apiVersion}#${kind}`, raw: bytesOf(envelope.get(2)?.at(-1)) };
}

function objectIn(bytes: Uint8Array, skipped: Reading['skipped']): KubernetesObject {
	const { apiVersion, kind, reference, raw } = unwrap(bytes);
	const reading: Reading = { unknownFields: 0, depth: 0, skipped };
	const isWhole = messageShape(reference) !== undefined;
	const content = isWhole ? messageValue(raw, reference, reading) : metadataOf(raw, reading);
	return {
		apiVersion,
		kind,
		object: { apiVersion, kind, ...Object(content) },
		isWhole,
		unknownFields: isWhole ? reading.unknownFields : 0,
	};
}

/** Field 1 of every stored object is its metadata; an unknown type may be an exception. */
function metadataOf(raw: Uint8Array, reading: Reading): Json {
	try {
		const [metadata] = decodeFields(raw, maxFields).get(1) ?? [];
		return { metadata: messageValue(bytesOf(metadata), 'meta#ObjectMeta', reading) };
	} catch (error) {
		if (error instanceof RangeError) {
			return {};
		}
		throw error;
	}
}

interface Reading {
	unknownFields: number;
	depth: number;
	readonly skipped: ReadonlySet<string> | undefined;
}

function messageValue(bytes: Uint8Array, reference: string, reading: Reading): Json {
	const own = kubernetesValues[reference];
	const fields = decodeFields(bytes, maxFields);
	if (own) {
		return own(fields);
	}
	if (++reading.depth > maxDepth) {
		throw new RangeError('The message is nested too deeply.');
	}
	const shape = messageShape(reference);
	const object: Record<string, Json> = {};
	let known = 0;
	for (const field of shape?.fields.values() ?? []) {
		const values = fields.get(field.number);
		known += values ? 1 : 0;
		if (!values || !reading.skipped?.has(field.name)) {
			addField(object, field, values, reading);
		}
	}
	reading.depth--;
	reading.unknownFields += fields.size - known;
	return shape?.isList ? (Object.values(object)[0] ?? []) : object;
}

/** Adds the JSON properties of a field: none, one, or those of an inlined message. */
function addField(
	object: Record<string, Json>,
	field: MessageField,
	values: readonly Field[] | undefined,
	reading: Reading,
): void {
	const { name, many, isAlways } = field;
	const last = values?.at(-1);
	if (values === undefined && (many !== 'one' || field.isOptional)) {
		if (isAlways) {
			object[name] = null;
		}
	} else if (many !== 'one') {
		object[name] =
			many === 'map' ? mapOf(field, values ?? [], reading) : (values ?? []).map(each => valueOf(field, each, reading));
	} else if (field.isInline) {
		Object.assign(object, valueOf(field, last, reading));
	} else {
		const value = valueOf(field, last, reading);
		if (!isHidden(field, value)) {
			object[name] = value;
		}
	}
}

/** Whether a scalar has its zero value and JSON omits it. */
function isHidden(field: MessageField, value: Json): boolean {
	if (field.isAlways || field.isOptional) {
		return false;
	}
	const isMessage = field.type.length > 1;
	return isMessage ? field.isOmittedWhenZero && value === null : value === '' || value === 0 || value === false;
}

function mapOf(field: MessageField, values: readonly Field[], reading: Reading): JsonObject {
	return Object.fromEntries(
		values.map(entry => {
			const pair = decodeFields(bytesOf(entry));
			return [decoder.decode(bytesOf(pair.get(1)?.at(-1))), valueOf(field, pair.get(2)?.at(-1), reading)];
		}),
	);
}

/** The value of a field, or its zero value if it is missing. */
function valueOf({ type }: MessageField, value: Field | undefined, reading: Reading): Json {
	switch (type) {
		case 's':
			return decoder.decode(bytesOf(value));
		case 'y':
			return base64(bytesOf(value));
		case 'b':
			return integer(value) !== 0;
		case 'i':
			return integer(value);
		case 'd':
			return value instanceof Uint8Array && value.length === 8 ? viewOf(value).getFloat64(0, true) : 0;
		default:
			return messageValue(bytesOf(value), type, reading);
	}
}

function bytesOf(field: Field | undefined): Uint8Array {
	if (typeof field === 'bigint' || typeof field === 'number') {
		throw new RangeError('a number where bytes should be');
	}
	return field ?? new Uint8Array();
}

function integer(field: Field | undefined): number | bigint {
	if (field instanceof Uint8Array) {
		throw new RangeError('bytes where a number should be');
	}
	const exact = BigInt.asIntN(64, BigInt(field ?? 0));
	const number = Number(exact);
	return Number.isSafeInteger(number) ? number : exact;
}

function base64(bytes: Uint8Array): string {
	let text = '';
	for (let at = 0; at < bytes.length; at += 3072) {
		text += btoa(String.fromCharCode(...bytes.subarray(at, at + 3072)));
	}
	return text;
}
