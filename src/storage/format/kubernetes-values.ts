import type { Field } from '../../base/formats/protobuf.ts';
import type { Json } from '../../base/yaml-text.ts';

type Fields = ReadonlyMap<number, readonly Field[]>;

/** Messages with a special JSON representation, by their names in the table. */
export const kubernetesValues: Readonly<Record<string, (fields: Fields) => Json>> = {
	'meta#Time': fields => timeOf(fields, () => ''),
	'meta#MicroTime': fields => timeOf(fields, nanos => `.${digits(Math.floor(nanos / 1000), 6)}`),
	'meta#FieldsV1': fields => rawJson(fields),
	'runtime#RawExtension': fields => rawJson(fields),
	'resource#Quantity': fields => textOf(fields, 1) || '0',
	'intstr#IntOrString': fields => (numberOf(fields, 1) === 0 ? numberOf(fields, 2) : textOf(fields, 3)),
};

const decoder = new TextDecoder();

function textOf(fields: Fields, field: number): string {
	const value = fields.get(field)?.at(-1);
	return value instanceof Uint8Array ? decoder.decode(value) : '';
}

function numberOf(fields: Fields, field: number): number {
	const value = fields.get(field)?.at(-1);
	return typeof value === 'bigint' ? Number(BigInt.asIntN(64, value)) : 0;
}

/** Range of a JavaScript date in seconds from 1970. */
const maxSeconds = 8.64e12;

/** `null` for a zero time, as in Go. */
function timeOf(fields: Fields, fractionOf: (nanos: number) => string): Json {
	const seconds = numberOf(fields, 1);
	if (fields.size === 0 || Math.abs(seconds) > maxSeconds) {
		return null;
	}
	return new Date(seconds * 1000).toISOString().replace('.000Z', `${fractionOf(numberOf(fields, 2))}Z`);
}

function digits(number: number, count: number): string {
	return String(number).padStart(count, '0');
}

/** Embedded JSON; its text if it is not valid. */
function rawJson(fields: Fields): Json {
	const text = textOf(fields, 1);
	if (text === '') {
		return null;
	}
	try {
		// JSON.parse returns only JSON values.
		return JSON.parse(text) as Json;
	} catch (error) {
		if (error instanceof SyntaxError) {
			return text;
		}
		throw error;
	}
}
