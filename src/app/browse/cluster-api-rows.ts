import { clusterApiTree } from '../../kubernetes/cluster-api/tree.ts';
import type { ClusterApiRow } from '../../kubernetes/cluster-api/row.ts';
import type { FactName, Facts } from '../../model/facts.ts';
import { t } from '../../base/localize.ts';
import { treeFacts, treeFactsIn } from '../kubernetes/describe-cluster.ts';
import type { Collected } from '../../engine/collect.ts';
import { needed } from '../kubernetes/facts-of.ts';
import type { OpenCluster } from '../../kubernetes/client/open-cluster.ts';
import type { WorkloadName } from '../../kubernetes/client/workload-name.ts';
import type { Row } from './rows.ts';
import { workloadFactsOf } from '../kubernetes/workload-facts.ts';

export interface ClusterApiHost {
	readonly signal: AbortSignal;
	bug(error: unknown): void;
	/** The workload cluster of a Cluster, if it is open, with the facts about its etcd. */
	workload(name: WorkloadName): OpenWorkload | undefined;
}

export interface OpenWorkload {
	readonly cluster: OpenCluster;
	readonly etcd: Partial<Pick<Facts, 'memberLists' | 'statuses'>>;
}

/** The Clusters of Cluster API with all their objects, as rows. Read once, not watched. */
export async function clusterApiRows(
	read: (facts: readonly FactName[]) => Promise<Collected>,
	host: ClusterApiHost,
): Promise<Row[]> {
	const collected = await read(treeFacts);
	const facts = treeFactsIn(collected);
	if (!facts.clusters.served) {
		return [{ id: 'none', label: t('Cluster API is not installed.'), description: '' }];
	}
	const now = needed(collected, 'now');
	const clusters = facts.clusters.objects.map(async (each, index) => {
		const { name, namespace = '' } = each.metadata;
		const opened = host.workload({ namespace, name });
		const workload = opened && (await workloadFactsOf(opened.cluster, host, opened.etcd));
		return rowOf(clusterApiTree(each, facts, { now, ...(workload && { workload }) }), `${index}`);
	});
	return Promise.all(clusters);
}

/** A Cluster shows its first cause, and has a row for each above its objects. */
function rowOf(row: ClusterApiRow, id: string): Row {
	const { causes = [] } = row;
	const [first] = causes;
	const words = [row.replicas, row.status, first?.message ?? row.reason].filter(
		word => word !== undefined && word !== '',
	);
	const tones = [row.tone, first?.tone];
	const severity = tones.includes('bad') ? 'error' : tones.includes('warning') ? 'warning' : undefined;
	const tooltip = first?.message ?? row.message;
	const reasons = causes.map(({ message, tone, object }, index) =>
		rowOf({ label: message, message, tone, object, children: [] }, `${id}/cause-${index}`),
	);
	return {
		id,
		label: row.label,
		description: words.join(' · '),
		details: tooltip === undefined ? [] : [tooltip],
		mark: row.tone === 'unknown' ? 'unknown' : (severity ?? (row.object && 'healthy')),
		...(row.object && { object: row.object }),
		children: [...reasons, ...row.children.map((child, index) => rowOf(child, `${id}/${index}`))],
	};
}
