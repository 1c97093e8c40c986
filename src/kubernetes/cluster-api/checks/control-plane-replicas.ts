import { check } from '../../../engine/check.ts';
import { clusterApiObjects } from '../checks.ts';
import { called, fieldAnchor, problemWith } from '../../analysis/problem.ts';
import { fieldOf, numberOf } from '../../../model/kubernetes.ts';
import { t } from '../../../base/localize.ts';

/** An even number of etcd members does not tolerate more failures than one member less. */
export default check({
	id: 'cluster-api/control-plane-replicas',
	title: 'Control plane has one Machine or an even number of Machines',
	remedy: 'Set spec.replicas to 3 or 5.',
	severity: 'warning',
	needs: ['kubeadmControlPlanes'],
	acceptsPartial: true,
	*run({ kubeadmControlPlanes }) {
		for (const controlPlane of yield* clusterApiObjects(kubeadmControlPlanes)) {
			const replicas = numberOf(controlPlane, 'spec', 'replicas') ?? 1;
			const isExternal =
				fieldOf(controlPlane, 'spec', 'kubeadmConfigSpec', 'clusterConfiguration', 'etcd', 'external') !== undefined;
			const anchor = fieldAnchor(controlPlane, 'spec', 'replicas');
			if (replicas === 1) {
				yield problemWith(
					controlPlane,
					t('{0} has only one Machine. If this Machine is lost, the cluster is lost.', called(controlPlane)),
					{ severity: 'info', anchor },
				);
			} else if (replicas % 2 === 0 && !isExternal) {
				yield problemWith(
					controlPlane,
					t(
						'{0} has {1} {1|Machine|Machines}. One Machine less would tolerate the same number of failures.',
						called(controlPlane),
						replicas,
					),
					{ anchor },
				);
			}
		}
	},
});
