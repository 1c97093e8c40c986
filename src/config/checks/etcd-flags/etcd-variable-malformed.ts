import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { etcdProcessesOf } from '../../schema/components.ts';

/** systemd uses the whole rest of the line as the value, including text that looks like a comment. */
export default configCheck({
	id: 'config/etcd-variable-malformed',
	title: 'Environment variable has a comment or an unmatched quote',
	remedy: 'Put comments on separate lines, and put a value in quotes on both sides or on neither.',
	severity: 'warning',
	kinds: ['etcd-environment'],
	fixIsRemedy: true,
	*each(root, around) {
		for (const { settings } of etcdProcessesOf(root, around)) {
			for (const { text = '', site } of settings) {
				if (/\s#/.test(text)) {
					yield problemAt(site, t('This comment is read as part of the value.'));
				} else if (/^["']|["']$/.test(text)) {
					yield problemAt(site, t('The value has a quote on only one side.'));
				}
			}
		}
	},
});
