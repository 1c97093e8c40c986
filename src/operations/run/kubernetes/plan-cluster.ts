import { readKubernetesIdentity } from '../../../kubernetes/client/cluster-id.ts';
import type { KubernetesHost } from '../../../app/kubernetes/diagnose.ts';
import {
	openCluster,
	signInMs,
	type ClusterChoice,
	type OpenCluster,
} from '../../../kubernetes/client/open-cluster.ts';
import type { PlanCluster } from '../../plan.ts';

/** The cluster of a context, for a plan that its API server executes. */
export async function readPlanCluster(
	choice: ClusterChoice,
	{ timeoutMs, ...host }: Pick<KubernetesHost, 'env' | 'onMessage' | 'signal'> & { readonly timeoutMs: number },
): Promise<PlanCluster> {
	const cluster = await openCluster(choice, { ...host, timeoutMs: signInMs, requestMs: timeoutMs });
	try {
		return await identifyCluster(cluster, host.signal);
	} finally {
		cluster.close();
	}
}

export async function identifyCluster(cluster: OpenCluster, signal: AbortSignal): Promise<PlanCluster> {
	const { origin, pathname } = cluster.client.server;
	const identity = await readKubernetesIdentity(cluster, signal);
	return { name: cluster.context.name, ...identity, isProduction: false, urls: [`${origin}${pathname}`] };
}
