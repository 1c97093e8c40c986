import { t } from '../../base/localize.ts';
import { isSecretName, isSecretPath, withoutSecretsInValue } from '../../base/secrets.ts';
import type { Json, JsonObject } from '../../base/yaml-text.ts';
import { decodeText } from './value-kind.ts';

/** Whether the whole value is secret, judged by its key: Secrets, tokens, and the bootstrap data of K3s. */
export function isSecretKey(key: Uint8Array): boolean {
	const text = decodeText(key) ?? '';
	return /^\/bootstrap\//i.test(text) || isSecretPath(text);
}

/** A text of an application without the secrets that have a known name or format. Valid JSON stays valid. */
export function withoutSecretFields(text: string): string {
	let hasSecret = false;
	const hide = function (this: Record<string, unknown>, field: string, value: unknown): unknown {
		const name = field === 'value' && typeof this['name'] === 'string' ? this['name'] : field;
		const isSecret = isSecretName(name) && typeof value !== 'boolean' && value !== null && value !== '';
		const shown = isSecret ? hiddenWords() : typeof value === 'string' ? withoutSecretsInValue(value) : value;
		hasSecret ||= shown !== value;
		return shown;
	};
	try {
		const json = JSON.stringify(JSON.parse(text), hide, 2);
		return hasSecret ? json : text;
	} catch {
		// Not JSON, or nested too deeply.
		return withoutSecretsInValue(text);
	}
}

/** The object with the values of a Secret hidden; other objects are returned unchanged. */
export function withoutSecretValues(object: JsonObject): JsonObject {
	if (object['kind'] !== 'Secret') {
		return object;
	}
	const { metadata, data, stringData } = object;
	return {
		...object,
		...(isJsonObject(metadata) && { metadata: withoutCopies(metadata) }),
		...(isJsonObject(data) && { data: hidden(data) }),
		...(isJsonObject(stringData) && { stringData: hidden(stringData) }),
	};
}

/** Tools such as kubectl and kapp keep a copy of the whole object in an annotation. */
function withoutCopies(metadata: JsonObject): JsonObject {
	const { annotations } = metadata;
	return isJsonObject(annotations) ? { ...metadata, annotations: hidden(annotations) } : metadata;
}

function hidden(values: JsonObject): JsonObject {
	return Object.fromEntries(Object.keys(values).map(name => [name, hiddenWords()]));
}

export function hiddenWords(): string {
	return t('(hidden secret value)');
}

/** What Quorum shows in place of a secret, in every language: a value can come from another user. YAML folds lines. */
const placeholder =
	/\((?:hidden(?:\s+secret\s+value)?|removed(?:\s+\d+)?)\)|（已隐藏：Secret）|__removed__|quorum\/values\s+are\s+hidden/;

/** The first placeholder in a value, also if a JSON encoder has escaped its characters. */
export function findPlaceholder(value: string): string | undefined {
	const unescaped = value.replace(/\\{1,8}u([\da-f]{4})/gi, (_, code: string) =>
		String.fromCharCode(parseInt(code, 16)),
	);
	return placeholder.exec(unescaped)?.[0];
}

export function isJsonObject(value: Json | undefined): value is JsonObject {
	return typeof value === 'object' && value !== null && !Array.isArray(value);
}
