import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldsOf, itemSites, problemAt, scalarOf, setFix } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { typeOfFlag } from '../../schema/flags/kubernetes-flags.ts';

/** K3s removes leading dashes, splits at the equals sign, and passes the flag on. */
export default configCheck({
	id: 'config/k3s-argument-malformed',
	title: 'Component argument is not in the format name=value',
	remedy: 'Use name=value for each item.',
	// Source: the documentation of K3s, "Customized Flags for Kubernetes Processes".
	severity: 'error',
	kinds: ['k3s'],
	fixIsRemedy: true,
	*each(root) {
		for (const list of fieldsOf(root).filter(({ key }) => /-arg\+?$/.test(key))) {
			for (const item of itemSites(list).flatMap(entriesOf)) {
				yield problemAt(item, t('"{0}" does not have the format name=value.', `${item.key}: …`), { part: 'key' });
			}
			for (const site of itemSites(list).flatMap(item => scalarOf(item) ?? [])) {
				const bare = site.text.replace(/^-+/, '').replace(/^([a-z0-9-]+)\s+(?=\S)/, '$1=');
				// A name alone gets the value true.
				const isSwitch = typeOfFlag(list.key.replace(/-arg\+?$/, ''), bare) === 'bool';
				if (!isSwitch && !/^-{0,2}[a-z0-9][\w.-]*\+?=/i.test(site.text)) {
					const isFixable = /^[a-z0-9][\w.-]*=\S/i.test(bare);
					const fix = isFixable ? setFix(t('Use "{0}"', bare), site, bare) : undefined;
					yield problemAt(site, t('"{0}" does not have the format name=value.', site.text), { fix });
				}
			}
		}
	},
});
