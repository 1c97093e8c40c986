import { check } from '../../../engine/check.ts';
import { expiryOf } from '../../analysis/certificates.ts';
import { t } from '../../../base/localize.ts';
import { byInstallation, withKubeadm, ifKubeadm, composed } from '../../../procedures/remedy.ts';
import { howToRenew, howToGetKubeconfig } from '../../../procedures/certificate-remedies.ts';

/** After it expires, this kubeconfig no longer works. */
export default check({
	id: 'kubernetes/client-certificate-expires',
	title: 'Client certificate in kubeconfig expires soon or is invalid',
	remedy: withKubeadm(
		composed(
			ifKubeadm,
			'On a control plane node, create a new one with `kubeadm certs renew admin.conf` or `kubeadm kubeconfig user --client-name NAME --org GROUP --config FILE`. Then copy it to your kubeconfig.',
		),
		byInstallation({ usual: howToGetKubeconfig, rancher: howToRenew }),
	),
	severity: 'warning',
	needs: ['kubernetesCertificates', 'now'],
	params: {
		warnDays: {
			default: 30,
			unit: 'days',
			description: 'Days until expiry that cause a warning',
			source: 'Quorum default: one month to plan the renewal',
		},
		errorDays: {
			default: 7,
			unit: 'days',
			description: 'Days until expiry that cause an error',
			source: 'Quorum default: one week to renew',
		},
	},
	*run({ kubernetesCertificates: { client }, now }, { warnDays, errorDays }) {
		if (client === undefined) {
			yield { notApplicable: t('The user in this kubeconfig has no client certificate.') };
			return;
		}
		const expiry = expiryOf(client, now, warnDays, errorDays);
		if (expiry) {
			yield {
				message: t('The client certificate "{0}" {1}.', client.subject, expiry.words),
				severity: expiry.severity,
				subject: { kind: 'cluster' },
			};
		}
		if (!client.clientAuth) {
			yield {
				message: t('The client certificate "{0}" does not have the extended key usage clientAuth.', client.subject),
				severity: 'error',
				subject: { kind: 'cluster' },
			};
		}
	},
});
