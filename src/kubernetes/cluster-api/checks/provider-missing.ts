import { check } from '../../../engine/check.ts';
import { clusterApiObjects } from '../checks.ts';
import { clusterApiReference } from '../objects.ts';
import { called, fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { textOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** The controllers wait for objects that no provider creates. */
export default check({
	id: 'cluster-api/provider-missing',
	title: 'Cluster refers to a kind that is not installed',
	remedy: 'Install the provider with `clusterctl init`.',
	severity: 'error',
	symptomOf: ['blocked'],
	needs: ['clusters', 'machines', 'customResourceDefinitions'],
	*run({ clusters, machines, customResourceDefinitions }) {
		const known = new Set(
			customResourceDefinitions.objects.map(
				definition => `${textOf(definition, 'spec', 'names', 'kind')}.${textOf(definition, 'spec', 'group')}`,
			),
		);
		for (const object of [...(yield* clusterApiObjects(clusters)), ...machines.objects]) {
			const references = [
				['spec', 'infrastructureRef'],
				['spec', 'controlPlaneRef'],
				['spec', 'bootstrap', 'configRef'],
			].map(path => clusterApiReference(object, ...path));
			const missing = references.find(reference => reference && !known.has(`${reference.kind}.${reference.group}`));
			if (missing) {
				yield problemWith(
					object,
					t(
						'{0} refers to the kind {1} in the API group {2}, which is not installed.',
						called(object),
						missing.kind,
						missing.group,
					),
					{ anchor: fieldAnchor(object, 'spec', 'infrastructureRef', 'kind') },
				);
			}
		}
	},
});
