import { readKubernetesClusterId } from '../../../kubernetes/client/cluster-id.ts';
import type { KubernetesHost } from '../../../app/kubernetes/diagnose.ts';
import { openCluster, signInMs, type ClusterChoice } from '../../../kubernetes/client/open-cluster.ts';
import type { PlanCluster } from '../../plan.ts';

/** The cluster of a context, for a plan that its API server executes. */
export async function readPlanCluster(
	choice: ClusterChoice,
	{ timeoutMs, ...host }: Pick<KubernetesHost, 'env' | 'onMessage' | 'signal'> & { readonly timeoutMs: number },
): Promise<PlanCluster> {
	const cluster = await openCluster(choice, { ...host, timeoutMs: signInMs, requestMs: timeoutMs });
	try {
		return { name: cluster.context.name, id: await readKubernetesClusterId(cluster, host.signal), isProduction: false };
	} finally {
		cluster.close();
	}
}
