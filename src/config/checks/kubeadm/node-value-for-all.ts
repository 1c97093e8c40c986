import { configCheck } from '../../analysis/config-check.ts';
import { fieldAt, isSet, problemAt } from '../../analysis/config-tree.ts';
import { parseAddress } from '../../../base/formats/ip.ts';
import { t } from '../../../base/localize.ts';
import { componentsOf, settingOf } from '../../schema/components.ts';
import { parseUrl } from '../../../base/formats/url.ts';

/** Flags whose value is an address of the node. */
const ofNode: Readonly<Record<string, readonly string[]>> = {
	'kube-apiserver': ['advertise-address', 'bind-address'],
	'kube-controller-manager': ['bind-address'],
	'kube-scheduler': ['bind-address'],
	// Another rule reports the peer URLs.
	etcd: ['listen-client-urls', 'listen-client-http-urls', 'listen-metrics-urls', 'advertise-client-urls'],
};

/** Addresses that are valid on every node. */
const ofEveryNode = /^(?:0\.0\.0\.0|127\.\d+\.\d+\.\d+|::1?)$/;

/** A ClusterConfiguration applies to all control-plane nodes, so the others would get the address of the first one. */
export default configCheck({
	id: 'config/node-value-for-all',
	title: 'Address of one node is set for all nodes',
	remedy:
		'Remove the argument. Set localAPIEndpoint.advertiseAddress in the InitConfiguration or JoinConfiguration of each node.',
	// Source: kubeadm issue 3175.
	severity: 'warning',
	kinds: ['kubeadm/ClusterConfiguration'],
	*each(root, around) {
		// Without a control-plane endpoint, kubeadm accepts only one control-plane node.
		if ((!root.document.isPart || root.document.isUnfinished) && !isSet(fieldAt(root, 'controlPlaneEndpoint'))) {
			return;
		}
		for (const component of componentsOf(root, around)) {
			const { name, settings } = component;
			// A file for one host, as in kubeadm's guide for a highly available etcd cluster.
			const isForOneHost = name === 'etcd' && settingOf(component, 'name') && settingOf(component, 'initial-cluster');
			for (const { flag, text = '', site } of isForOneHost ? [] : settings) {
				const address = ofNode[name]?.includes(flag)
					? addressesIn(text).find(each => !ofEveryNode.test(each))
					: undefined;
				if (address !== undefined) {
					const message = t('Every control plane node gets "{0}" {1}, the address of one node.', flag, address);
					const remedy = t(
						'Remove the argument, or set it for each node with a patch of kubeadm. etcd cannot bind the address of another node.',
					);
					yield problemAt(site, message, name === 'etcd' ? { remedy } : {});
				}
			}
		}
	},
});

/** The IP addresses in a value, which can be a list of URLs. */
function addressesIn(text: string): string[] {
	return text
		.split(',')
		.map(item => (item.includes('://') ? (parseUrl(item.trim())?.hostname ?? '') : item).replace(/^\[|\]$/g, ''))
		.filter(host => parseAddress(host));
}
