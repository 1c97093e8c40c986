import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt } from '../../analysis/config-tree.ts';
import { subnetSize } from '../../../base/formats/ip.ts';
import { subnetListOf } from '../../analysis/subnets.ts';
import { t } from '../../../base/localize.ts';

/** Services get their addresses from this subnet. */
export default configCheck({
	id: 'config/service-subnet-invalid',
	title: 'Service subnet is invalid',
	remedy: 'Set one CIDR, or one IPv4 and one IPv6 CIDR separated by a comma without a space, for example 10.96.0.0/12.',
	// Source: kubeadm's ValidateIPNetFromString and ValidateServiceSubnetSize.
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	fixIsRemedy: true,
	*each(root) {
		for (const site of textsAt(root, 'networking.serviceSubnet')) {
			const { subnets, problem, fix } = subnetListOf(site);
			if (problem !== undefined) {
				yield problemAt(site, problem, { fix });
			}
			for (const subnet of subnets) {
				if (subnetSize(subnet) < 10) {
					yield problemAt(
						site,
						t('The Service subnet has only {0} addresses. At least 10 are required.', subnetSize(subnet)),
					);
				} else if (subnet.width - subnet.mask > 20) {
					yield problemAt(
						site,
						t('The Service subnet /{0} is too large. The largest allowed is /{1}.', subnet.mask, subnet.width - 20),
					);
				}
			}
		}
	},
});
