import { isHttp } from '../../base/hosts.ts';
import { conditionOf, itemsOf, numberOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import { componentIn, type Machine } from '../analysis/machine.ts';
import { findFiles, writeUrl, type Target } from './targets.ts';

/** A firewall rule is usually the same for many nodes. Quorum default. */
const maxKubelets = 6;

/** The default of `--kubelet-preferred-address-types`. */
const addressTypes = 'Hostname,InternalDNS,InternalIP,ExternalDNS,ExternalIP';

/** The kubelets of ready nodes, as the API server of this host reaches them. Those of the hosts that were read come first. */
export function listKubelets({ state }: Machine, all: readonly Machine[], nodes: readonly KubeObject[]): Target[] {
	const server = componentIn(state, 'kube-apiserver');
	// With an egress selector, the API server uses a tunnel.
	if (!server || state.distribution !== 'kubeadm' || server.flags['egress-selector-config-file']) {
		return [];
	}
	const flags = ['kubelet-certificate-authority', 'kubelet-client-certificate', 'kubelet-client-key'];
	const credentials = findFiles(server, state, flags);
	const types = (server.flags['kubelet-preferred-address-types'] ?? addressTypes).split(',');
	const findHost = ({ metadata }: KubeObject) => all.find(each => each.state.nodeName === metadata.name);
	const ready = nodes.filter(
		node => node.metadata.name !== state.nodeName && conditionOf(node, 'Ready')?.status === 'True',
	);
	return [...ready.filter(findHost), ...ready.filter(node => !findHost(node))]
		.slice(0, maxKubelets)
		.flatMap((node): Target[] => {
			const addresses = itemsOf(node, 'status', 'addresses');
			const [entry] = types.flatMap(type => addresses.filter(each => textOf(each, 'type') === type));
			const [address, port] = [
				textOf(entry, 'address') ?? '',
				numberOf(node, 'status', 'daemonEndpoints', 'kubeletEndpoint', 'Port'),
			];
			const url = port && /^[\w.:-]+$/.test(address) ? writeUrl(address, port) : '';
			const name = findHost(node)?.name ?? node.metadata.name;
			return isHttp(url) ? [{ service: 'kubelet', url, name, isNeeded: true, credentials }] : [];
		});
}
