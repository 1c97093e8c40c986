import { ExpectedError } from '../../base/errors.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { OpenCluster } from './open-cluster.ts';

/** The UID of the kube-system namespace, which a new cluster at the same address does not have; its URL if unreadable. */
export async function readKubernetesClusterId(cluster: OpenCluster, signal: AbortSignal): Promise<string> {
	return (await readKubernetesIdentity(cluster, signal)).id;
}

/** The ID, and when kube-system was created, which etcd's data shows too. */
export async function readKubernetesIdentity(
	{ client, lists }: OpenCluster,
	signal: AbortSignal,
): Promise<{ readonly id: string; readonly createdAt?: string }> {
	try {
		const system = await lists.one(kubernetesResources.namespaces, undefined, 'kube-system', signal);
		const createdAt = system?.metadata.creationTimestamp;
		return { id: system?.metadata.uid ?? client.server.href, ...(createdAt !== undefined && { createdAt }) };
	} catch (error) {
		if (error instanceof ExpectedError) {
			return { id: client.server.href };
		}
		throw error;
	}
}
