import { imageOf } from '../kubernetes/analysis/pods.ts';
import type { KubeObject } from '../model/kubernetes.ts';
import type { RequiredField } from './request-selectors.ts';
import type { StoredResource } from './resources.ts';
import { isUnreadable, type Unreadable } from './stored-object.ts';

/** What is missing in a list, or in its objects. */
export interface Gap {
	readonly message: string;
	/** Whether no object is known, so that an empty list would be a false claim. */
	readonly isTotal: boolean;
}

/** The log of one run of a container. */
export interface LogName {
	readonly namespace: string;
	readonly pod: string;
	readonly container: string;
	readonly isPrevious: boolean;
}

/** The objects that `answerRead` serves: those of a backup of etcd, or of a support bundle. */
export interface ServedCluster {
	readonly source: 'backup' | 'bundle';
	readonly revision: number;
	/** What discovery lists. */
	readonly served: readonly StoredResource[];
	/** The versions of aggregated API groups, whose objects are not in etcd. */
	readonly aggregated: ReadonlyMap<string, readonly string[]>;
	/** In the order of their keys, from the key `start` on. May skip those that lack the `required` value, and the `skipped` fields. */
	objects(
		resource: StoredResource,
		namespace?: string,
		start?: string,
		required?: RequiredField,
		skipped?: ReadonlySet<string>,
	): Iterable<readonly [key: string, object: KubeObject | Unreadable]>;
	one(resource: StoredResource, namespace: string | undefined, name: string): KubeObject | Unreadable | undefined;
	/** Of a list, or with `name` of one object. A backup has all objects. */
	findGap?(resource: StoredResource, namespace: string | undefined, name?: string): Gap | undefined;
	/** In batches of lines, as they were saved. Throws `RequestError` if the log is missing. A backup has no logs. */
	readLog?(name: LogName, signal: AbortSignal): AsyncIterable<readonly string[]>;
}

export function findServed(
	{ served }: ServedCluster,
	group: string,
	version: string,
	plural: string,
): StoredResource | undefined {
	return served.find(each => each.group === group && each.version === version && each.plural === plural);
}

/** From the image of the kube-apiserver; undefined if it is not a pod. */
export function findApiServerVersion(cluster: ServedCluster): string | undefined {
	const pods = findServed(cluster, '', 'v1', 'pods');
	const start = pods && `${pods.prefix}kube-system/kube-apiserver`;
	for (const [key, pod] of pods ? cluster.objects(pods, 'kube-system', start) : []) {
		if (!key.startsWith(start ?? '') || isUnreadable(pod)) {
			return undefined;
		}
		const version = /:(v\d+\.\d+\.\d+[^@]*)/.exec(imageOf(pod))?.[1];
		if (version !== undefined) {
			return version;
		}
	}
	return undefined;
}
