import { check } from '../../../engine/check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';
import { namedCertificates, flagValue, type NamedCertificate } from '../../schema/certificate-settings.ts';

/** Flags with the addresses at which clients connect to the owner of a certificate. */
const reached: Readonly<Record<string, string>> = {
	'cert-file': 'advertise-client-urls',
	'peer-cert-file': 'initial-advertise-peer-urls',
	'tls-cert-file': 'advertise-address',
};

/** Clients reject a certificate that does not list the name they connect to. */
export default check({
	id: 'config/certificate-file-names',
	title: 'Certificate file lacks a SAN or an extended key usage',
	remedy:
		'Reissue the certificate with all names and addresses that clients use: set serverCertSANs, peerCertSANs or certSANs. With kubeadm, move the certificate and its key aside, and run `kubeadm init phase certs etcd-server --config FILE` (or the phase etcd-peer or apiserver).',
	severity: 'error',
	comparesFiles: true,
	needs: ['documents', 'targets', 'certificateFiles'],
	*run({ documents, targets, certificateFiles }) {
		const named = namedCertificates(certificateFiles, documents, targets);
		if (named.length === 0) {
			yield { notApplicable: t('None of the referenced certificate files was found.') };
		}
		for (const each of named) {
			const { certificate, flag, site } = each;
			const lacking = hostsOf(each).find(host => !certificate.names.some(name => isNamed(host, name)));
			if (lacking !== undefined) {
				yield problemAt(
					site,
					t(
						'The certificate is not valid for {1}. Names in the certificate: {0}.',
						certificate.names.slice(0, 6).join(', ') || t('none'),
						lacking,
					),
				);
			} else if (/^(?:peer-)?cert-file$|^tls-cert-file$/.test(flag) && !certificate.serverAuth) {
				yield problemAt(site, t('The certificate does not have the extended key usage for server authentication.'));
			} else if (/^(?:etcd-certfile|peer-cert-file)$/.test(flag) && !certificate.clientAuth) {
				yield problemAt(site, t('The certificate does not have the extended key usage for client authentication.'));
			}
		}
	},
});

function hostsOf(named: NamedCertificate): string[] {
	const value = flagValue(named, reached[named.flag] ?? '') ?? '';
	return value
		.split(',')
		.map(text => parseUrl(text.trim())?.hostname || (/^[\w.:-]+$/.test(text) && !text.includes('//') ? text : ''))
		.filter(host => host !== '');
}

function isNamed(host: string, name: string): boolean {
	const wanted = host.toLowerCase();
	const own = name.toLowerCase();
	return wanted === own || (own.startsWith('*.') && wanted.slice(wanted.indexOf('.')) === own.slice(1));
}
