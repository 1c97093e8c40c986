import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt } from '../../analysis/config-tree.ts';
import { parseAddress } from '../../../base/formats/ip.ts';
import { isPort, isSubdomain, splitHostPort } from '../../../base/formats/names.ts';
import { t } from '../../../base/localize.ts';

/** All nodes and clients use this address for the API servers. Changing it later requires new certificates. */
export default configCheck({
	id: 'config/control-plane-endpoint-invalid',
	title: 'controlPlaneEndpoint is invalid',
	remedy: 'Set a DNS name or an IP address, and a port if it is not 6443. Do not add a scheme or path.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(root, 'controlPlaneEndpoint')) {
			if (!isEndpoint(site.text)) {
				const plain = site.text
					.trim()
					.replace(/^https?:\/\//, '')
					.replace(/\/.*$/, '');
				const fix = isEndpoint(plain) ? setFix(t('Use "{0}"', plain), site, plain) : undefined;
				yield problemAt(site, t('"{0}" is not a valid host and port.', site.text), { fix });
			}
		}
	},
});

function isEndpoint(text: string): boolean {
	const { host, port } = splitHostPort(text) ?? { host: text, port: '' };
	return (port === '' || isPort(port)) && (parseAddress(host) !== undefined || isSubdomain(host));
}
