import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, sitesAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { kubeadmKinds, kubeadmSpecOf } from '../../schema/cluster-api/cluster-api.ts';

/** etcd is faster on its own disk, but only if its data directory is on that disk. */
export default configCheck({
	id: 'config/cluster-api-etcd-disk-unused',
	title: 'etcd does not use its dedicated disk',
	remedy: 'Set etcd.local.dataDir to a directory under the mount point of that disk.',
	severity: 'warning',
	kinds: kubeadmKinds,
	*each(root) {
		const spec = kubeadmSpecOf(root);
		const mounts = spec ? sitesAt(spec, ['mounts', '*']) : [];
		const points = mounts.flatMap(mount => scalarOf(fieldAt(mount, 1)) ?? []);
		const disk = points.find(({ text }) => /etcd/.test(text));
		const cluster = spec && fieldAt(spec, 'clusterConfiguration');
		const data = cluster && fieldAt(cluster, 'etcd', 'local', 'dataDir');
		const folder = data ? scalarOf(data)?.text : '/var/lib/etcd';
		const isUsed =
			folder === undefined || folder === disk?.text || folder.startsWith(`${disk?.text.replace(/(?<!\/)\/+$/, '')}/`);
		if (disk && cluster && !isUsed && !fieldAt(cluster, 'etcd', 'external')) {
			yield problemAt(data ?? disk, t('The data directory is {0}, but the disk is mounted at {1}.', folder, disk.text));
		}
	},
});
