import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';

/** A separate WAL directory only helps on its own disk. Inside the data directory, it is on the same disk. */
export default configCheck({
	id: 'config/etcd-wal-inside-data',
	title: 'etcd WAL directory is inside the data directory',
	remedy:
		'Set wal-dir to a directory on another disk than data-dir, or remove it. An existing member loses its data unless you stop it and move the files to the new path. Stop one member at a time, and only while the cluster tolerates a failure.',
	severity: 'info',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const wal = settingOf(process, 'wal-dir');
			const data = settingOf(process, 'data-dir')?.text?.replace(/(?<!\/)\/+$/, '');
			if (wal?.text && data && (wal.text === data || wal.text.startsWith(`${data}/`))) {
				yield problemAt(wal.site, t('{0} is inside the data directory {1}.', wal.text, data));
			}
		}
	},
});
