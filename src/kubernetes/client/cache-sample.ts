import { isObject } from '../../base/shapes.ts';
import type { KubernetesFacts } from '../../model/kubernetes.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import { ApiError, type ApiReader } from './api-client.ts';
import { apiCalls } from './calls.ts';
import { denialOf } from './lists.ts';
import { PermissionError, type Permission } from '../../model/permission.ts';

const { leases } = kubernetesResources;
const namespace = 'kube-system';
/** More than one, because a Lease can be deleted between the requests. */
const sampleSize = 3;

export const cacheSamplePermission: Permission = {
	verbs: ['get', 'list'],
	group: leases.group,
	resource: leases.plural,
	namespace,
};

/**
 * Reads the newest Leases of the control plane, which change every few seconds, from the watch cache and then from etcd. A
 * request for one object is the only read that no version of the API server answers from its cache.
 */
export async function cacheSampleOf(client: ApiReader, signal: AbortSignal): Promise<KubernetesFacts['cacheSample']> {
	const list = await client
		.json(apiCalls.list(leases, 'v1', { namespace, resourceVersion: '0' }), signal)
		.catch((error: unknown) => {
			throw withPermission(error);
		});
	const items = isObject(list) && Array.isArray(list['items']) ? list['items'] : [];
	const newest = items
		.flatMap(versionsIn)
		.sort((a, b) => b.version - a.version)
		.slice(0, sampleSize);
	const pairs = newest.map(async ({ name, version: cached }) => {
		try {
			const stored = await client.json(apiCalls.get(leases, 'v1', namespace, name), signal);
			return versionsIn(stored).map(({ version }) => ({ name, cached, stored: version }));
		} catch (error) {
			if (error instanceof ApiError && error.status === 404) {
				return [];
			}
			throw withPermission(error);
		}
	});
	return (await Promise.all(pairs)).flat();
}

function withPermission(error: unknown): unknown {
	return error instanceof ApiError && error.status === 403
		? new PermissionError(cacheSamplePermission)
		: denialOf(error, 'get', leases, namespace);
}

/** Empty if the resource version is not a revision. */
function versionsIn(object: unknown): { readonly name: string; readonly version: number }[] {
	const { name, resourceVersion } = isObject(object) && isObject(object['metadata']) ? object['metadata'] : {};
	const version = Number(resourceVersion);
	return typeof name === 'string' && Number.isSafeInteger(version) ? [{ name, version }] : [];
}
