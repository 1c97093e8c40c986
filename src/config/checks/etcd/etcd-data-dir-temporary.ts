import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf, processKinds, settingOf } from '../../schema/components.ts';

/** Files in /tmp can be deleted while etcd runs, and do not survive a restart of the machine. */
export default configCheck({
	id: 'config/etcd-data-dir-temporary',
	title: 'etcd data directory is in a temporary location',
	remedy:
		'Use /var/lib/etcd or a dedicated disk. An existing member loses its data unless you stop it and move the files to the new path. Stop one member at a time, and only while the cluster tolerates a failure.',
	severity: 'warning',
	kinds: [...processKinds, 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		// kind and Cluster API for Docker intentionally use a temporary directory: their nodes are temporary, too.
		if (root.document.isPart) {
			return;
		}
		const settings = etcdProcessesOf(root, around).map(process => settingOf(process, 'data-dir'));
		const sites = [
			...settings.flatMap(setting => setting ?? []),
			...textsAt(root, 'etcd.local.dataDir').map(site => ({ site, text: site.text })),
		];
		for (const { site, text = '' } of sites) {
			if (/^\/(?:tmp|var\/tmp|run|dev\/shm)(?:\/|$)/.test(text)) {
				yield problemAt(site, t('Data in {0} can be lost when the machine restarts.', text));
			}
		}
	},
});
