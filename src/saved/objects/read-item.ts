import * as v from 'valibot';
import { once } from '../../base/memoize.ts';
import { isObject } from '../../base/shapes.ts';
import { jsonIn } from '../../base/stored-format.ts';
import { coreEvent } from '../../backup/event-group.ts';
import { groupOf } from '../../model/anchor.ts';
import { fieldOf, itemsOf, jsonEntriesOf, textOf, type Json, type KubeObject } from '../../model/kubernetes.ts';
import { kubeObject } from '../../model/shapes/kube-object-shape.ts';
import type { Origin, SavedObject } from '../saved.ts';
import { findApiVersion, findFactNames, guessKind } from './kinds.ts';
import { dropBlocks, parseFields, type Fields } from './parse-object.ts';
import type { SplitDocument } from './piece.ts';

/** For objects that do not name their kind. */
export interface DefaultType {
	readonly kind?: string | undefined;
	readonly apiVersion?: string | undefined;
}

/** `foreign`: from a cluster, but not in the form of its API. `other`: a manifest, or no object of Kubernetes. */
export type Item = SavedObject | 'damaged' | 'foreign' | 'other';

/** Below this length, a second parse would cost more than the first one saves. */
const bulkyLength = 2000;

export function readItem(text: string, format: SplitDocument['format'], origin: Origin, type: DefaultType): Item {
	const short = format === 'yaml' && text.length > bulkyLength ? withoutBulk(text, type) : text;
	const fields = parseFields(short, format);
	const object = fields && toObject(fields, type);
	if (!object) {
		return fields ? (hasServerFields(fields) ? 'foreign' : 'other') : 'damaged';
	}
	if (hasNumbersAsText(object)) {
		return 'foreign';
	}
	if (!wasInCluster(object)) {
		return 'other';
	}
	if (short === text) {
		return { object, origin, detail: 'whole' };
	}
	const parse = once(() => toObject(parseFields(text, format) ?? {}, type) ?? object);
	return {
		get object() {
			return parse();
		},
		brief: object,
		origin,
		detail: 'whole',
	};
}

/** Most of a bundle is the data of Secrets and ConfigMaps, schemas, and kinds that no check reads. */
function withoutBulk(text: string, type: DefaultType): string {
	const indent = ' '.repeat(Math.max(0, text.search(/\S/)));
	const valueOf = (key: string): string | undefined => new RegExp(`^${indent}${key}: ([\\w./-]+)`, 'm').exec(text)?.[1];
	const [kind, apiVersion] = [valueOf('kind') ?? type.kind, valueOf('apiVersion') ?? type.apiVersion];
	if (kind === 'CustomResourceDefinition') {
		return dropBlocks(text, /^( {1,12})openAPIV3Schema:/gm);
	}
	const isRead = !kind || !apiVersion || kind === 'Event' || findFactNames(groupOf(apiVersion), kind).length > 0;
	return isRead && kind !== 'Secret' && kind !== 'ConfigMap'
		? text
		: dropBlocks(text, new RegExp(`^(${indent})(?!apiVersion:|kind:|metadata:|type:|status:)\\w+:`, 'gm'));
}

function toObject(fields: Fields, type: DefaultType): KubeObject | undefined {
	const { metadata } = fields;
	// Safe because the fields were parsed from YAML or JSON, and have no null.
	const kind = fields['kind'] || (type.kind ?? guessKind(fields as Json));
	if (!isObject(metadata) || typeof kind !== 'string') {
		return undefined;
	}
	const apiVersion = fields['apiVersion'] || (kind === type.kind && type.apiVersion) || findApiVersion(kind);
	const object = { ...fields, apiVersion, kind, metadata: { uid: '', ...metadata } };
	if (!v.is(kubeObject, object)) {
		return undefined;
	}
	return kind === 'Event' && 'regarding' in object ? coreEvent(object) : withAutoscalerConditions(object);
}

/** autoscaling/v1 has the conditions in an annotation. It is what kubectl prints before Kubernetes 1.23. */
function withAutoscalerConditions(object: KubeObject): KubeObject {
	const text = object.metadata.annotations?.['autoscaling.alpha.kubernetes.io/conditions'];
	const conditions = object.apiVersion === 'autoscaling/v1' && text ? jsonIn(text) : undefined;
	return Array.isArray(conditions)
		? { ...object, status: { ...Object.fromEntries(jsonEntriesOf(object, 'status')), conditions } }
		: object;
}

/** A manifest has none of the fields that an API server adds. */
function wasInCluster(object: KubeObject): boolean {
	const { uid, creationTimestamp } = object.metadata;
	const hasState = ['phase', 'conditions.0', 'observedGeneration'].some(
		path => fieldOf(object, 'status', ...path.split('.')) !== undefined,
	);
	return uid !== '' || creationTimestamp !== undefined || hasState;
}

/** Old versions of kubectl dump the metadata among the other fields. */
function hasServerFields({ metadata, resourceVersion, items }: Fields): boolean {
	return Boolean(isObject(metadata) ? metadata['uid'] || metadata['creationTimestamp'] || items : resourceVersion);
}

/** Some converters quote all values. Checks would take each count for 0. */
function hasNumbersAsText(object: KubeObject): boolean {
	const statuses = itemsOf(object, 'status', 'containerStatuses');
	return object.kind === 'Pod' && statuses.some(status => textOf(status, 'restartCount') !== undefined);
}
