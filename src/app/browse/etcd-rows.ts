import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { MemberSummary } from '../../model/members.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { rowsOf, type Row } from './rows.ts';

/** Namespaces and labels of etcd pods: kubeadm and RKE2, then OpenShift. */
const places = [
	{ namespace: 'kube-system', labelSelector: 'component=etcd' },
	{ namespace: 'openshift-etcd', labelSelector: 'app=etcd' },
] as const;

/** The pods of etcd, read once, for a view that does not report when it is hidden. */
export async function etcdRows(
	{ lists, context }: OpenCluster,
	members: readonly MemberSummary[],
	signal: AbortSignal,
): Promise<Row[]> {
	for (const place of places) {
		const { objects: pods } = await lists.all(kubernetesResources.pods, signal, place);
		const rows = await rowsOf('etcd', { pods }, { now: Date.now(), cluster: context.name, members });
		if (rows.length > 0) {
			return rows;
		}
	}
	return [];
}
