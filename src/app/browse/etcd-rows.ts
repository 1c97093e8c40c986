import { etcdPlaces } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { kubernetesResources } from '../../model/kubernetes-resources.ts';
import type { MemberSummary } from '../../model/members.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import { rowsOf, type Row } from './rows.ts';

/** The pods of etcd, read once, for a view that does not report when it is hidden. */
export async function etcdRows(
	{ lists, context }: OpenCluster,
	members: readonly MemberSummary[],
	signal: AbortSignal,
): Promise<Row[]> {
	for (const place of etcdPlaces) {
		const { objects: pods } = await lists.all(kubernetesResources.pods, signal, place);
		const rows = await rowsOf('etcd', { pods }, { now: Date.now(), cluster: context.name, members });
		if (rows.length > 0) {
			return rows;
		}
	}
	return [];
}
