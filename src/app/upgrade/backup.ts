import { t } from '../../base/localize.ts';
import { formatRoughly } from '../../base/rough-duration.ts';
import { etcdPodsIn } from '../../kubernetes/analysis/etcd/etcd-pods.ts';
import { isOfCluster, seenCluster } from '../../model/cluster-identity.ts';
import type { Facts } from '../../model/facts.ts';
import type { SnapshotOnNode } from '../../model/snapshot-on-node.ts';
import { isManagedCluster } from '../../procedures/find-place.ts';
import type { Upgrade, UpgradeResult } from './upgrade.ts';

/** The default of `etcd/no-recent-snapshot`. */
const recentMs = 86_400_000;

export function* checkBackup({ diagnosis, facts, nodeSnapshots }: Upgrade): Generator<UpgradeResult> {
	const verdict = diagnosis?.verdicts.find(({ check }) => check === 'etcd/no-recent-snapshot')?.verdict;
	if (!diagnosis || verdict?.kind === 'passed' || isManagedCluster(facts)) {
		return;
	}
	const ageOf = ({ savedAt }: SnapshotOnNode): number => Math.max(0, diagnosis.takenAt - savedAt);
	const onNode = nodeSnapshots.find(each => each.isComplete && ageOf(each) <= recentMs && isOfThisCluster(each, facts));
	if (onNode) {
		const { node, hostPath } = onNode;
		yield {
			stage: 'backup',
			severity: 'info',
			message: t('Quorum saved a snapshot {0} ago, as {1} on node {2}.', formatRoughly(ageOf(onNode)), hostPath, node),
			remedy: t('If it is still there, move it to another machine. Save a new one if the cluster has changed since.'),
		};
		return;
	}
	const known = verdict?.kind === 'failed' ? verdict.findings[0]?.message : undefined;
	yield {
		stage: 'backup',
		severity: 'warning',
		message: known ?? t('Quorum knows no recent snapshot of this cluster.'),
		remedy: t('Save a snapshot of etcd just before the upgrade, and keep it outside the cluster.'),
	};
}

/** Without access to etcd, the node must have a member at the same address, and be older than the snapshot. */
function isOfThisCluster({ cluster, urls, node, savedAt }: SnapshotOnNode, facts: Partial<Facts>): boolean {
	const seen = seenCluster(facts);
	if (cluster && seen.clusterId !== '') {
		return isOfCluster(cluster, savedAt, seen);
	}
	const created = facts.nodes?.objects.find(({ metadata }) => metadata.name === node)?.metadata.creationTimestamp;
	return (
		Date.parse(created ?? '') < savedAt &&
		etcdPodsIn(facts.pods?.objects ?? []).some(pod => pod.node === node && urls.includes(pod.clientUrl))
	);
}
