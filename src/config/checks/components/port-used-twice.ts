import { t } from '../../../base/localize.ts';
import { configCheck } from '../../analysis/config-check.ts';
import { problemAt } from '../../analysis/config-tree.ts';
import { findConfiguration } from '../../kubeadm/effective-components.ts';
import { listListeners, type Listener } from '../../kubeadm/listeners.ts';

/** The control plane and the kubelet share the network of their node. The second one to open a port fails. */
export default configCheck({
	id: 'config/port-used-twice',
	title: 'Port is already used on the node',
	remedy: 'Use another port.',
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration', 'kubeadm/InitConfiguration', 'kubelet/KubeletConfiguration'],
	*each(root, around) {
		const configuration = findConfiguration(around);
		const { cluster, node, isPart, isCertain } = configuration;
		const all = (cluster ?? node) && isCertain && !isPart ? listListeners(configuration) : [];
		// Defaults come first, so that the written port is the second one.
		const listeners = [...all.filter(({ site }) => !site), ...all.filter(({ site }) => site)];
		const marked = new Set<unknown>();
		for (const [index, listener] of listeners.entries()) {
			const { site, port } = listener;
			const first = listeners.slice(0, index).find(each => each.site !== site && collides(each, listener));
			if (first && site?.document === root.document && !marked.has(site)) {
				marked.add(site);
				yield problemAt(site, t('{0} already listens on port {1}.', first.component, port));
			}
		}
	},
});

function collides(a: Listener, b: Listener): boolean {
	const isAny = [a.host, b.host].some(host => host === '0.0.0.0' || host === '::');
	return a.port === b.port && (isAny || (a.host !== undefined && a.host === b.host));
}
