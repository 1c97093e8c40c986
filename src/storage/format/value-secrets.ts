import { t } from '../../base/localize.ts';
import type { Json, JsonObject } from '../../base/yaml-text.ts';
import { decodeText } from './value-kind.ts';

/** Contains a copy of the whole object, written by `kubectl apply`. */
const copyAnnotation = 'kubectl.kubernetes.io/last-applied-configuration';

/** Whether the whole value is secret, judged by its key: Secrets, tokens, and the bootstrap data of K3s. */
export function isSecretKey(key: Uint8Array): boolean {
	const text = (decodeText(key) ?? '').toLowerCase();
	return /\/secrets\/|^\/bootstrap\/|password|passwd|token|credential|private[-_.]?key/.test(text);
}

/** The object with the values of a Secret hidden; other objects are returned unchanged. */
export function withoutSecretValues(object: JsonObject): JsonObject {
	if (object['kind'] !== 'Secret') {
		return object;
	}
	const { metadata, data, stringData } = object;
	return {
		...object,
		...(isJsonObject(metadata) && { metadata: withoutCopy(metadata) }),
		...(isJsonObject(data) && { data: hidden(data) }),
		...(isJsonObject(stringData) && { stringData: hidden(stringData) }),
	};
}

function withoutCopy(metadata: JsonObject): JsonObject {
	const { annotations } = metadata;
	return isJsonObject(annotations) && Object.hasOwn(annotations, copyAnnotation)
		? { ...metadata, annotations: { ...annotations, [copyAnnotation]: hiddenWords() } }
		: metadata;
}

function hidden(values: JsonObject): JsonObject {
	return Object.fromEntries(Object.keys(values).map(name => [name, hiddenWords()]));
}

export function hiddenWords(): string {
	return t('(hidden secret value)');
}

export function isJsonObject(value: Json | undefined): value is JsonObject {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}
