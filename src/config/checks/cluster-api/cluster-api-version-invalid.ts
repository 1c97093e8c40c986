import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { controlPlaneOf } from '../../schema/cluster-api/cluster-api.ts';

/** Cluster API requires a version with three numbers, and accepts no label such as "stable". */
export default configCheck({
	id: 'config/cluster-api-version-invalid',
	title: 'Kubernetes version of a Cluster API cluster is invalid',
	remedy: 'Use a version with all three numbers, for example v1.36.2.',
	// Source: the webhooks of KubeadmControlPlane and Cluster.
	severity: 'error',
	kinds: ['cluster-api/KubeadmControlPlane', 'cluster-api/Cluster'],
	*each(root) {
		const plane = root.document.kind === 'cluster-api/KubeadmControlPlane' ? controlPlaneOf(root) : undefined;
		const topology = fieldAt(root, 'spec', 'topology');
		const holder = plane?.spec ?? topology;
		const version = holder && fieldAt(holder, 'version');
		const text = scalarOf(version)?.text;
		if (version && text !== undefined && !/^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/.test(text)) {
			yield problemAt(version, t('"{0}" is not a Kubernetes version with three numbers.', text));
		} else if (plane && !version && !plane.isPatch) {
			yield problemAt(plane.spec, t('"{0}" is required.', 'version'), { part: 'key' });
		}
	},
});
