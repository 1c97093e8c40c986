import { check } from '../../../engine/check.ts';
import { clusterApiObjects } from '../checks.ts';
import { problemWith } from '../../analysis/problem.ts';
import { t } from '../../../base/localize.ts';

/** Cluster API 1.16 no longer serves such objects, and providers with this contract stop working. */
export default check({
	id: 'cluster-api/old-contract',
	title: 'Cluster API or a provider supports only v1beta1',
	remedy: 'Upgrade the provider, and migrate the manifests to v1beta2.',
	severity: 'warning',
	needs: ['customResourceDefinitions', 'clusters'],
	// Source: Cluster API, end of the contract v1beta1 with 1.16, April 2027
	*run({ customResourceDefinitions, clusters }) {
		yield* clusterApiObjects(clusters);
		const own = customResourceDefinitions.objects.filter(({ metadata }) =>
			Object.keys(metadata.labels ?? {}).some(key => /^cluster\.x-k8s\.io\/v1/.test(key)),
		);
		const old = own.filter(({ metadata }) => !Object.hasOwn(metadata.labels ?? {}, 'cluster.x-k8s.io/v1beta2'));
		for (const [provider, definitions] of Map.groupBy(
			old,
			({ metadata }) => metadata.labels?.['cluster.x-k8s.io/provider'] ?? '?',
		)) {
			const [first] = definitions;
			if (first) {
				yield problemWith(
					first,
					t('Provider {0} supports only the contract v1beta1 ({1} {1|kind|kinds}).', provider, definitions.length),
				);
			}
		}
	},
});
