import { check } from '../../../engine/check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { kubeconfigCertificates, namedCertificates } from '../../schema/certificate-settings.ts';
import { certificateAge, limitsInDays } from '../../../model/certificate-age.ts';

/** The component uses the certificate itself, unlike one in the kubeconfig of an administrator. */
const ofComponent = { isOfComponent: true };

/** Other components reject an expired certificate. */
export default check({
	id: 'config/certificate-file-expired',
	title: 'Certificate file has expired or expires soon',
	remedy:
		'Renew the certificate. If kubeadm created it, run `quorum certs renew --unlock` as root on its node: it backs up the files, runs `kubeadm certs renew all` and restarts the control plane. That does not renew a CA.',
	severity: 'error',
	comparesFiles: true,
	needs: ['documents', 'targets', 'certificateFiles', 'now'],
	params: {
		days: {
			default: 30,
			unit: 'days',
			description: 'Days until expiry that cause a warning',
			source: 'kubeadm certificates are valid for one year and are renewed at each upgrade, three times a year',
		},
	},
	*run({ documents, targets, certificateFiles, now }, { days }) {
		const limits = limitsInDays(days);
		const named = namedCertificates(certificateFiles, documents, targets);
		const embedded = kubeconfigCertificates(certificateFiles, documents, targets);
		if (named.length + embedded.length === 0) {
			yield { notApplicable: t('None of the referenced certificate files was found.') };
		}
		for (const { certificate, site } of named) {
			const until = certificate.notAfter.slice(0, 10);
			const { state, leftDays: left } = certificateAge(certificate, now, limits);
			if (state === 'expired') {
				yield { ...problemAt(site, t('This certificate expired on {0}.', until)), data: ofComponent };
			} else if (state === 'not-yet-valid') {
				const message = t('This certificate is not valid before {0}.', certificate.notBefore.slice(0, 10));
				yield { ...problemAt(site, message), data: ofComponent };
			} else if (state === 'expiring') {
				yield problemAt(site, t('This certificate expires on {0}, in {1} days.', until, left), { severity: 'warning' });
			}
		}
		for (const { certificate, site, kubeconfig } of embedded) {
			const until = certificate.notAfter.slice(0, 10);
			const { state, leftDays: left } = certificateAge(certificate, now, limits);
			if (state === 'expired') {
				yield problemAt(site, t('The client certificate in {0} expired on {1}.', kubeconfig, until));
			} else if (state === 'not-yet-valid') {
				const from = certificate.notBefore.slice(0, 10);
				yield problemAt(site, t('The client certificate in {0} is not valid before {1}.', kubeconfig, from));
			} else if (state === 'expiring') {
				const message = t('The client certificate in {0} expires on {1}, in {2} days.', kubeconfig, until, left);
				yield problemAt(site, message, { severity: 'warning' });
			}
		}
	},
});
