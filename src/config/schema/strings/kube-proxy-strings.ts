import { rootOf, textAt, type Site } from '../../analysis/config-tree.ts';
import { nodePortKeywords } from '../flags/flag-types.ts';
import {
	componentStrings,
	contentType,
	dualStackSubnets,
	ipAddress,
	ipAddressWithOptionalPort,
	subnet,
} from './common-grammars.ts';
import { asWarning, flagType, freeText, oneOf, type Grammar, type StringRule } from './grammar.ts';

function usesIpvs({ document }: Site): boolean {
	return textAt(rootOf(document), 'mode') === 'ipvs';
}

function detectsByClusterCidr({ document }: Site): boolean {
	return ['', 'ClusterCIDR'].includes(textAt(rootOf(document), 'detectLocalMode') ?? '');
}

const nodePortAddress: Grammar = (site, minor) =>
	(nodePortKeywords.get(site.text) ?? NaN) <= (minor ?? Infinity) ? undefined : subnet(site, minor);

/** Source: `Validate` of kube-proxy, which skips the fields of modes that are not in use. */
export const kubeProxyStrings: Readonly<Record<string, StringRule>> = {
	...componentStrings,
	acceptContentTypes: freeText,
	bindAddress: ipAddress,
	bridgeInterface: freeText,
	clusterCIDR: asWarning(dualStackSubnets, detectsByClusterCidr),
	contentType: asWarning(contentType),
	detectLocalMode: 'config/flag-value-invalid',
	'excludeCIDRs.*': asWarning(subnet, usesIpvs),
	healthzBindAddress: ipAddressWithOptionalPort,
	hostnameOverride: freeText,
	interfaceNamePrefix: freeText,
	kubeconfig: freeText,
	metricsBindAddress: ipAddressWithOptionalPort,
	mode: 'config/flag-value-invalid',
	networkName: freeText,
	'nodePortAddresses.*': nodePortAddress,
	portRange: asWarning(flagType('portRange')),
	rootHnsEndpointName: freeText,
	// The schedulers of Linux. A node can have modules for others.
	scheduler: asWarning(oneOf(...'rr wrr lc wlc lblc lblcr dh sh sed nq fo ovf mh twos'.split(' '))),
	sourceVip: asWarning(ipAddress),
};
