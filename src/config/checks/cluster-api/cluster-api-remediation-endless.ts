import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, rootOf, textAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { memoize } from '../../../base/memoize.ts';
import type { ConfigDocument } from '../../../model/facts.ts';
import { controlPlaneOf } from '../../schema/cluster-api/cluster-api.ts';

/** A machine that never becomes healthy is replaced repeatedly, and each replacement changes the etcd members. */
export default configCheck({
	id: 'config/cluster-api-remediation-endless',
	title: 'Control plane remediation has no retry limit',
	remedy: 'Set maxRetry in "remediation" (v1beta2) or "remediationStrategy" (v1beta1).',
	severity: 'info',
	comparesFiles: true,
	kinds: ['cluster-api/KubeadmControlPlane'],
	*each(root, around) {
		const plane = controlPlaneOf(root);
		const name = plane?.isV1beta2 ? 'remediation' : 'remediationStrategy';
		const strategy = plane && fieldAt(plane.spec, name);
		const isWatched = watchedNamespaces(around.documents).has(textAt(root, 'metadata', 'namespace'));
		if (plane && !plane.isPatch && isWatched && !(strategy && fieldAt(strategy, 'maxRetry'))) {
			yield problemAt(strategy ?? plane.spec, t('The number of times a machine is replaced is not limited.'), {
				part: 'key',
			});
		}
	},
});

/** Only a MachineHealthCheck that includes control planes starts a remediation. */
const watchedNamespaces = memoize((documents: readonly ConfigDocument[]): ReadonlySet<string | undefined> => {
	const checks = documents.filter(({ kind }) => kind === 'cluster-api/MachineHealthCheck').map(rootOf);
	return new Set(
		checks
			.filter(check => fieldAt(check, 'spec', 'selector', 'matchLabels', 'cluster.x-k8s.io/control-plane'))
			.map(check => textAt(check, 'metadata', 'namespace')),
	);
});
