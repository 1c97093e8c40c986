import { automaticIfOnly } from '../../analysis/automatic-fix.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

const policies = ['Always', 'IfNotPresent', 'Never'];

/** kubeadm rejects any other value, and the value is case-sensitive. */
export default configCheck({
	id: 'config/pull-policy-invalid',
	title: 'Image pull policy is invalid',
	remedy: 'Set Always, IfNotPresent or Never.',
	severity: 'error',
	kinds: ['kubeadm/'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(
			root,
			'nodeRegistration.imagePullPolicy',
			'apply.imagePullPolicy',
			'node.imagePullPolicy',
		)) {
			if (!policies.includes(site.text)) {
				const meant = policies.find(policy => policy.toLowerCase() === site.text.toLowerCase());
				const fix = meant === undefined ? undefined : setFix(t('Use "{0}"', meant), site, meant);
				yield problemAt(site, t('"{0}" is not an image pull policy.', site.text), { fix: automaticIfOnly(true, fix) });
			}
		}
	},
});
