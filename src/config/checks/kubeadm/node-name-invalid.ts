import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { isSubdomain } from '../../../base/formats/names.ts';
import { t } from '../../../base/localize.ts';

/** The name is used for the Node object and in the certificates of the kubelet. */
export default configCheck({
	id: 'config/node-name-invalid',
	title: 'Node name is not a valid DNS name',
	remedy: 'Use lowercase letters, digits, dashes and dots. Start and end with a letter or digit.',
	severity: 'error',
	kinds: ['kubeadm/InitConfiguration', 'kubeadm/JoinConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(root, 'nodeRegistration.name')) {
			// kubeadm trims the name and converts it to lower case.
			const name = site.text.trim().toLowerCase();
			if (!isSubdomain(name)) {
				const plain = name.replaceAll('_', '-');
				const fix = isSubdomain(plain) ? setFix(t('Use "{0}"', plain), site, plain) : undefined;
				yield problemAt(site, t('"{0}" is not a valid node name.', site.text), { fix });
			}
		}
	},
});
