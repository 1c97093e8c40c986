import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, setFix, textsAt, type ScalarSite } from '../../analysis/config-tree.ts';
import type { Outcome } from '../../../model/finding.ts';
import { parseUrl } from '../../../base/formats/url.ts';
import { t } from '../../../base/localize.ts';

/** kubeadm accepts these endpoints, but the API server cannot reach etcd, or the connection is not protected. */
export default configCheck({
	id: 'config/etcd-endpoint-doubtful',
	title: 'External etcd endpoint is insecure or incorrect',
	remedy: 'List each member once, with https:// and its client port (default 2379).',
	severity: 'warning',
	kinds: ['kubeadm/ClusterConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		const sites = textsAt(root, 'etcd.external.endpoints.*');
		for (const [index, site] of sites.entries()) {
			const isTwin = sites.findIndex(other => other.text === site.text) < index;
			yield* isTwin ? [problemAt(site, t('This endpoint is already listed above.'))] : judge(site);
		}
	},
});

function* judge(site: ScalarSite): Generator<Outcome> {
	const url = parseUrl(site.text);
	if (!url || (url.scheme !== 'http' && url.scheme !== 'https')) {
		return;
	}
	if (url.scheme === 'http') {
		yield problemAt(
			site,
			t('With plain HTTP, anyone on the network path can read and change all data of the cluster.'),
		);
	}
	if (url.port === '2380') {
		yield problemAt(site, t('Port 2380 is the etcd peer port. The default client port is 2379.'));
	} else if (url.port === '') {
		const whole = `${site.text}:2379`;
		const isEnd = site.text.endsWith(url.host) && url.hostname !== '' && !url.host.endsWith(':');
		yield problemAt(
			site,
			t('Without a port, {0} is used, but etcd listens on 2379.', url.scheme === 'https' ? 443 : 80),
			{ fix: isEnd ? setFix(t('Use "{0}"', whole), site, whole) : undefined },
		);
	}
	if (url.path !== '') {
		yield problemAt(site, t('An endpoint must not contain a path.'));
	}
}
