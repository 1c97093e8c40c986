import { ExpectedError } from '../../base/errors.ts';
import { isObject } from '../../base/shapes.ts';
import { turnsOf } from '../../base/turns.ts';
import { apiCalls } from '../../kubernetes/client/calls.ts';
import { Discovery } from '../../kubernetes/client/discovery.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import { resourceInWords, type KubernetesResource } from '../../model/kubernetes-resources.ts';

/** A kind of objects that can be listed. */
export interface Kind extends KubernetesResource {
	readonly kind: string;
}

export interface Kinds {
	/** The most used first, then the others of Kubernetes, then custom resources. */
	readonly kinds: readonly Kind[];
	/** Group versions that did not say which kinds they have. */
	readonly failed: readonly string[];
}

const mostUsed = [
	...['pods', 'deployments.apps', 'statefulsets.apps', 'daemonsets.apps', 'jobs.batch', 'cronjobs.batch'],
	...['services', 'ingresses.networking.k8s.io', 'configmaps', 'secrets', 'persistentvolumeclaims'],
];

/** Events a second time, and what is computed for each request instead of stored. */
const leftOut = /^componentstatuses$|\.(?:events|metrics)\.k8s\.io$/;

/** Requests at a time, so that browsing adds little load. */
export const maxRequests = 6;

/** Asks again each time, because kinds can be installed. A kind with several versions has the preferred one. */
export async function readKinds({ client }: ReadableCluster, signal: AbortSignal): Promise<Kinds> {
	const groups = [['', ['v1']] as const, ...(await new Discovery(client).groups(signal))];
	const inTurn = turnsOf(maxRequests);
	const failed: string[] = [];
	const readVersion = async (group: string, version: string): Promise<Kind[]> => {
		try {
			return parseKinds(await client.json(apiCalls.resources(group, version), signal), group, version);
		} catch (error) {
			if (group === '' || !(error instanceof ExpectedError || signal.aborted)) {
				throw error;
			}
			failed.push(`${group}/${version}`);
			return [];
		}
	};
	const found = await Promise.all(
		groups
			.filter(([group]) => !leftOut.test(`.${group}`))
			.flatMap(([group, versions]) => versions.map(version => inTurn(() => readVersion(group, version)))),
	);
	const kinds = [...Map.groupBy(found.flat(), resourceInWords)].flatMap(([name, [preferred]]) =>
		preferred && !leftOut.test(name) ? [preferred] : [],
	);
	return { kinds: kinds.sort((a, b) => rankKind(a) - rankKind(b) || a.kind.localeCompare(b.kind)), failed };
}

function parseKinds(answer: unknown, group: string, version: string): Kind[] {
	const resources = isObject(answer) && Array.isArray(answer['resources']) ? answer['resources'].filter(isObject) : [];
	return resources.flatMap(({ name, kind, namespaced, verbs }): Kind[] =>
		typeof name === 'string' && /^[a-z0-9-]+$/.test(name) && Array.isArray(verbs) && verbs.includes('list')
			? [{ group, versions: [version], plural: name, kind: String(kind), namespaced: namespaced === true }]
			: [],
	);
}

function rankKind(kind: Kind): number {
	const index = mostUsed.indexOf(resourceInWords(kind));
	return index >= 0 ? index : mostUsed.length + Number(isCustom(kind));
}

/** By the name of its group, so the kinds of projects such as Gateway API count as those of Kubernetes. */
export function isCustom({ group }: Kind): boolean {
	return group.includes('.') && !group.endsWith('.k8s.io');
}

/** `NetworkPolicies`: the plural with the capitals of the kind. */
export function labelKind({ kind, plural }: Kind): string {
	return [...plural].map((letter, at) => (kind[at]?.toLowerCase() === letter ? kind[at] : letter)).join('');
}
