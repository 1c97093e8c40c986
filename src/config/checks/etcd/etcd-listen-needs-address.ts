import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { parseAddress } from '../../../base/formats/ip.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';
import { etcdKinds, etcdProcessesOf } from '../../schema/components.ts';

const flags = ['listen-client-urls', 'listen-peer-urls', 'listen-client-http-urls', 'listen-metrics-urls'];

/** etcd does not start if a listen URL contains a host name. */
export default configCheck({
	id: 'config/etcd-listen-needs-address',
	title: 'etcd listen URL contains a host name',
	remedy: 'Use an IP address, or 0.0.0.0 for all addresses.',
	// Source: etcd's embed.checkBindURLs.
	severity: 'error',
	kinds: etcdKinds,
	*each(root, around) {
		for (const { settings } of etcdProcessesOf(root, around)) {
			for (const { flag, text, site } of settings) {
				const urls = flags.includes(flag) ? (text ?? '').split(',').map(url => parseUrl(url.trim())) : [];
				const named = urls.find(url => url && /^https?$/.test(url.scheme) && isName(url.hostname));
				// The metrics listener is not checked by etcd.
				if (named && flag !== 'listen-metrics-urls') {
					yield problemAt(site, t('"{0}" is a host name, not an IP address.', named.hostname));
				}
			}
		}
	},
});

function isName(host: string): boolean {
	return host !== '' && host !== 'localhost' && !parseAddress(host);
}
