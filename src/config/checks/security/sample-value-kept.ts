import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt, type ScalarSite } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';

/** `kubeadm config print` fills required fields with sample values. They pass validation, but fit no cluster. */
export default configCheck({
	id: 'config/sample-value-kept',
	title: 'Field still has the sample value of kubeadm',
	remedy: 'Set the value for your cluster.',
	severity: 'warning',
	kinds: ['kubeadm/InitConfiguration', 'kubeadm/JoinConfiguration'],
	*each(root) {
		const find = (sample: string, ...patterns: readonly string[]): ScalarSite[] =>
			textsAt(root, ...patterns).filter(({ text }) => text === sample);
		const addresses = ['localAPIEndpoint.advertiseAddress', 'controlPlane.localAPIEndpoint.advertiseAddress'];
		for (const site of find('1.2.3.4', ...addresses)) {
			yield problemAt(site, t('{0} is the sample address of kubeadm. etcd cannot listen on it.', site.text), {
				remedy: t('Set the IP address of the node.'),
			});
		}
		for (const site of find('kube-apiserver:6443', 'discovery.bootstrapToken.apiServerEndpoint')) {
			yield problemAt(site, t('{0} is the sample endpoint of kubeadm.', site.text), {
				remedy: t('Run `kubeadm token create --print-join-command` on a control plane node to get the values.'),
			});
		}
		// A file for joining must have the token that the cluster has, whichever that is.
		for (const site of find('abcdef.0123456789abcdef', 'bootstrapTokens.*.token')) {
			yield problemAt(
				site,
				t('This is the sample token of kubeadm. Anyone who reaches the API server can add a node.'),
				{
					remedy: t('Use the output of `kubeadm token generate`, or remove "token" to get a random one.'),
				},
			);
		}
		for (const site of find('node', 'nodeRegistration.name')) {
			yield problemAt(site, t('"{0}" is the sample name of kubeadm.', site.text), {
				severity: 'info',
				remedy: t('Remove "name" to use the hostname.'),
			});
		}
	},
});
