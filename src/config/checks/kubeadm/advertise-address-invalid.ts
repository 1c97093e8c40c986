import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, setFix, textsAt, type Site } from '../../analysis/config-tree.ts';
import { contains, parseAddress, parseSubnet } from '../../../base/formats/ip.ts';
import { t } from '../../../base/localize.ts';
import type { Fix } from '../../../model/fix.ts';

const loopbacks = [parseSubnet('127.0.0.0/8'), parseSubnet('::1/128')];

/** The API server announces this address to other components. kubeadm accepts only IP addresses. */
export default configCheck({
	id: 'config/advertise-address-invalid',
	title: 'advertiseAddress is not the IP address of a node',
	remedy: 'Set the IP address of the node.',
	severity: 'error',
	kinds: ['kubeadm/InitConfiguration', 'kubeadm/JoinConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(
			root,
			'localAPIEndpoint.advertiseAddress',
			'controlPlane.localAPIEndpoint.advertiseAddress',
		)) {
			const address = parseAddress(site.text);
			if (!address) {
				yield problemAt(site, t('"{0}" is not an IP address.', site.text), { fix: dropPort(root, site, site.text) });
			} else if (loopbacks.some(loopback => loopback && contains(loopback, address))) {
				// kubeadm uses another address of that interface instead, or stops if there is none.
				yield problemAt(
					site,
					t('"{0}" is a loopback address. Other nodes cannot reach it, and kubeadm rejects it.', site.text),
				);
			}
		}
	},
});

/** Only if `bindPort` already has that port, so that the fix loses nothing. */
function dropPort(root: Site, site: Site, text: string): Fix | undefined {
	const [, ipv4, ipv6, port] = /^(?:([\d.]+)|\[([\da-f:]+)\]):(\d+)$/i.exec(text) ?? [];
	const address = ipv4 ?? ipv6 ?? '';
	const bindPort = scalarOf(fieldAt(root, ...site.path.slice(0, -1), 'bindPort'))?.text ?? '6443';
	return port === bindPort && parseAddress(address) ? setFix(t('Use "{0}"', address), site, address) : undefined;
}
