import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { componentKinds, componentsOf, minorVersionOf } from '../../schema/components.ts';
import { isIn, kubernetesFlag, newestMinor, oldestMinor } from '../../schema/flags/kubernetes-flags.ts';
import { adviseOnRemovedFlag } from '../../schema/fixes/removed-flag.ts';

/** The component works until a release removes the flag. After that, it does not start. */
export default configCheck({
	id: 'config/flag-deprecated',
	title: 'Deprecated flag of a Kubernetes component',
	remedy: 'Replace the flag before you upgrade to the version that removes it.',
	severity: 'info',
	kinds: componentKinds,
	readsBranches: true,
	*each(root, around) {
		for (const component of componentsOf(root, around)) {
			const minor = minorVersionOf(component);
			for (const setting of component.settings.filter(({ isField }) => !isField)) {
				const known = kubernetesFlag(component.name, setting.flag);
				const { deprecated = Infinity, deprecatedUntil = Infinity, last } = known ?? {};
				// Flags that were deprecated years ago without a removal date are ignored: they are in every installation.
				const isEnding = last !== undefined || (deprecated > oldestMinor && known?.field === undefined);
				if (!isEnding || !known || !isIn(known, minor) || deprecated > (minor ?? oldestMinor)) {
					continue;
				}
				if (deprecatedUntil <= (minor ?? newestMinor)) {
					continue;
				}
				const message =
					last === undefined
						? t('"{0}" is deprecated since Kubernetes {1}.', setting.flag, `1.${deprecated}`)
						: t(
								'"{0}" is removed in Kubernetes {1}. {2} does not start with it.',
								setting.flag,
								`1.${last + 1}`,
								component.name,
							);
				yield problemAt(setting.nameSite, message, {
					part: setting.namePart,
					...(last !== undefined && { severity: 'warning', fix: adviseOnRemovedFlag(component, setting).fix }),
				});
			}
		}
	},
});
