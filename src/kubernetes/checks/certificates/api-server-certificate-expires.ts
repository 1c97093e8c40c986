import { check } from '../../../engine/check.ts';
import { expiryOf } from '../../analysis/certificates.ts';
import { flagAnchor } from '../../analysis/problem.ts';
import { t } from '../../../base/localize.ts';
import { withKubeadm, ifKubeadm, composed } from '../../../procedures/remedy.ts';
import { howToRenew } from '../../../procedures/certificate-remedies.ts';

/** After it expires, no client can connect to the API server, including the control plane itself. */
export default check({
	id: 'kubernetes/api-server-certificate-expires',
	title: 'API server certificate is expired or expires soon',
	remedy: withKubeadm(
		composed(
			ifKubeadm,
			'On one control plane node at a time, run `kubeadm certs renew apiserver`, then restart the kube-apiserver static pod.',
		),
		howToRenew,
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
	*run({ kubernetesCertificates: { handshake, authorities, server }, now }, { warnDays, errorDays }) {
		if (handshake === undefined) {
			yield server.startsWith('https:')
				? { unknown: t('The server did not present a certificate.') }
				: { notApplicable: t('The connection to the API server does not use TLS.') };
			return;
		}
		const shown = handshake.chain.map((certificate, index) => ({
			certificate,
			what:
				index === 0
					? t('The certificate of the API server {0}', server)
					: t('The CA certificate "{0}"', certificate.subject),
		}));
		const known = new Set(handshake.chain.map(({ subject }) => subject));
		const given = authorities
			.filter(({ subject }) => !known.has(subject))
			.map(certificate => ({ certificate, what: t('The CA certificate "{0}"', certificate.subject) }));
		for (const { certificate, what } of [...shown, ...given]) {
			const expiry = expiryOf(certificate, now, warnDays, errorDays);
			if (expiry) {
				yield {
					message: `${what} ${expiry.words}.`,
					severity: expiry.severity,
					subject: { kind: 'cluster' },
					anchor: flagAnchor('kube-apiserver', 'tls-cert-file', 'client-ca-file'),
				};
			}
		}
	},
});
