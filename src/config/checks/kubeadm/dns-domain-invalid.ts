import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { isSubdomain } from '../../../base/formats/names.ts';
import { t } from '../../../base/localize.ts';

/** The DNS names of all Services end with this domain. */
export default configCheck({
	id: 'config/dns-domain-invalid',
	title: 'Cluster DNS domain is invalid',
	remedy: 'Use a lowercase domain, for example cluster.local.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(root, 'networking.dnsDomain')) {
			if (!isSubdomain(site.text)) {
				const plain = site.text
					.trim()
					.toLowerCase()
					.replace(/^\.+|\.+$/g, '');
				const fix = isSubdomain(plain) ? setFix(t('Use "{0}"', plain), site, plain) : undefined;
				yield problemAt(site, t('"{0}" is not a valid DNS domain.', site.text), { fix });
			}
		}
	},
});
