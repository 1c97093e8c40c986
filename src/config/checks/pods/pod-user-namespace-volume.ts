import { configCheck } from '../../analysis/config-check.ts';
import { booleanOf, fieldAt, itemSites, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { podKinds, podSpecOf } from '../../schema/pod-specs.ts';

/** User namespaces need file systems with ID-mapped mounts. NFS does not support them. */
export default configCheck({
	id: 'config/pod-user-namespace-volume',
	title: 'Volume does not support user namespaces',
	remedy: 'Use a volume on ext4, xfs, btrfs or tmpfs, or remove hostUsers: false.',
	// Source: the documentation of Kubernetes, "User Namespaces".
	severity: 'warning',
	kinds: podKinds,
	*each(root) {
		const spec = podSpecOf(root);
		const isOwn = spec && booleanOf(fieldAt(spec, 'hostUsers')) === false;
		const volumes = isOwn && spec ? fieldAt(spec, 'volumes') : undefined;
		for (const volume of volumes ? itemSites(volumes) : []) {
			const nfs = fieldAt(volume, 'nfs');
			if (nfs) {
				yield problemAt(nfs, t('NFS does not support idmap mounts: the pod does not start.'), { part: 'key' });
			}
		}
	},
});
