import { formatBytes } from '../../base/bytes.ts';
import { t } from '../../base/localize.ts';
import { manualCause } from '../../engine/cause.ts';
import { samplesOf } from '../../etcd/analysis/counters.ts';
import { objectsByResource } from '../../etcd/analysis/load-by-resource.ts';
import { kubectl, manual } from '../../model/action.ts';
import type { Sample } from '../../model/facts.ts';
import { providerOf, storageSizesIn } from '../../kubernetes/analysis/providers.ts';

const nearQuota = 'kubernetes/storage-near-quota';

/**
 * The database of a managed cluster is close to the limit of its provider. You can neither raise the limit nor defragment,
 * only store less.
 */
export default manualCause({
	id: 'kubernetes/provider-limit',
	title: "Database is near the provider's size limit",
	needs: ['etcdAccess', 'apiServerMetrics'],
	explains: [nearQuota, 'kubernetes/events-fill-storage', 'kubernetes/many-objects'],
	*find({ etcdAccess, apiServerMetrics }, findings) {
		const { name = '', limitBytes, higherLimitBytes } = providerOf(etcdAccess) ?? {};
		const near = findings.filter(({ check }) => check === nearQuota);
		if (limitBytes === undefined || near.length === 0) {
			return;
		}
		const size = Math.max(...storageSizesIn(apiServerMetrics).map(({ value }) => value));
		const isUrgent = near.some(({ severity }) => severity === 'error');
		const bySize = largestIn(apiServerMetrics, 'apiserver_resource_size_estimate_bytes');
		const [largest] = [
			...bySize,
			...largestIn(apiServerMetrics, 'apiserver_resource_objects'),
			...largestIn(apiServerMetrics, 'apiserver_storage_objects'),
		];
		const evidence = objectsByResource(apiServerMetrics);
		if (bySize.length > 0) {
			const sizes = bySize.map(sample => `${resourceOf(sample)} (${formatBytes(sample.value)})`);
			evidence.unshift(t('Most space is used by {0}.', sizes.join(', ')));
		}
		if (higherLimitBytes !== undefined) {
			evidence.push(
				t('A higher tier of {0} allows {1}. The tier is not visible.', name, formatBytes(higherLimitBytes)),
			);
		}
		const resource = largest && resourceOf(largest);
		yield {
			effect: size >= limitBytes ? t('Writes can fail now') : t('Writes are at risk'),
			because: t(
				'the etcd database of this managed cluster uses {0} % of the limit of {1} ({2} of {3})',
				Math.floor((size / limitBytes) * 100),
				name,
				formatBytes(size),
				formatBytes(limitBytes),
			),
			evidence,
			action: [
				manual(t('Find the controller or job that creates or updates the most data, and stop that first.'), {
					calls: resource === undefined ? [] : [kubectl('get', resource, '--all-namespaces')],
				}),
				manual(t('Save the objects that are no longer needed to a file, and then remove them with kubectl.')),
				manual(
					t(
						'Only the provider can compact and defragment, so the size falls later. If writes fail with "database space exceeded", contact its support.',
					),
				),
			],
			impact: isUrgent ? 'writes' : 'load',
		};
	},
});

function largestIn(metrics: readonly Sample[], name: string): Sample[] {
	return samplesOf(metrics, name)
		.filter(sample => sample.value > 0 && /^[a-z]/.test(resourceOf(sample)))
		.sort((a, b) => b.value - a.value)
		.slice(0, 3);
}

/** As kubectl accepts it. */
function resourceOf({ labels: { resource = '', group } }: Sample): string {
	return group ? `${resource}.${group}` : resource;
}
