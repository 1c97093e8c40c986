import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, setFix, type Site } from '../../analysis/config-tree.ts';
import type { Problem } from '../../../model/finding.ts';
import { t } from '../../../base/localize.ts';
import { controlPlaneOf, hasExternalEtcd, integerAt } from '../../schema/cluster-api/cluster-api.ts';

/** Each control plane machine runs an etcd member. An even number does not tolerate more failures, and is rejected. */
export default configCheck({
	id: 'config/cluster-api-replicas-invalid',
	title: 'Control plane has an invalid number of machines',
	remedy:
		'Set 3 or 5 replicas, or 1 if the cluster does not need to tolerate failures. With external etcd, you can use any number.',
	// Source: the webhook of KubeadmControlPlane, "cannot be an even number when etcd is stacked".
	severity: 'error',
	kinds: ['cluster-api/KubeadmControlPlane', 'cluster-api/Cluster', 'cluster-api/RKE2ControlPlane'],
	*each(root) {
		const { kind } = root.document;
		if (kind === 'cluster-api/KubeadmControlPlane') {
			const plane = controlPlaneOf(root);
			const replicas = plane && fieldAt(plane.spec, 'replicas');
			const count = integerAt(replicas);
			if (replicas && count !== undefined && count <= 0) {
				yield problemAt(replicas, t('A control plane must have at least one machine.'));
			} else if (plane && replicas && !hasExternalEtcd(plane)) {
				// A patch can be for a control plane with an external etcd.
				yield* judge(replicas, plane.isPatch ? 'warning' : 'error');
			}
		} else {
			const path =
				kind === 'cluster-api/Cluster' ? ['spec', 'topology', 'controlPlane', 'replicas'] : ['spec', 'replicas'];
			const replicas = fieldAt(root, ...path);
			yield* replicas ? judge(replicas, 'warning') : [];
		}
	},
});

function* judge(site: Site, severity: 'warning' | 'error'): Generator<Problem> {
	const count = integerAt(site);
	if (count !== undefined && count > 0 && count % 2 === 0) {
		const survives = count / 2 - 1;
		yield problemAt(site, t('With {0} members, {1} can fail: no more than with {2}.', count, survives, count - 1), {
			severity,
			fix: setFix(t('Use "{0}"', count + 1), site, count + 1),
		});
	}
}
