import { configCheck } from '../analysis/config-check.ts';
import { isOpaque, problemAt, textsAt } from '../analysis/config-tree.ts';
import { subnetListOf } from '../analysis/subnets.ts';
import { t } from '../../base/localize.ts';
import { componentsOf, settingOf } from '../schema/components.ts';
import { switchOf } from '../analysis/go-scalar.ts';
import { goNumber } from '../../base/formats/go-values.ts';

/** Each node gets a part of this subnet for its pods, so the subnet must be larger than the part. */
export default configCheck({
	id: 'config/pod-subnet-invalid',
	title: 'Pod subnet is invalid',
	remedy:
		'Set one CIDR, or one IPv4 and one IPv6 CIDR separated by a comma without a space, large enough for all nodes.',
	// Source: kubeadm's ValidatePodSubnetNodeMask.
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration'],
	*each(root, around) {
		const [manager] = componentsOf(root, around, 'kube-controller-manager');
		for (const site of textsAt(root, 'networking.podSubnet')) {
			const { subnets, problem, fix } = subnetListOf(site);
			const argument = (name: string) => manager && settingOf(manager, name);
			if (problem !== undefined) {
				yield problemAt(site, problem, { fix });
			}
			if (switchOf(argument('allocate-node-cidrs')?.text) === false) {
				continue;
			}
			for (const { mask, width } of subnets) {
				const given = argument(width === 32 ? 'node-cidr-mask-size-ipv4' : 'node-cidr-mask-size-ipv6');
				const nodeMask = given ? (goNumber(given.text) ?? NaN) : width === 32 ? 24 : 64;
				if (isOpaque(given?.site)) {
					continue;
				}
				if (!Number.isInteger(nodeMask)) {
					yield problemAt(given?.site ?? site, t('The node CIDR mask size is not an integer.'));
					continue;
				}
				if (mask > nodeMask) {
					yield problemAt(
						site,
						t('The pod subnet /{0} is smaller than the /{1} subnet of a single node.', mask, nodeMask),
					);
				} else if (nodeMask - mask > 16) {
					yield problemAt(
						site,
						t(
							'The pod subnet /{0} is too large for /{1} node subnets: the masks may differ by at most 16 bits.',
							mask,
							nodeMask,
						),
					);
				} else if (mask === nodeMask) {
					const message = t(
						'The pod subnet /{0} is large enough for only one node, because each node gets a /{1}.',
						mask,
						nodeMask,
					);
					yield problemAt(site, message, { severity: 'warning' });
				}
			}
		}
	},
});
