import { metricsThere } from '../../analysis/etcd/api-server-metrics.ts';
import { formatBytes } from '../../../base/bytes.ts';
import { check } from '../../../engine/check.ts';
import type { Problem } from '../../../model/finding.ts';
import { flagAnchor } from '../../analysis/problem.ts';
import { providerOf, storageSizesIn } from '../../analysis/providers.ts';
import { quotaOfPods, quotasOfPods } from '../../analysis/workloads/quota.ts';
import { raisedQuota } from '../../../etcd/analysis/quota-proposal.ts';
import { t } from '../../../base/localize.ts';

/** Works without access to etcd, from metrics of the API server. */
export default check({
	id: 'kubernetes/storage-near-quota',
	title: 'API server reports a database size close to its quota',
	remedy:
		'Delete objects that are not needed with kubectl, and run `quorum defrag` after ten minutes. Or raise --quota-backend-bytes on one member at a time, and only while the cluster tolerates a failure.',
	severity: 'warning',
	needs: ['apiServerMetrics', 'pods', 'etcdAccess'],
	params: {
		warnPercent: {
			default: 75,
			unit: 'percent',
			description: 'Share of the quota that causes a warning',
			source: 'Quorum default: lower than for etcd itself, because this is a single sample of one member',
		},
		errorPercent: {
			default: 90,
			unit: 'percent',
			description: 'Share of the quota that causes an error',
			source: 'Quorum default: defragmentation takes time',
		},
	},
	*run({ apiServerMetrics, pods, etcdAccess }, { warnPercent, errorPercent }) {
		yield* metricsThere(apiServerMetrics);
		const sizes = storageSizesIn(apiServerMetrics);
		const isManaged = etcdAccess.distribution === 'managed';
		const quota = isManaged ? providerOf(etcdAccess)?.limitBytes : quotaOfPods(pods.objects);
		if (sizes.length === 0 || quota === undefined) {
			yield {
				unknown:
					sizes.length === 0
						? t('The API server does not report its storage size.')
						: t('The etcd space quota is not known.'),
			};
			return;
		}
		for (const { labels, value } of sizes) {
			const percent = (value / quota) * 100;
			if (percent >= warnPercent) {
				const where = labels['storage_cluster_id'] ?? labels['endpoint'] ?? labels['cluster'] ?? '';
				const problem: Problem = {
					message: t(
						'etcd storage {0} uses {2} % of its space quota ({1} of {3}).',
						where,
						formatBytes(value),
						Math.floor(percent),
						formatBytes(quota),
					),
					severity: percent >= errorPercent ? 'error' : 'warning',
					subject: { kind: 'cluster' },
				};
				if (isManaged) {
					const remedy = t(
						'Remove objects that are not needed with kubectl. The provider sets the quota and defragments.',
					);
					yield { ...problem, remedy };
					continue;
				}
				yield {
					...problem,
					anchor: flagAnchor('etcd', 'quota-backend-bytes'),
					...raisedQuota(quotasOfPods(pods.objects), quota, Math.max(...sizes.map(size => size.value))),
				};
			}
		}
	},
});
