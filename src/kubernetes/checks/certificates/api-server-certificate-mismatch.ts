import { check } from '../../../engine/check.ts';
import { flagAnchor } from '../../analysis/problem.ts';
import { t } from '../../../base/localize.ts';
import { withKubeadm, ifKubeadm, composed } from '../../../procedures/remedy.ts';
import { howToNameApiServer } from '../../../procedures/certificate-remedies.ts';

/** Clients that verify the certificate reject the connection. */
export default check({
	id: 'kubernetes/api-server-certificate-mismatch',
	title: 'API server certificate fails verification',
	remedy: withKubeadm(
		composed(
			ifKubeadm,
			'Add the name to apiServer.certSANs in the kubeadm configuration FILE. On one control plane node at a time, move apiserver.crt and apiserver.key aside, and run `kubeadm init phase certs apiserver --config FILE`. A renewal keeps the old names.',
		),
		howToNameApiServer,
	),
	severity: 'error',
	needs: ['kubernetesCertificates'],
	*run({ kubernetesCertificates: { handshake, server } }) {
		if (handshake === undefined) {
			yield server.startsWith('https:')
				? { unknown: t('The server did not present a certificate.') }
				: { notApplicable: t('The connection to the API server does not use TLS.') };
			return;
		}
		if (handshake.isUnverified) {
			yield { notApplicable: t('This connection does not verify the certificate of the API server.') };
			return;
		}
		const { nameMismatch, untrusted } = handshake;
		const about = { subject: { kind: 'cluster' }, anchor: flagAnchor('kube-apiserver', 'tls-cert-file') } as const;
		if (nameMismatch !== undefined) {
			yield { message: t('The certificate is not valid for {0}: {1}', server, nameMismatch), ...about };
		}
		if (untrusted !== undefined) {
			yield {
				message: t('The certificate of {0} is not signed by the CA in the kubeconfig: {1}', server, untrusted),
				remedy: t('Set the CA certificate of this cluster in the kubeconfig.'),
				...about,
			};
		}
	},
});
