import type { KubeObject } from '../../model/kubernetes.ts';
import { isSecretName } from '../../base/secrets.ts';
import { isObject } from '../../base/shapes.ts';

/**
 * A Kubernetes object without managed fields and `last-applied-configuration`, which are half of many objects, and without
 * the values of environment variables, which can be secrets. `undefined` if it is not a Kubernetes object.
 */
export function readObject(value: unknown, apiVersion = '', kind = ''): KubeObject | undefined {
	if (!isObject(value) || !isObject(value['metadata'])) {
		return undefined;
	}
	const { name, uid } = value['metadata'];
	const own = { apiVersion: textOr(value['apiVersion'], apiVersion), kind: textOr(value['kind'], kind) };
	if (typeof name !== 'string' || own.apiVersion === '' || own.kind === '') {
		return undefined;
	}
	const metadata: Record<string, unknown> = {
		...dropped(value['metadata'], metadataDropped),
		uid: typeof uid === 'string' ? uid : '',
	};
	const annotations = isObject(metadata['annotations'])
		? dropped(metadata['annotations'], annotationsDropped)
		: undefined;
	const rest = dropped(value, ['metadata', 'apiVersion', 'kind', ...(isSecret(own) ? ['data', 'stringData'] : [])]);
	const whole = { ...own, metadata: { ...metadata, ...(annotations && { annotations }) }, ...fieldsOf(rest, own.kind) };
	// The three required fields were checked, and the rest is JSON.
	return withoutNull(whole) as KubeObject;
}

/** Controllers write these, and there are many of them. */
const derivedKind =
	/^(?:Pod|Event|Lease|ReplicaSet|ControllerRevision|Job|EndpointSlice|NodeMetrics|VolumeAttachment)$/;
/** Their writes follow from those of others, or from their own start. */
const controlPlaneManagers =
	/^(?:kube-apiserver|kube-controller-manager|clusterrole-aggregation-controller|api-priority-and-fairness-.*)$/;

/** `readObject` for the lists of a diagnosis. An object that people write keeps who changed it last, and when. */
export function readListedObject(value: unknown, apiVersion = '', kind = ''): KubeObject | undefined {
	const object = readObject(value, apiVersion, kind);
	const metadata = object && !derivedKind.test(object.kind) && isObject(value) ? value['metadata'] : undefined;
	const entries: unknown = isObject(metadata) ? metadata['managedFields'] : undefined;
	if (!object || !Array.isArray(entries)) {
		return object;
	}
	const [lastChange] = entries
		.filter(isObject)
		.flatMap(({ manager, time, subresource }) =>
			typeof manager === 'string' && typeof time === 'string' && subresource !== 'status' ? [{ manager, time }] : [],
		)
		.filter(({ manager }) => !controlPlaneManagers.test(manager))
		.sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
	return lastChange ? { ...object, metadata: { ...object.metadata, lastChange } } : object;
}

type Fields = Readonly<Record<string, unknown>>;

const metadataDropped = ['managedFields', 'selfLink', 'resourceVersion'];
const annotationsDropped = ['kubectl.kubernetes.io/last-applied-configuration'];

function isSecret({ apiVersion, kind }: { readonly apiVersion: string; readonly kind: string }): boolean {
	return apiVersion === 'v1' && kind === 'Secret';
}

function fieldsOf(fields: Fields, kind: string): Fields {
	if (kind === 'CustomResourceDefinition' && isObject(fields['spec'])) {
		const versions = fields['spec']['versions'];
		const plain = Array.isArray(versions)
			? versions.map(each => (isObject(each) ? dropped(each, ['schema']) : each))
			: [];
		return { ...fields, spec: { ...fields['spec'], versions: plain } };
	}
	// Image names are most of a node's status and are not used.
	return kind === 'Node' && isObject(fields['status'])
		? { ...fields, status: dropped(fields['status'], ['images']) }
		: fields;
}

function dropped(fields: Fields, keys: readonly string[]): Record<string, unknown> {
	const kept: Record<string, unknown> = {};
	for (const key of Object.keys(fields)) {
		if (!keys.includes(key) && key !== '__proto__') {
			kept[key] = fields[key];
		}
	}
	return kept;
}

/** Copies only what changes: a large cluster has millions of values. */
function withoutNull(value: unknown): unknown {
	if (Array.isArray(value)) {
		const items = value.map(withoutNull);
		return items.every((item, index) => item === value[index]) ? value : items.filter(item => item !== undefined);
	}
	if (!isObject(value)) {
		return value ?? undefined;
	}
	let changed: [string, unknown][] | undefined;
	for (const key of Object.keys(value)) {
		const item = value[key];
		const plain = withoutNull(key === 'env' && Array.isArray(item) ? item.map(withoutValue) : item);
		if (plain !== item || plain === undefined) {
			(changed ??= []).push([key, plain]);
		}
	}
	if (!changed) {
		return value;
	}
	const gone = changed.filter(([, plain]) => plain === undefined).map(([key]) => key);
	return dropped({ ...value, ...Object.fromEntries(changed) }, gone);
}

/** Keeps variables that set etcd flags; others can contain passwords. */
function withoutValue(variable: unknown): unknown {
	const name = isObject(variable) ? String(variable['name']) : '';
	if (!isObject(variable) || (name.startsWith('ETCD_') && !isSecretName(name))) {
		return variable;
	}
	return dropped(variable, ['value']);
}

function textOr(value: unknown, otherwise: string): string {
	return typeof value === 'string' && value !== '' ? value : otherwise;
}
