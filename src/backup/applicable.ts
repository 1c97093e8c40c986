import {
	fieldOf,
	itemsOf,
	jsonEntriesOf,
	textOf,
	type Json,
	type KubeObject,
	type KubeOwner,
} from '../model/kubernetes.ts';
import { groupKindOf } from './recreated.ts';
import { inServedVersion } from './served-version.ts';
import type { Adjustments } from './restore-shape.ts';

export type { Adjustments } from './restore-shape.ts';

type Fields = Readonly<Record<string, Json | undefined>>;

/** Set by the API server, or valid only for the deleted object. */
const metadataOfDeleted = [
	'uid',
	'resourceVersion',
	'creationTimestamp',
	'deletionTimestamp',
	'deletionGracePeriodSeconds',
	'generation',
	'managedFields',
	'selfLink',
	'ownerReferences',
	'finalizers',
];

/** A claim with these annotations but without a volume has the phase Lost. */
const annotationsOfDeleted = [
	'pv.kubernetes.io/bind-completed',
	'pv.kubernetes.io/bound-by-controller',
	'volume.kubernetes.io/selected-node',
	'kubernetes.io/service-account.uid',
	'deployment.kubernetes.io/revision',
];

/** The API server generates these for each Job. */
const labelsOfJob = [
	'controller-uid',
	'batch.kubernetes.io/controller-uid',
	'job-name',
	'batch.kubernetes.io/job-name',
];

/** These describe the old token of a ServiceAccount. */
const labelsOfToken = ['kubernetes.io/legacy-token-last-used', 'kubernetes.io/legacy-token-invalid-since'];

/**
 * A deleted object as a manifest that an API server accepts. Owners that do not exist are removed, because the garbage
 * collector would delete the object again.
 */
export function applicable(
	stored: KubeObject,
	exists: (owner: KubeOwner) => boolean,
	adjustments: Adjustments = {},
): Fields {
	const object = adjustments.apiVersion === undefined ? inServedVersion(stored) : stored;
	const { apiVersion, kind, metadata: old, status, ...rest } = object;
	const groupKind = groupKindOf(object);
	const isJob = groupKind === 'Job.batch' && fieldOf(object, 'spec', 'manualSelector') !== true;
	const metadata: Record<string, Json | undefined> = without(fieldOf(object, 'metadata'), metadataOfDeleted);
	const owners = (old.ownerReferences ?? []).filter(exists);
	metadata['labels'] = unlessEmpty(without(old.labels, isJob ? labelsOfJob : labelsOfToken));
	metadata['annotations'] = unlessEmpty(without(old.annotations, annotationsOfDeleted));
	metadata['ownerReferences'] = owners.length > 0 ? owners : undefined;
	const manifest: Record<string, Json | undefined> = {
		apiVersion: adjustments.apiVersion ?? apiVersion,
		kind,
		metadata: without(metadata, []),
		...rest,
	};
	manifest['spec'] = specs[groupKind]?.(without(object['spec'], []), object, adjustments) ?? object['spec'];
	manifest['status'] = adjustments.keepsStatus ? status : undefined;
	if (isAccountToken(object)) {
		// The token names the UID of the old account. The token controller fills in what is missing.
		manifest['data'] = unlessEmpty(without(object['data'], ['token', 'ca.crt', 'namespace']));
	}
	return without(manifest, []);
}

export function isAccountToken(object: KubeObject): boolean {
	return groupKindOf(object) === 'Secret' && object['type'] === 'kubernetes.io/service-account-token';
}

/** Removes fields that the cluster assigns to a new object, or rejects in one. */
const specs: Readonly<Record<string, (spec: Fields, object: KubeObject, adjustments: Adjustments) => Fields>> = {
	Namespace: spec => without(spec, ['finalizers']),
	Pod: (spec, pod) =>
		without(spec, ['ephemeralContainers', 'priority', 'overhead', ...(wasSet(pod, 'nodeName') ? [] : ['nodeName'])]),
	Service(spec, service, { newNodePorts, newClusterIps }) {
		const isChosen = spec['clusterIP'] === 'None' || wasSet(service, 'clusterIP') || wasSet(service, 'clusterIPs');
		const kept = without(spec, [
			...(wasSet(service, 'healthCheckNodePort') && !newNodePorts ? [] : ['healthCheckNodePort']),
			...(isChosen && !newClusterIps ? [] : ['clusterIP', 'clusterIPs']),
		]);
		return newNodePorts ? { ...kept, ports: itemsOf(spec, 'ports').map(port => without(port, ['nodePort'])) } : kept;
	},
	PersistentVolumeClaim(spec, { metadata }, { newVolume }) {
		if (newVolume || !spec['volumeName']) {
			return without(spec, ['volumeName']);
		}
		// Without a class, the claim would get the default one and no longer match its volume.
		return { storageClassName: metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? '', ...spec };
	},
	PersistentVolume: ({ claimRef, ...spec }) =>
		claimRef ? { ...spec, claimRef: without(claimRef, ['uid', 'resourceVersion']) } : spec,
	'Job.batch'(stored) {
		// A new Job starts from the beginning, however far the deleted one had come.
		const spec = { ...stored, suspend: true };
		if (stored['manualSelector'] === true) {
			return spec;
		}
		const metadata = fieldOf(stored['template'], 'metadata');
		const labels = without(fieldOf(metadata, 'labels'), labelsOfJob);
		const template = { ...without(stored['template'], []), metadata: { ...without(metadata, []), labels } };
		return { ...without(spec, ['selector']), template };
	},
};

/** Whether a client set this field of the spec. Values that the cluster assigns have no field manager. */
function wasSet(object: KubeObject, name: string): boolean {
	return itemsOf(object, 'metadata', 'managedFields').some(
		entry => fieldOf(entry, 'fieldsV1', 'f:spec', `f:${name}`) !== undefined && !textOf(entry, 'subresource'),
	);
}

/** Removes the given fields, and those that are null or undefined. */
function without(fields: Json | Fields | undefined, names: readonly string[]): Record<string, Json> {
	return Object.fromEntries(jsonEntriesOf(fields).filter(([name, value]) => value !== null && !names.includes(name)));
}

function unlessEmpty(fields: Fields): Fields | undefined {
	return Object.keys(fields).length > 0 ? fields : undefined;
}
