import { check } from '../../../engine/check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { namedCertificates } from '../../schema/certificate-settings.ts';

/** Flags with a certificate, and the flag in the same file with the CA that verifies it. */
const authorities: Readonly<Record<string, string>> = {
	'cert-file': 'trusted-ca-file',
	'peer-cert-file': 'peer-trusted-ca-file',
	'etcd-certfile': 'etcd-cafile',
};

/** Members only accept certificates that are signed by their trusted CA. */
export default check({
	id: 'config/certificate-file-issuer',
	title: 'Certificate file is signed by a different CA',
	remedy: 'Use a certificate that this CA signed, or the CA that signed this certificate.',
	severity: 'warning',
	comparesFiles: true,
	needs: ['documents', 'targets', 'certificateFiles'],
	*run({ documents, targets, certificateFiles }) {
		const named = namedCertificates(certificateFiles, documents, targets);
		if (named.length === 0) {
			yield { notApplicable: t('None of the referenced certificate files was found.') };
		}
		for (const { certificate, flag, document, site } of named) {
			const authority = named.find(other => other.document === document && other.flag === authorities[flag]);
			if (authority && authority.certificate.subject !== certificate.issuer) {
				yield problemAt(
					site,
					t(
						'The certificate is signed by "{0}", but the trusted CA is "{1}".',
						certificate.issuer,
						authority.certificate.subject,
					),
				);
			}
		}
	},
});
