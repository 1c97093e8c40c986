import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { goDuration } from '../../../base/formats/go-duration.ts';
import { t } from '../../../base/localize.ts';

const hour = 3_600_000;

/** A stolen key can be used until its certificate expires. A certificate is not valid for longer than its CA. */
export default configCheck({
	id: 'config/certificate-validity-long',
	title: 'Certificates are valid for too long',
	remedy:
		'Use at most 8760h (one year) for certificates and 87600h (ten years) for CA certificates. kubeadm renews certificates at each upgrade.',
	// Source: kubeadm's ValidateCertValidity.
	severity: 'warning',
	kinds: ['kubeadm/ClusterConfiguration'],
	*each(root) {
		const [own] = textsAt(root, 'certificateValidityPeriod');
		const [authority] = textsAt(root, 'caCertificateValidityPeriod');
		const ownMs = goDuration(own?.text ?? '0') ?? 0;
		const authorityMs = authority ? (goDuration(authority.text) ?? Infinity) : 87_600 * hour;
		if (own && ownMs > authorityMs) {
			yield problemAt(own, t('The certificates would be valid for longer than the CA that signs them.'));
		} else if (own && ownMs > 8760 * hour) {
			yield problemAt(own, t('The certificates would be valid for more than one year.'));
		}
		if (authority && authorityMs !== Infinity && authorityMs > 87_600 * hour) {
			yield problemAt(authority, t('The CA certificates would be valid for more than ten years.'));
		}
	},
});
