import { configCheck, type Surroundings } from '../../analysis/config-check.ts';
import { fieldAt, problemAt, scalarOf, textsAt } from '../../analysis/config-tree.ts';
import { contains, parseAddress, type Subnet } from '../../../base/formats/ip.ts';
import { subnetListOf } from '../../analysis/subnets.ts';
import { findConfiguration } from '../../kubeadm/effective-components.ts';
import { knownSubnets } from '../../kubeadm/value.ts';
import { settingOf } from '../../schema/components.ts';
import { argumentsAt } from '../../schema/settings.ts';
import { t } from '../../../base/localize.ts';

/** Pods send DNS queries to this address. It belongs to a Service, so it must be in the Service subnet. */
export default configCheck({
	id: 'config/cluster-dns-outside',
	title: 'Cluster DNS address is outside the Service subnet',
	remedy: 'Use the tenth address of the Service subnet.',
	severity: 'warning',
	kinds: ['kubelet/KubeletConfiguration', 'kubeadm/InitConfiguration', 'k3s'],
	*each(root, around) {
		const services =
			root.document.kind === 'k3s'
				? textsAt(root, 'service-cidr', 'service-cidr.*').flatMap(site => subnetListOf(site).subnets)
				: readServiceSubnets(around);
		const flag = settingOf(
			{ settings: argumentsAt(fieldAt(root, 'nodeRegistration', 'kubeletExtraArgs')) },
			'cluster-dns',
		);
		const sites = [
			...textsAt(root, 'clusterDNS.*', 'cluster-dns', 'cluster-dns.*'),
			...[scalarOf(flag?.site)].filter(each => each !== undefined),
		];
		for (const site of services.length > 0 ? sites : []) {
			const address = parseAddress(site.text);
			// NodeLocal DNSCache uses a link-local address.
			const isLocal = site.text.startsWith('169.254.') || /^fe80:/i.test(site.text);
			if (address && !isLocal && !services.some(service => contains(service, address))) {
				yield problemAt(site, t('{0} is not in the Service subnet.', site.text));
			}
		}
	},
});

function readServiceSubnets(around: Surroundings): Subnet[] {
	const { cluster, serviceSubnet } = findConfiguration(around);
	return cluster ? knownSubnets(serviceSubnet) : [];
}
