import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { parseAddress } from '../../../base/formats/ip.ts';
import { parseUrl, type Url } from '../../../base/formats/url.ts';
import { etcdFlags, type DefaultFlags } from '../../kubeadm/default-flags.ts';
import { effectiveComponents, findConfiguration } from '../../kubeadm/effective-components.ts';
import { unknown } from '../../kubeadm/value.ts';
import { settingOf } from '../../schema/components.ts';
import { findUnmountedPaths } from '../../schema/etcd/etcd-mounts.ts';
import { findMemberListProblems } from '../../schema/etcd/initial-cluster.ts';
import { isSecuritySetting } from '../../../procedures/security-settings.ts';

const own = new Set([
	'name',
	'data-dir',
	'listen-peer-urls',
	'initial-advertise-peer-urls',
	'initial-cluster',
	'initial-cluster-state',
	'cert-file',
	'key-file',
	'trusted-ca-file',
	'peer-cert-file',
	'peer-key-file',
	'peer-trusted-ca-file',
]);

/** These arguments apply to all members, but the values that kubeadm calculates are different for each member. */
export default configCheck({
	id: 'config/etcd-flag-set-by-kubeadm',
	title: 'etcd argument overrides a value that kubeadm sets per member',
	remedy: 'Remove the argument. To change the data directory, set "dataDir".',
	severity: 'warning',
	kinds: ['kubeadm/ClusterConfiguration'],
	*each(root, around) {
		const components = effectiveComponents(root, around);
		const server = components.find(({ name }) => name === 'kube-apiserver');
		for (const process of components.filter(({ name }) => name === 'etcd')) {
			const settings = process.settings.filter(({ source }) => !source);
			// A file for one host, as in kubeadm's guide for a highly available etcd cluster.
			if (['name', 'initial-cluster'].every(flag => settingOf({ settings }, flag))) {
				continue;
			}
			// Other rules report these as errors.
			const marked = [...findMemberListProblems(process), ...findUnmountedPaths(process)].map(({ anchor }) =>
				anchor?.kind === 'field' ? anchor.path.join() : '',
			);
			const defaults = etcdFlags(findConfiguration(around), unknown('version'));
			for (const { flag, nameSite, namePart, site, text } of settings) {
				if (own.has(flag) && !isSameOnAll(defaults[flag], text) && !marked.includes(site.path.join())) {
					yield problemAt(nameSite, t('kubeadm sets "{0}" itself, with a different value for each member.', flag), {
						part: namePart,
						...(isSecuritySetting(flag) && {
							remedy: t('Put your file at the path that kubeadm uses, on each node, and set that path here.'),
						}),
					});
				}
			}
			const listen = settingOf({ settings }, 'listen-client-urls');
			const urls = server?.pod?.flags.find(({ name, setting }) => name === 'etcd-servers' && !setting)?.value.text;
			if (listen?.text !== undefined && urls?.split(',').every(url => isUnserved(url, listen.text ?? ''))) {
				yield problemAt(
					listen.site,
					t('The API server connects to {0}, but etcd does not listen on that address.', urls),
					{ remedy: t('Add that URL to listen-client-urls, or remove the argument.') },
				);
			}
		}
	},
});

function isSameOnAll(ofKubeadm: DefaultFlags[string], text: string | undefined): boolean {
	return typeof ofKubeadm === 'object' && ofKubeadm.onOtherNodes === undefined && ofKubeadm.text === text;
}

/** Whether a URL has an IP address or the loopback address, and none of `listenUrls` serves it. */
function isUnserved(url: string, listenUrls: string): boolean {
	const parse = (text: string) => parseUrl(text.trim().replace(/<loopback address>|localhost|\[::1\]/, '127.0.0.1'));
	const wanted = parse(url);
	const serves = (own: Url | undefined) =>
		own?.scheme === wanted?.scheme &&
		own?.port === wanted?.port &&
		[wanted?.hostname, '0.0.0.0', '::'].includes(own?.hostname);
	return parseAddress(wanted?.hostname ?? '') !== undefined && !listenUrls.split(',').map(parse).some(serves);
}
