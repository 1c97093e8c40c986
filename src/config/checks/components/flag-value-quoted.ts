import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { componentKinds, componentsOf } from '../../schema/components.ts';
import { flagFix } from '../../schema/fixes/setting-fix.ts';
import { isQuoted } from '../../schema/settings.ts';

/** Only a shell removes quotes inside a word. Elsewhere, they become a part of the value. */
export default configCheck({
	id: 'config/flag-value-quoted',
	title: 'Quotes are part of a flag value',
	remedy: 'Remove the quotes, or put them around the whole item.',
	severity: 'error',
	kinds: [...componentKinds, 'etcd-config'],
	fixIsRemedy: true,
	*each(root, around) {
		for (const component of componentsOf(root, around)) {
			for (const setting of component.settings.filter(({ text }) => isQuoted(text))) {
				const value = setting.text?.slice(1, -1) ?? '';
				yield problemAt(setting.site, t('{0} reads the quotes as a part of the value.', component.name), {
					fix: flagFix(t('Use "{0}"', value), component, setting, setting.flag, value),
				});
			}
		}
	},
});
