import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { isCertificateName } from '../../../base/formats/names.ts';
import { t } from '../../../base/localize.ts';

/** These names are added to certificates. Clients cannot verify a URL or a port. */
export default configCheck({
	id: 'config/certificate-name-invalid',
	title: 'Certificate SAN is invalid',
	remedy: 'Use an IP address or a lowercase DNS name, without a scheme or port.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(
			root,
			'apiServer.certSANs.*',
			'etcd.local.serverCertSANs.*',
			'etcd.local.peerCertSANs.*',
		)) {
			// kubeadm converts only the names of the API server to lower case.
			const name = site.path[0] === 'apiServer' ? site.text.toLowerCase() : site.text;
			if (!isCertificateName(name)) {
				const plain = site.text
					.toLowerCase()
					.trim()
					.replace(/^[a-z]+:\/\//, '')
					.replace(/[:/].*$/, '');
				const fix = isCertificateName(plain) ? setFix(t('Use "{0}"', plain), site, plain) : undefined;
				yield problemAt(site, t('"{0}" is neither an IP address nor a DNS name.', site.text), { fix });
			}
		}
	},
});
