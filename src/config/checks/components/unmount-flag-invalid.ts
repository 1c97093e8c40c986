import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

const flags = ['MNT_FORCE', 'MNT_DETACH', 'MNT_EXPIRE', 'UMOUNT_NOFOLLOW'];

/** kubeadm passes these flags to the kernel, and accepts no others. */
export default configCheck({
	id: 'config/unmount-flag-invalid',
	title: 'Unknown unmount flag',
	remedy: 'Use MNT_FORCE, MNT_DETACH, MNT_EXPIRE or UMOUNT_NOFOLLOW.',
	severity: 'error',
	kinds: ['kubeadm/ResetConfiguration'],
	*each(root) {
		for (const site of textsAt(root, 'unmountFlags.*')) {
			if (!flags.includes(site.text)) {
				yield problemAt(site, t('Unknown unmount flag "{0}".', site.text));
			}
		}
	},
});
