import { builtInAt, groupVersionOf } from '../../backup/resources.ts';
import { once } from '../../base/memoize.ts';
import { groupOf } from '../../model/anchor.ts';
import { kubernetesResources, resourceNames, type ResourceName } from '../../model/kubernetes-resources.ts';
import { fieldOf, type Json, type KubeObject } from '../../model/kubernetes.ts';

const factsByResource = once(() =>
	Map.groupBy(resourceNames, name => `${kubernetesResources[name].group}/${kubernetesResources[name].plural}`),
);

/** The listings that objects of a kind belong to. Checks read no others. */
export function findFactNames(group: string, kind: string): readonly ResourceName[] {
	return factsByResource().get(`${group}/${guessPlural(kind === 'NodeMetrics' ? 'Node' : kind)}`) ?? [];
}

/** Whether checks read objects of this kind, or facts that are derived from them. */
export function isChecked({ apiVersion, kind }: Pick<KubeObject, 'apiVersion' | 'kind'>): boolean {
	return findFactNames(groupOf(apiVersion), kind).length > 0 || /^(?:Endpoints|LimitRange|Event)$/.test(kind);
}

/** The name of the resource of most kinds. */
export function guessPlural(kind: string): string {
	const name = kind.toLowerCase();
	return name.endsWith('s') ? `${name}es` : /[^aeiou]y$/.test(name) ? `${name.slice(0, -1)}ies` : `${name}s`;
}

const builtIn = once(() => new Map(builtInAt('').map(resource => [resource.kind, resource])));

export function findApiVersion(kind: string): string | undefined {
	const resource = builtIn().get(kind);
	return resource && groupVersionOf(resource);
}

/** Undefined for a kind that is not known. */
export function isNamespaced(group: string, kind: string): boolean | undefined {
	const [name] = findFactNames(group, kind);
	const resource = name === undefined ? builtIn().get(kind) : kubernetesResources[name];
	return resource?.group === group ? resource.namespaced : undefined;
}

/** A field that only one kind has, or only this one of those that follow. */
const marks: readonly (readonly [kind: string, ...path: string[]])[] = [
	['Pod', 'spec', 'containers'],
	['Node', 'status', 'nodeInfo'],
	['Event', 'involvedObject'],
	['Event', 'regarding'],
	['Service', 'spec', 'sessionAffinity'],
	['Deployment', 'spec', 'strategy', 'type'],
	['DaemonSet', 'status', 'desiredNumberScheduled'],
	['StatefulSet', 'spec', 'podManagementPolicy'],
	['CronJob', 'spec', 'jobTemplate'],
	['Job', 'spec', 'backoffLimit'],
	['ReplicaSet', 'spec', 'selector', 'matchLabels', 'pod-template-hash'],
	['PersistentVolume', 'spec', 'persistentVolumeReclaimPolicy'],
	['PersistentVolumeClaim', 'spec', 'accessModes'],
	['StorageClass', 'provisioner'],
	['Lease', 'spec', 'leaseDurationSeconds'],
	['EndpointSlice', 'addressType'],
	['Namespace', 'spec', 'finalizers'],
];

/** For an object that a Go client has saved: it leaves the kind empty. */
export function guessKind(fields: Json): string | undefined {
	return marks.find(([, ...path]) => fieldOf(fields, ...path) !== undefined)?.[0];
}
