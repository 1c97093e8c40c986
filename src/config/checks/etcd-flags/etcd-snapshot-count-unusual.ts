import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { goNumber } from '../../../base/formats/go-values.ts';

/** etcd keeps all changes since the last snapshot in memory, and pauses briefly for each snapshot. */
export default configCheck({
	id: 'config/etcd-snapshot-count-unusual',
	title: 'etcd snapshot-count is very high or very low',
	remedy: 'Keep snapshot-count at 10000, the default since etcd 3.6 and the value that kubeadm sets.',
	severity: 'warning',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const setting = settingOf(process, 'snapshot-count');
			const count = goNumber(setting?.text);
			if (setting && count !== undefined && count > 100_000) {
				yield problemAt(setting.site, t('etcd keeps up to {0} changes in memory between snapshots.', count));
			} else if (setting && count !== undefined && count >= 0 && count < 1000) {
				yield problemAt(
					setting.site,
					t('With a snapshot after every {0} changes, etcd spends too much time on snapshots.', count),
				);
			}
		}
	},
});
