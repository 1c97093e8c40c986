import { ExpectedError } from '../../base/errors.ts';
import type { Sample } from '../../model/facts.ts';
import type { StorageRead } from '../../model/kubernetes.ts';
import {
	kubernetesResources,
	resourceInWords,
	resourceNames,
	type KubernetesResource,
} from '../../model/kubernetes-resources.ts';
import { decodeFailuresIn } from '../analysis/etcd/unreadable-objects.ts';
import { ApiError, type ApiReader } from './api-client.ts';
import type { Discovery } from './discovery.ts';
import type { ListProbes } from './list-probes.ts';
import { rawPages } from './lists.ts';

/** The lists of this run for which the API server reported an error of its own. */
export async function failedLists(listed: ListProbes, signal: AbortSignal): Promise<StorageRead[]> {
	const reads = resourceNames.map(async name => {
		const resource = resourceInWords(kubernetesResources[name]);
		try {
			const { failure } = await listed[name](signal);
			return failure === undefined ? [] : [{ resource, error: failure }];
		} catch (error) {
			return failureOf(resource, error);
		}
	});
	return (await Promise.all(reads)).flat();
}

/** The API server counts decoding errors since its start. Only a new list shows whether the object is still there. */
export async function listAgain(
	client: ApiReader,
	discovery: Discovery,
	metrics: readonly Sample[],
	signal: AbortSignal,
): Promise<StorageRead[]> {
	const reads = [...decodeFailuresIn(metrics).keys()].map(async (resource): Promise<StorageRead[]> => {
		try {
			await readNames(client, discovery, resource, signal);
			return [{ resource }];
		} catch (error) {
			return failureOf(resource, error);
		}
	});
	return (await Promise.all(reads)).flat();
}

/** Reads nothing if the resource is gone. Not every version of a group has each of its resources. */
async function readNames(
	client: ApiReader,
	discovery: Discovery,
	resource: string,
	signal: AbortSignal,
): Promise<void> {
	const [plural = '', ...labels] = resource.split('.');
	const group = labels.join('.');
	for (const version of group === '' ? ['v1'] : ((await discovery.groups(signal)).get(group) ?? [])) {
		const names: KubernetesResource = { group, versions: [version], plural, namespaced: false, metadataOnly: true };
		const pages = rawPages(client, names, version, {}, signal);
		try {
			while (!(await pages.next()).done);
			return;
		} catch (error) {
			if (!(error instanceof ApiError && error.status === 404)) {
				throw error;
			}
		}
	}
}

/** A denied or unanswered request says nothing about stored objects. A watch cache that cannot fill answers with 429. */
function failureOf(resource: string, error: unknown): StorageRead[] {
	if (!(error instanceof ExpectedError)) {
		throw error;
	}
	const isOwn = error instanceof ApiError && (error.status === 500 || error.status === 429);
	return isOwn ? [{ resource, error: error.message }] : [];
}
