import { jsonEntriesOf, fieldOf, textOf, type Json, type KubeObject, type KubeOwner } from '../model/kubernetes.ts';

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

/**
 * A deleted object as a manifest for `kubectl apply`. Owners that do not exist are removed, because the garbage collector
 * would delete the object again.
 */
export function applicable(object: KubeObject, exists: (owner: KubeOwner) => boolean): Json {
	const { apiVersion, kind, metadata, status: _, ...rest } = object;
	const annotations = without(fieldOf(object, 'metadata', 'annotations'), annotationsOfDeleted);
	const owners = (metadata.ownerReferences ?? []).filter(exists);
	const spec = specs[kind]?.(Object.fromEntries(jsonEntriesOf(object, 'spec')));
	return {
		apiVersion,
		kind,
		metadata: {
			...without(fieldOf(object, 'metadata'), [...metadataOfDeleted, 'annotations']),
			...(Object.keys(annotations).length > 0 && { annotations }),
			...(owners.length > 0 && { ownerReferences: owners }),
		},
		...rest,
		...(spec && { spec }),
	};
}

/** Removes fields that the cluster assigns to a new object. */
const specs: Readonly<Record<string, (spec: Fields) => Fields>> = {
	Namespace: spec => without(spec, ['finalizers']),
	Pod: spec => without(spec, ['nodeName']),
	// "None" is a choice of the user.
	Service: spec =>
		spec['clusterIP'] === 'None' ? spec : without(spec, ['clusterIP', 'clusterIPs', 'healthCheckNodePort']),
	PersistentVolumeClaim: spec => without(spec, ['volumeName']),
	PersistentVolume: ({ claimRef, ...spec }) =>
		claimRef ? { ...spec, claimRef: without(claimRef, ['uid', 'resourceVersion']) } : spec,
	Job: spec => {
		if (spec['manualSelector'] === true) {
			return spec;
		}
		const metadata = fieldOf(spec['template'], 'metadata');
		const labels = without(fieldOf(metadata, 'labels'), labelsOfJob);
		const template = { ...without(spec['template'], []), metadata: { ...without(metadata, []), labels } };
		return { ...without(spec, ['selector']), template };
	},
};

/** Removes the given fields and null values. */
function without(fields: Json | Fields | undefined, names: readonly string[]): Fields {
	return Object.fromEntries(jsonEntriesOf(fields).filter(([name, value]) => value !== null && !names.includes(name)));
}

/** The volume that a deleted claim was bound to: the new claim gets another one. */
export function lostVolumeOf(object: KubeObject): string | undefined {
	return object.kind === 'PersistentVolumeClaim' ? textOf(object, 'spec', 'volumeName') || undefined : undefined;
}
