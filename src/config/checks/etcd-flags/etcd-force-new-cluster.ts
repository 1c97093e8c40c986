import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { removeSetting } from '../../schema/fixes/setting-fix.ts';
import { switchOf } from '../../analysis/go-scalar.ts';

/** The flag removes all other members at every start. Use it for one start only, never in a file. */
export default configCheck({
	id: 'config/etcd-force-new-cluster',
	title: 'etcd force-new-cluster is set permanently',
	remedy: 'Remove force-new-cluster as soon as the restore is complete.',
	severity: 'error',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			const setting = settingOf(process, 'force-new-cluster');
			if (setting && switchOf(setting.text)) {
				const message = t('At its next start, this member creates a new cluster without the other members.');
				// kubeadm accepts the file.
				const severity = process.origin === 'kubeadm' ? 'warning' : 'error';
				const fix = setting.isApart ? undefined : removeSetting(t('Remove the flag'), setting);
				yield problemAt(setting.nameSite, message, { part: setting.namePart, severity, fix });
			}
		}
	},
});
