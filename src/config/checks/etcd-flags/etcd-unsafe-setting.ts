import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, etcdProcessesOf, settingOf } from '../../schema/components.ts';
import { removeSetting } from '../../schema/fixes/setting-fix.ts';
import { switchOf } from '../../analysis/go-scalar.ts';

const unsafeSettings: readonly { readonly flag: string; readonly value: boolean; readonly message: () => string }[] = [
	{
		flag: 'unsafe-no-fsync',
		value: true,
		message: () => t('Without fsync, a power failure can cause loss of data that etcd has already acknowledged.'),
	},
	{
		flag: 'strict-reconfig-check',
		value: false,
		message: () => t('Without this check, a membership change can cause loss of quorum.'),
	},
	{
		flag: 'pre-vote',
		value: false,
		message: () => t('Without pre-vote, a member that rejoins can disrupt the leader.'),
	},
];

/** These options are for tests. In production, each of them risks data or availability. */
export default configCheck({
	id: 'config/etcd-unsafe-setting',
	title: 'etcd safety setting is disabled',
	remedy: 'Remove the flag. The default is safe.',
	severity: 'warning',
	kinds: etcdKinds,
	*each(root, around) {
		for (const process of etcdProcessesOf(root, around)) {
			for (const { flag, value, message } of unsafeSettings) {
				const setting = settingOf(process, flag);
				if (setting && switchOf(setting.text) === value) {
					const fix = setting.isApart ? undefined : removeSetting(t('Remove the flag'), setting);
					yield problemAt(setting.nameSite, message(), { part: setting.namePart, fix });
				}
			}
		}
	},
});
