import { configCheck } from '../../analysis/config-check.ts';
import { problemAt, textsAt, type Site } from '../../analysis/config-tree.ts';
import { subnetListOf } from '../../analysis/subnets.ts';
import { t } from '../../../base/localize.ts';
import { parseSubnet, type Subnet } from '../../../base/formats/ip.ts';
import type { Problem } from '../../../model/finding.ts';
import { effectiveComponents } from '../../kubeadm/effective-components.ts';
import { settingOf, type Component } from '../../schema/components.ts';
import { holds, mayHold } from '../../schema/flags/flag-rules.ts';
import { switchOf } from '../../analysis/go-scalar.ts';
import { goNumber } from '../../../base/formats/go-values.ts';
import type { Setting } from '../../schema/settings.ts';

/** Each node gets a part of this subnet for its pods, so the subnet must be larger than the part. */
export default configCheck({
	id: 'config/pod-subnet-invalid',
	title: 'Pod subnet is invalid',
	remedy:
		'Set one CIDR, or one IPv4 and one IPv6 CIDR separated by a comma without a space, large enough for all nodes.',
	// Source: kubeadm's ValidatePodSubnetNodeMask, and NewNodeIpamController of the controller manager.
	severity: 'error',
	kinds: ['kubeadm/ClusterConfiguration', 'static-pod'],
	*each(root, around) {
		const [site] = textsAt(root, 'networking.podSubnet');
		const { subnets = [], problem, fix } = site ? subnetListOf(site) : {};
		if (site && problem !== undefined) {
			yield problemAt(site, problem, { fix });
		}
		for (const manager of effectiveComponents(root, around, 'kube-controller-manager')) {
			if (switchOf(settingOf(manager, 'allocate-node-cidrs')?.text) !== false) {
				const refused = site ? subnets.flatMap(subnet => judgeAsKubeadm(manager, subnet, site) ?? []) : [];
				yield* refused.length > 0 ? refused : judgeAsManager(manager, site);
			}
		}
	},
});

/** kubeadm reads only the flag of each IP family, and not `node-cidr-mask-size`. */
function judgeAsKubeadm(manager: Component, { mask, width }: Subnet, site: Site): Problem | undefined {
	const given = settingOf(manager, familyFlag(width));
	const nodeMask = given ? goNumber(given.text) : defaultMask(width);
	if (nodeMask === undefined || !Number.isInteger(nodeMask)) {
		return given?.text === undefined
			? undefined
			: problemAt(given.site, t('The node CIDR mask size is not an integer.'));
	}
	const message = describeMasks(mask, nodeMask, true);
	return message === undefined ? undefined : problemAt(site, message);
}

function* judgeAsManager(manager: Component, podSubnet: Site | undefined): Generator<Problem> {
	const range = settingOf(manager, 'cluster-cidr');
	const site = range?.site ?? podSubnet;
	const subnets = (range ? range.text : podSubnet && textsAt(manager.root, 'networking.podSubnet')[0]?.text)?.split(
		',',
	);
	const isOff = ['nodeipam', 'node-ipam-controller'].some(name => mayHold(manager, `controllers=-${name}`));
	if (!site || isOff || !(podSubnet ?? holds(manager, 'allocate-node-cidrs'))) {
		return;
	}
	// Another rule reports one size for two families.
	const common = subnets?.length === 1 ? settingOf(manager, 'node-cidr-mask-size') : undefined;
	for (const subnet of subnets?.flatMap(text => parseSubnet(text) ?? []) ?? []) {
		yield* judgeNodeMask(site, subnet, settingOf(manager, familyFlag(subnet.width)) ?? common);
	}
}

/** `given` is the flag that sets the size of the subnet of a node. */
function* judgeNodeMask(site: Site, { mask, width }: Subnet, given: Setting | undefined): Generator<Problem> {
	const nodeMask = given && given.text !== '0' ? goNumber(given.text) : defaultMask(width);
	const message = nodeMask === undefined ? undefined : describeMasks(mask, nodeMask, width === 128);
	if (message !== undefined) {
		const remedy = t('Set {0} to a mask that fits the pod subnet, or change the pod subnet.', given?.flag ?? '');
		yield given ? problemAt(given.site, message, { remedy }) : problemAt(site, message);
	} else if (mask === nodeMask) {
		const one = t('The pod subnet /{0} is large enough for only one node, because each node gets a /{1}.', mask, mask);
		yield problemAt(site, one, { severity: 'warning' });
	}
}

function describeMasks(mask: number, nodeMask: number, isLimited: boolean): string | undefined {
	if (mask > nodeMask) {
		return t('The pod subnet /{0} is smaller than the /{1} subnet of a single node.', mask, nodeMask);
	}
	return isLimited && nodeMask - mask > 16
		? t(
				'The pod subnet /{0} is too large for /{1} node subnets: the masks may differ by at most 16 bits.',
				mask,
				nodeMask,
			)
		: undefined;
}

function familyFlag(width: number): string {
	return width === 32 ? 'node-cidr-mask-size-ipv4' : 'node-cidr-mask-size-ipv6';
}

function defaultMask(width: number): number {
	return width === 32 ? 24 : 64;
}
