import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { problemAt, textsAt, type Site } from '../../analysis/config-tree.ts';
import { contains, overlap, parseAddress, type Subnet } from '../../../base/formats/ip.ts';
import { subnetListOf } from '../../analysis/subnets.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';
import { findConfiguration } from '../../kubeadm/effective-components.ts';
import { findArgument, readExtraArgs } from '../../kubeadm/extra-args.ts';
import { knownSubnets, knownText, readField } from '../../kubeadm/value.ts';

/** Fields with the subnets of Services and pods, by kind of document. Another rule judges Cluster API. */
const fields: Readonly<Record<string, readonly [services: string, pods: string]>> = {
	'kind/Cluster': ['networking.serviceSubnet', 'networking.podSubnet'],
	k3s: ['service-cidr', 'cluster-cidr'],
	kubespray: ['kube_service_addresses', 'kube_pods_subnet'],
	talos: ['cluster.network.serviceSubnets', 'cluster.network.podSubnets'],
};

/** If an address belongs to two of a pod, a Service and a node, only one of them is reachable. */
export default configCheck({
	id: 'config/subnets-overlap',
	title: 'Subnets of pods, Services or nodes overlap',
	remedy: 'Use separate subnets for pods, Services and nodes.',
	severity: 'warning',
	kinds: [...Object.keys(fields), 'kubeadm/ClusterConfiguration'],
	*each(root, around) {
		const [ofServices, ofPods] = fields[root.document.kind] ?? [];
		if (ofServices === undefined || ofPods === undefined) {
			yield* judgeKubeadm(root, around);
			return;
		}
		const services = textsAt(root, ofServices, `${ofServices}.*`).flatMap(site => subnetListOf(site).subnets);
		for (const site of textsAt(root, ofPods, `${ofPods}.*`)) {
			if (subnetListOf(site).subnets.some(pods => services.some(service => overlap(pods, service)))) {
				yield problemAt(site, t('This subnet overlaps with the Service subnet.'));
			}
		}
	},
});

function* judgeKubeadm(root: Site, around: Surroundings): Generator<Problem> {
	const { cluster, node, podSubnet, serviceSubnet, address } = findConfiguration(around);
	if (root.document !== cluster?.document) {
		return;
	}
	const endpoint = readField(cluster, 'controlPlaneEndpoint');
	const nodeIp = findArgument(readExtraArgs(node, 'nodeRegistration.kubeletExtraArgs'), 'node-ip');
	const hosts = [
		address,
		...(nodeIp?.text.split(',').map(text => ({ ...nodeIp, text })) ?? []),
		endpoint && { ...endpoint, text: endpoint.text.replace(/^\[(.*)\].*|^([^:]*):\d+$/, '$1$2') },
	];
	const findHost = (subnets: readonly Subnet[]) =>
		hosts.find(host => {
			const parsed = parseAddress(knownText(host) ?? '');
			return parsed && subnets.some(subnet => contains(subnet, parsed));
		});
	const [pods, services] = [knownSubnets(podSubnet), knownSubnets(serviceSubnet)];
	const [podSite, serviceSite] = [podSubnet?.sites[0], serviceSubnet.sites[0]];
	const [inPods, inServices] = [findHost(pods), findHost(services)];
	if (podSite && pods.some(subnet => services.some(service => overlap(subnet, service)))) {
		yield problemAt(
			podSite,
			serviceSite
				? t('This subnet overlaps with the Service subnet.')
				: t('This subnet overlaps with the default Service subnet {0}.', serviceSubnet.text),
		);
	} else if (podSite && inPods) {
		yield problemAt(podSite, t('This subnet contains {0}, an address of the control plane.', inPods.text));
	}
	if (serviceSite && inServices) {
		yield problemAt(serviceSite, t('This subnet contains {0}, an address of the control plane.', inServices.text));
	} else if (inServices?.sites[0]) {
		const message = t('{0} is in the default Service subnet {1}.', inServices.text, serviceSubnet.text);
		yield problemAt(inServices.sites[0], message);
	}
}
