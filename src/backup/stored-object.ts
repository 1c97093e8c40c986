import { parseExactJson } from '../base/formats/exact-json.ts';
import { t } from '../base/localize.ts';
import { isObject } from '../base/shapes.ts';
import type { KubeObject } from '../model/kubernetes.ts';
import type { KeyValue } from '../storage/format/key-value.ts';
import { decodeKubernetes, isKubernetes } from '../storage/format/kubernetes-object.ts';
import { decodeText, valueKindOf } from '../storage/format/value-kind.ts';

/** Why a stored value cannot be shown as an object, though it exists. */
export interface Unreadable {
	readonly reason: string;
	/** Set if at least the metadata is readable. */
	readonly metadata?: KubeObject['metadata'];
}

/** A stored value like in a response of the API server, in the stored version. */
export function storedObject(
	{ value, modRevision }: Pick<KeyValue, 'value' | 'modRevision'>,
	skipped?: ReadonlySet<string>,
): KubeObject | Unreadable {
	const decoded = isKubernetes(value) ? decodeKubernetes(value, skipped) : undefined;
	const object: unknown = decoded ? decoded.object : jsonOf(value);
	if (!isObject(object) || !isObject(object['metadata'])) {
		const about = valueKindOf(value);
		return {
			reason:
				about.kind === 'encrypted'
					? about.provider.startsWith('kms')
						? t('encrypted with a KMS plugin, which only the API server can use')
						: t('encrypted by the API server ({0})', about.provider)
					: about.kind === 'empty'
						? t('its content was replaced later, and compacted')
						: t('cannot be decoded'),
		};
	}
	// The metadata was checked, and every stored object has the other fields.
	const whole = {
		...object,
		metadata: { ...object['metadata'], resourceVersion: String(modRevision) },
	} as unknown as KubeObject;
	return decoded?.isWhole === false ? { reason: t('unknown resource type'), metadata: whole.metadata } : whole;
}

export function isUnreadable(object: KubeObject | Unreadable): object is Unreadable {
	return !('kind' in object);
}

function jsonOf(value: Uint8Array): unknown {
	try {
		return parseExactJson(decodeText(value) ?? '');
	} catch (error) {
		if (error instanceof SyntaxError) {
			return undefined;
		}
		throw error;
	}
}

/** Replaces values of Secrets; typed clients require base64. */
const hiddenValue = btoa('hidden');
/** Not a valid name of an annotation, so an API server rejects every object that has it, and shows it as the reason. */
const incompleteMark = 'quorum/values are hidden or missing, do not apply';

/** Metadata for an object whose content is not the real one, so that it cannot replace the real one. */
export function markedIncomplete(metadata: KubeObject['metadata']): KubeObject['metadata'] {
	return { ...metadata, annotations: { ...metadata.annotations, [incompleteMark]: 'true' } };
}

const nameOnlyMark = 'quorum/not-collected';

/** Stands for an object of the core group of which only the name is known. */
export function nameOnly(kind: string, name: string, namespace?: string): KubeObject {
	const annotations = { [nameOnlyMark]: 'true' };
	return {
		apiVersion: 'v1',
		kind,
		metadata: { name, uid: '', annotations, ...(namespace !== undefined && { namespace }) },
	};
}

export function isNameOnly({ metadata }: KubeObject): boolean {
	return metadata.annotations?.[nameOnlyMark] !== undefined;
}

/** The object without the values of a Secret. Its annotations are hidden too: tools keep copies of the values there. */
export function withoutSecretData(object: KubeObject): KubeObject {
	if (object.kind !== 'Secret') {
		return object;
	}
	const replaced = (values: unknown, by: string) =>
		Object.fromEntries(Object.keys(Object(values)).map(key => [key, by]));
	const { stringData: _, ...rest } = object;
	const annotations = replaced(object.metadata.annotations, 'hidden');
	// The spread keeps the three fields that every object has.
	return {
		...rest,
		metadata: markedIncomplete({ ...object.metadata, annotations }),
		data: replaced(object['data'], hiddenValue),
	} as KubeObject;
}
