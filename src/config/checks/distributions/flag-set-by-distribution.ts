import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { parseVersion } from '../../../base/version.ts';
import { componentsOf } from '../../schema/components.ts';
import { deniedByTalos, deniedSinceTalos14, settingsOfK3s } from '../../schema/flags/distribution-flags.ts';
import { removeSetting } from '../../schema/fixes/setting-fix.ts';
import { adviseOnUnknownName } from '../../../procedures/setting-remedies.ts';

/** Talos does not start a component with such an argument. In K3s, it changes only one of several components. */
export default configCheck({
	id: 'config/flag-set-by-distribution',
	title: 'Argument is managed by the distribution',
	remedy: 'Remove the argument. Use the setting of the distribution instead.',
	severity: 'error',
	kinds: ['talos', 'talos/', 'k3s'],
	*each(root, around) {
		const isTalos = root.document.kind.startsWith('talos');
		const isNew = root.document.kind !== 'talos' || isTalos14(textAt(root, 'machine', 'install', 'image'));
		for (const { name, settings } of componentsOf(root, around)) {
			for (const setting of settings.filter(({ isField }) => !isField)) {
				const { flag, nameSite, namePart } = setting;
				const own = isTalos ? undefined : settingsOfK3s[name]?.[flag];
				const isDenied =
					deniedByTalos[name]?.includes(flag) || (isNew && name === 'kube-apiserver' && deniedSinceTalos14.test(flag));
				if (isTalos && isDenied) {
					yield problemAt(nameSite, t('Talos sets "{0}" itself.', flag), {
						part: namePart,
						fix: removeSetting(t('Remove the argument'), setting),
						remedy: adviseOnUnknownName(flag, undefined),
					});
				} else if (!isTalos && name === 'etcd' && flag === 'listen-peer-urls' && setting.text?.includes('https:')) {
					// Source: k3s-io/k3s#11012.
					const message = t(
						'The next start can fail: K3s and RKE2 also give "{0}" to a temporary etcd that has no certificates.',
						flag,
					);
					const remedy = t('Remove the argument. Choose the address with "node-ip".');
					yield problemAt(nameSite, message, { part: namePart, remedy });
				} else if (own !== undefined) {
					const message = t('Set "{0}" instead: K3s and RKE2 use it for all components that need the value.', own);
					yield problemAt(nameSite, message, { part: namePart, severity: 'warning' });
				}
			}
		}
	},
});

/** By the image of the installer. */
function isTalos14(image = ''): boolean {
	const version = parseVersion(/:v?(\d+\.\d+\.\d+)/.exec(image)?.[1] ?? '');
	return version !== undefined && version.major === 1 && version.minor >= 14;
}
