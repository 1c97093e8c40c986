import { t } from '../../base/localize.ts';
import { yamlText, type Json, type JsonObject } from '../../base/yaml-text.ts';
import { decodeKubernetes, isKubernetes } from './kubernetes-object.ts';
import { decodeText, valueKindOf } from './value-kind.ts';
import { hiddenWords, isJsonObject, isSecretKey, withoutSecretFields, withoutSecretValues } from './value-secrets.ts';

export interface DecodedValue {
	readonly format: 'yaml' | 'json' | 'text' | 'hex' | 'none';
	readonly what: string;
	readonly text: string;
	/** Sentences about what `text` omits. */
	readonly notes: readonly string[];
	readonly isHidden: boolean;
	/** For a Kubernetes object: as returned by the API server, with secrets hidden. */
	readonly object?: JsonObject;
}

/** Binary values are truncated to this size. */
const maxHexBytes = 64 * 1024;
/** The size of the indentation grows with the square of the depth. */
const maxIndentedDepth = 200;

/**
 * Whether secrets are shown. `inside-values` is for scripts, which may write a value back: it hides Secrets and the
 * values of secret keys, and leaves each other value whole.
 */
export type Reveal = boolean | 'inside-values';

export function decodeValue(key: Uint8Array, value: Uint8Array, shown: Reveal = false): DecodedValue {
	const reveal = shown === true;
	const object = isKubernetes(value) ? kubernetesValue(value, reveal) : undefined;
	if (object) {
		return object;
	}
	const decoded = otherValue(value, reveal);
	if (reveal || decoded.format === 'none' || decoded.isHidden) {
		return decoded;
	}
	if (isSecretKey(key)) {
		return { ...withoutObject(decoded), text: hiddenWords(), isHidden: true };
	}
	// Kubernetes keeps its secrets in Secrets. Other applications put them into any value.
	const isWhole = shown === 'inside-values' || decoded.object !== undefined || decoded.format === 'hex';
	const text = isWhole ? decoded.text : withoutSecretFields(decoded.text);
	return text === decoded.text ? decoded : { ...decoded, text, isHidden: true };
}

function withoutObject({ format, what, notes }: DecodedValue): Omit<DecodedValue, 'text' | 'isHidden'> {
	return { format, what, notes };
}

function kubernetesValue(value: Uint8Array, reveal: boolean): DecodedValue | undefined {
	const decoded = decodeKubernetes(value);
	if (!decoded) {
		return undefined;
	}
	const { apiVersion, kind, isWhole, unknownFields } = decoded;
	const isSecret = kind === 'Secret';
	const object = reveal ? decoded.object : withoutSecretValues(decoded.object);
	const [shown, left] = withoutManagedFields(object);
	return {
		format: 'yaml',
		what: t('Kubernetes object {0} {1}, stored as protobuf', apiVersion, kind),
		text: yamlText(shown),
		notes: [
			...(isWhole ? [] : [t('Unknown resource type: only the metadata could be decoded.')]),
			...(unknownFields > 0
				? [t('{0} {0|field|fields} of another Kubernetes version {0|is|are} not shown.', unknownFields)]
				: []),
			...(left > 0 ? [t('managedFields is not shown ({0} {0|entry|entries}).', left)] : []),
		],
		isHidden: isSecret && !reveal,
		object,
	};
}

/** Omitted like in kubectl, because they are long. */
function withoutManagedFields(object: JsonObject): [shown: JsonObject, left: number] {
	const { metadata } = object;
	if (!isJsonObject(metadata)) {
		return [object, 0];
	}
	const { managedFields, ...rest } = metadata;
	return Array.isArray(managedFields) ? [{ ...object, metadata: rest }, managedFields.length] : [object, 0];
}

function otherValue(value: Uint8Array, reveal: boolean): DecodedValue {
	const about = valueKindOf(value);
	const text = decodeText(value);
	const plain = { text: text ?? '', notes: [], isHidden: false };
	switch (about.kind) {
		case 'empty':
			return { ...plain, format: 'none', what: t('empty') };
		case 'encrypted':
			return {
				...plain,
				format: 'none',
				what: t('encrypted by the API server ({0})', about.provider),
				text: '',
				notes: [
					t('{0} {0|byte|bytes} that can be decrypted only with the key of the encryption provider.', value.length),
				],
			};
		case 'json':
			return jsonValue(text ?? '', reveal);
		case 'text':
			return { ...plain, format: 'text', what: t('text') };
		case 'kubernetes':
			return { ...hexValue(value), what: t('damaged: it starts like a Kubernetes object but cannot be decoded') };
		default:
			return hexValue(value);
	}
}

function jsonValue(text: string, reveal: boolean): DecodedValue {
	// Valid JSON: it was parsed before.
	const parsed = JSON.parse(text) as Json;
	const { apiVersion, kind } = isJsonObject(parsed) ? parsed : {};
	const isOfKubernetes = typeof apiVersion === 'string' && typeof kind === 'string' && isJsonObject(parsed);
	const isHidden = isOfKubernetes && kind === 'Secret' && !reveal;
	const object = isOfKubernetes ? (isHidden ? withoutSecretValues(parsed) : parsed) : undefined;
	// Parsing changes numbers with this many digits.
	const isExact = !/\d{16}/.test(text);
	return {
		format: 'json',
		what: isOfKubernetes
			? t('Kubernetes object {0} {1}, stored as JSON like all custom resources', apiVersion, kind)
			: t('JSON text'),
		text: isHidden && object ? indented(object) : isExact ? indented(parsed, text) : text,
		notes: [],
		isHidden,
		...(object && { object }),
	};
}

/** `text` is the value as it is stored, which is shown if it is nested too deeply to indent. */
function indented(value: Json, text?: string): string {
	return isDeeperThan(maxIndentedDepth, value) ? (text ?? JSON.stringify(value)) : JSON.stringify(value, undefined, 2);
}

function isDeeperThan(depth: number, value: Json | undefined): boolean {
	if (typeof value !== 'object' || value === null) {
		return false;
	}
	return depth === 0 || Object.values(value).some(each => isDeeperThan(depth - 1, each));
}

function hexValue(value: Uint8Array): DecodedValue {
	const shown = value.subarray(0, maxHexBytes);
	const rest = value.length - shown.length;
	return {
		format: 'hex',
		what: t('binary data'),
		text: hexDump(shown),
		notes: rest > 0 ? [t('{0} more {0|byte|bytes} {0|is|are} not shown.', rest)] : [],
		isHidden: false,
	};
}

const bytesInLine = 16;

function hexDump(bytes: Uint8Array): string {
	const lines: string[] = [];
	for (let at = 0; at < bytes.length; at += bytesInLine) {
		const line = [...bytes.subarray(at, at + bytesInLine)];
		const hex = line.map(byte => byte.toString(16).padStart(2, '0')).join(' ');
		const text = line.map(byte => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.')).join('');
		lines.push(`${at.toString(16).padStart(8, '0')}  ${hex.padEnd(bytesInLine * 3)} ${text}`);
	}
	return lines.join('\n');
}
