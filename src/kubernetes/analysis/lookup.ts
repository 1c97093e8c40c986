import { memoize } from '../../base/memoize.ts';
import { objectLabel, type KubeObject, type Listing, type ObjectReference } from '../../model/kubernetes.ts';
import type { ResourceName } from '../../model/kubernetes-resources.ts';
import { controllerOf } from './owners.ts';
import { workloadOf } from './workloads/workloads.ts';
import { inNamespace } from './selectors.ts';

export type Lists = { readonly [Name in ResourceName]?: Listing | undefined };
export type Named = Pick<ObjectReference, 'kind' | 'name'> & { readonly namespace?: string | undefined };

const listNames: ReadonlyMap<string, ResourceName> = new Map([
	['CronJob', 'cronJobs'],
	['DaemonSet', 'daemonSets'],
	['Deployment', 'deployments'],
	['Job', 'jobs'],
	['Node', 'nodes'],
	['PersistentVolume', 'persistentVolumes'],
	['PersistentVolumeClaim', 'persistentVolumeClaims'],
	['Pod', 'pods'],
	['Service', 'services'],
	['StatefulSet', 'statefulSets'],
	['StorageClass', 'storageClasses'],
]);

const byName = memoize((objects: readonly KubeObject[]) => new Map(objects.map(each => [each.metadata.name, each])));

/** Undefined if objects of this kind were not read. */
export function listOfKind(lists: Lists, kind: string): Listing | undefined {
	const name = listNames.get(kind);
	return name && lists[name];
}

export function lookUp(lists: Lists, { kind, namespace, name }: Named): KubeObject | undefined {
	const list = listOfKind(lists, kind);
	return list && findByName(list, namespace, name);
}

/** Each namespace of a list is indexed once, when it is first used. */
export function findByName({ objects }: Listing, namespace: string | undefined, name: string): KubeObject | undefined {
	return byName(inNamespace(objects, namespace || undefined)).get(name);
}

/** `Pod/shop/web-1`, for an object or a reference. */
export function keyOf(object: KubeObject | Named): string {
	const { namespace, name } = 'metadata' in object ? object.metadata : object;
	return objectLabel({ apiVersion: '', kind: object.kind, name, ...(namespace !== undefined && { namespace }) });
}

/** Source: Kubernetes, rand.SafeEncodeString */
export const templateHash = /-[bcdfghjklmnpqrstvwxz2456789]{5,10}$/;

/**
 * What a user deploys: the Deployment of a pod or ReplicaSet, the CronJob of a Job. Any other object is its own workload.
 * ReplicaSets are not read, because there are up to ten for each Deployment.
 */
export function topWorkload(lists: Lists, object: Named): Named {
	const { kind, namespace, name } = object;
	if (kind === 'ReplicaSet') {
		const deployment = { kind: 'Deployment', namespace, name: name.slice(0, Math.max(0, name.lastIndexOf('-'))) };
		return lookUp(lists, deployment) ? deployment : object;
	}
	const found = kind === 'Pod' || kind === 'Job' ? lookUp(lists, object) : undefined;
	const owner = found && controllerOf(found);
	if (!found || !owner) {
		return object;
	}
	if (kind === 'Job') {
		return owner.kind === 'CronJob' ? { kind: owner.kind, namespace, name: owner.name } : object;
	}
	const workload = workloadOf(found);
	return workload.kind === 'Pod' ? workload : topWorkload(lists, workload);
}

export function namedOf(object: KubeObject | Named): Named {
	const { namespace, name } = 'metadata' in object ? object.metadata : object;
	return { kind: object.kind, namespace, name };
}
