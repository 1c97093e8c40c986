import { automaticIfSame } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { minorOf } from '../../../base/version.ts';
import { t } from '../../../base/localize.ts';
import { etcdFlag, flagStatus, newerEtcd } from '../../schema/etcd/etcd-flags.ts';
import { gateFix, isPlainRename } from '../../schema/etcd/etcd-gates.ts';
import { etcdProcessesOf, flagKinds, settingOf } from '../../schema/components.ts';
import { findBothNames } from '../../schema/etcd/etcd-renames.ts';
import type { Setting } from '../../schema/settings.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';

/** etcd 3.7, which Kubernetes 1.37 uses, does not start with a flag that begins with "experimental". */
export default configCheck({
	id: 'config/etcd-flag-deprecated',
	title: 'etcd flag is deprecated',
	remedy: 'Replace the flag before you upgrade to the etcd version that removes it.',
	severity: 'warning',
	kinds: [...flagKinds, 'etcd-config'],
	*each(root, around) {
		// Another rule reports a flag that conflicts with one of kubeadm.
		const isRefused = (setting: Setting) =>
			findBothNames(root, around).some(({ old, heir }) => old === setting && heir.source);
		for (const process of etcdProcessesOf(root, around)) {
			yield* newerEtcd(process.version);
			for (const setting of process.settings) {
				const { version } = process;
				if (!version || flagStatus(setting.flag, version) !== 'deprecated' || isRefused(setting)) {
					continue;
				}
				const replacement = etcdFlag(setting.flag)?.replacement?.replace(/^--/, '');
				const name = replacement?.split('=')[0] ?? '';
				const isPlain = replacement !== undefined && !replacement.includes('=') && !settingOf(process, name);
				const fix = isPlain ? flagFix(t('Rename to "{0}"', name), process, setting, name) : gateFix(process, setting);
				const message =
					replacement === undefined
						? t('"{0}" is deprecated in etcd {1}.', setting.flag, minorOf(version))
						: t('"{0}" is deprecated in etcd {1}. Use "{2}" instead.', setting.flag, minorOf(version), replacement);
				yield problemAt(setting.nameSite, message, {
					part: setting.namePart,
					fix: automaticIfSame(isPlainRename(process, setting), fix, 'etcd'),
				});
			}
		}
	},
});
