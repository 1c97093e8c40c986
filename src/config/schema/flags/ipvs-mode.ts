import { t } from '../../../base/localize.ts';
import { textsAt, type Site } from '../../analysis/config-tree.ts';
import { settingOf } from '../components.ts';
import { readComponents } from '../read-components.ts';

export const ipvsDeprecatedIn = 35;

/** The fields from which an installer sets the mode of kube-proxy. */
const modeFields: Readonly<Record<string, string>> = {
	'kind/Cluster': 'networking.kubeProxyMode',
	kubespray: 'kube_proxy_mode',
	talos: 'cluster.proxy.mode',
	'k0s/ClusterConfig': 'spec.network.kubeProxy.mode',
};

/** The places at which a document selects the ipvs mode of kube-proxy. */
export function findIpvsModes(root: Site): Site[] {
	const field = modeFields[root.document.kind];
	const settings = readComponents(root)
		.filter(({ name }) => name === 'kube-proxy')
		.flatMap(proxy => settingOf(proxy, 'proxy-mode') ?? []);
	return [
		...(field === undefined ? [] : textsAt(root, field).filter(({ text }) => text === 'ipvs')),
		...settings.filter(({ text }) => text === 'ipvs').map(({ site }) => site),
	];
}

/** Source: the warnings of kube-proxy and kubeadm 1.38. */
export function adviseOnIpvs(): { readonly message: string; readonly remedy: string } {
	return {
		message: t('The ipvs mode of kube-proxy is deprecated since Kubernetes 1.35, and will be off by default in 1.40.'),
		remedy: t(
			'Plan a move to the mode "nftables". It needs Linux 5.13 or later, and a network plugin that supports it. Otherwise, use "iptables".',
		),
	};
}
