import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** This AES key encrypts the certificates that further control-plane nodes download. It must have 32 bytes. */
export default configCheck({
	id: 'config/certificate-key-invalid',
	title: 'certificateKey is invalid',
	remedy: 'Set 64 hexadecimal digits. To generate a key, run `kubeadm certs certificate-key`.',
	severity: 'error',
	kinds: ['kubeadm/InitConfiguration', 'kubeadm/JoinConfiguration'],
	*each(root) {
		for (const site of textsAt(root, 'certificateKey', 'controlPlane.certificateKey')) {
			if (!/^[0-9a-f]{64}$/i.test(site.text)) {
				yield problemAt(
					site,
					t('A certificate key has 64 hexadecimal digits. This value has {0} characters.', site.text.length),
				);
			}
		}
	},
});
