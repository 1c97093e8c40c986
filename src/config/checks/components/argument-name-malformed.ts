import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { isOpaque, problemAt, renameFix, setFix } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { componentsOf } from '../../schema/components.ts';

const flagName = /^[A-Za-z0-9][\w.-]*$/;

/** kubeadm always adds two dashes before the name and an equals sign after it. */
export default configCheck({
	id: 'config/argument-name-malformed',
	title: 'Argument name is not a valid flag name',
	remedy: 'Use the flag name without dashes, and set its value separately.',
	severity: 'error',
	kinds: ['kubeadm/'],
	readsBranches: true,
	fixIsRemedy: true,
	*each(root, around) {
		for (const { settings } of componentsOf(root, around)) {
			for (const { written: name, nameSite, namePart, isWord } of settings) {
				const bare = name.replace(/^-+/, '').trim();
				if (name === '' || isOpaque(nameSite) || flagName.test(name)) {
					continue;
				}
				// An item such as `--flag=value` also contains the value, which a new name would replace.
				const isFixable = !isWord && flagName.test(bare);
				const make = namePart === 'key' ? renameFix : setFix;
				const fix = isFixable ? make(t('Use "{0}"', bare), nameSite, bare) : undefined;
				const isFree = settings.filter(({ written }) => written.replace(/^-+/, '').trim() === bare).length === 1;
				yield problemAt(nameSite, t('kubeadm would write this as "--{0}=…".', name), {
					part: namePart,
					fix: automaticIfOnly(isFree, fix),
				});
			}
		}
	},
});
