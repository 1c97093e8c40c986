import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, setFix, textAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { controlPlaneOf, hasExternalEtcd, integerAt } from '../../schema/cluster-api/cluster-api.ts';

/** If the only control-plane machine fails, the cluster has no control plane, and its data can be lost with the disk. */
export default configCheck({
	id: 'config/cluster-api-production-alone',
	title: 'Production cluster has only one control plane machine',
	remedy: 'Set replicas to 3 or 5. If this is not a production cluster, change its name.',
	severity: 'warning',
	kinds: ['cluster-api/KubeadmControlPlane', 'cluster-api/Cluster', 'cluster-api/RKE2ControlPlane'],
	*each(root) {
		const isCluster = root.document.kind === 'cluster-api/Cluster';
		const plane = isCluster ? undefined : controlPlaneOf(root);
		const path = isCluster ? ['topology', 'controlPlane', 'replicas'] : ['replicas'];
		const replicas = fieldAt(root, 'spec', ...path);
		const names = [textAt(root, 'metadata', 'name'), textAt(root, 'metadata', 'namespace')];
		const isProduction = names.some(name => /(?:^|[-.])(?:prod|production|ha)(?:$|[-.])/.test(name ?? ''));
		if (replicas && isProduction && integerAt(replicas) === 1 && !(plane && hasExternalEtcd(plane))) {
			const message = t('A control plane with one machine tolerates no failure.');
			yield problemAt(replicas, message, { fix: setFix(t('Use "{0}"', 3), replicas, 3) });
		}
	},
});
