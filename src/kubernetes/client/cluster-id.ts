import { ExpectedError } from '../../base/errors.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { OpenCluster } from './open-cluster.ts';

/** The UID of the kube-system namespace, which a new cluster at the same address does not have; its URL if unreadable. */
export async function readKubernetesClusterId({ client, lists }: OpenCluster, signal: AbortSignal): Promise<string> {
	try {
		const system = await lists.one(kubernetesResources.namespaces, undefined, 'kube-system', signal);
		return system?.metadata.uid ?? client.server.href;
	} catch (error) {
		if (error instanceof ExpectedError) {
			return client.server.href;
		}
		throw error;
	}
}
