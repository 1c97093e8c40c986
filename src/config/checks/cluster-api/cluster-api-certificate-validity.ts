import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { controlPlaneOf, kubeadmKinds, kubeadmSpecOf, integerAt } from '../../schema/cluster-api/cluster-api.ts';

/** A certificate is not valid for longer than its CA, and one that is renewed too early causes constant rollouts. */
export default configCheck({
	id: 'config/cluster-api-certificate-validity',
	title: 'Certificate validity periods conflict',
	remedy: 'Make the CA valid for longer than its certificates, and renew the certificates before they expire.',
	// Source: the webhooks of KubeadmConfig and KubeadmControlPlane.
	severity: 'error',
	kinds: kubeadmKinds,
	*each(root) {
		const cluster = kubeadmSpecOf(root);
		const own = cluster && fieldAt(cluster, 'clusterConfiguration', 'certificateValidityPeriodDays');
		const authority = cluster && fieldAt(cluster, 'clusterConfiguration', 'caCertificateValidityPeriodDays');
		const days = integerAt(own);
		// kubeadm's defaults: ten years for a CA and one year for other certificates.
		const authorityDays = integerAt(authority) ?? (authority ? undefined : 3650);
		if (own && days !== undefined && authorityDays !== undefined && days > authorityDays) {
			yield problemAt(own, t('The validity of {0} days is longer than the {1} days of the CA.', days, authorityDays));
		}
		const plane = controlPlaneOf(root);
		const before = plane && fieldAt(plane.spec, 'rollout', 'before', 'certificatesExpiryDays');
		const renewal = integerAt(before);
		const validity = days ?? (own ? undefined : 365);
		if (before && renewal !== undefined && validity !== undefined && renewal >= validity) {
			yield problemAt(before, t('Certificates with a validity of {0} days would be renewed immediately.', validity));
		}
	},
});
