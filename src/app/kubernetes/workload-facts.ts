import { collect } from '../../engine/collect.ts';
import type { Workload } from '../../kubernetes/cluster-api/row.ts';
import type { Facts } from '../../model/facts.ts';
import type { EtcdRoute } from '../../model/kubernetes.ts';
import { listProbes } from '../../kubernetes/client/probes.ts';
import { answering, etcdRoutesOf, type KubernetesHost } from './diagnose.ts';
import { factsOfOpen, needed } from './facts-of.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { openWorkload } from '../../kubernetes/client/open-workload.ts';
import type { WorkloadName } from '../../kubernetes/client/workload-name.ts';

/** Facts of a workload cluster for the tree of its Cluster. Throws with the reason if they cannot be read. */
export async function workloadFactsOf(
	cluster: OpenCluster,
	host: Pick<KubernetesHost, 'signal' | 'bug'>,
	etcd: Partial<Pick<Facts, 'memberLists' | 'statuses'>> = {},
): Promise<Workload> {
	const names = ['nodes', 'pods', 'podDisruptionBudgets', 'volumeAttachments'] as const;
	const collected = await factsOfOpen(cluster, names, host);
	return {
		nodes: needed(collected, 'nodes'),
		pods: needed(collected, 'pods'),
		podDisruptionBudgets: needed(collected, 'podDisruptionBudgets'),
		volumeAttachments: needed(collected, 'volumeAttachments'),
		...etcd,
	};
}

/** `workloadFactsOf` for a cluster that is opened only for this, with its etcd up to the chosen route. */
export async function factsOfWorkload(
	manager: OpenCluster,
	name: WorkloadName,
	{ route, timeoutMs }: { readonly route: EtcdRoute; readonly timeoutMs: number },
	host: KubernetesHost,
): Promise<Workload> {
	const apiHost = { env: host.env, timeoutMs: 30_000, requestMs: 30_000 };
	const opened = await openWorkload(manager, name, apiHost, host.signal);
	const cluster = await answering(opened, timeoutMs, host.signal);
	const options = { route, timeoutMs, windowMs: 0, deep: false, hashLimitBytes: undefined };
	const etcd = await etcdRoutesOf(cluster, listProbes(cluster.lists), options, host.signal);
	try {
		const { facts } = await collect(etcd.probes, ['memberLists', 'statuses'], host.signal, (_fact, error) =>
			host.bug(error),
		);
		const { memberLists, statuses } = facts;
		return await workloadFactsOf(cluster, host, { ...(memberLists && { memberLists }), ...(statuses && { statuses }) });
	} finally {
		etcd.close();
		cluster.close();
	}
}
