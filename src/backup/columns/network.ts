import { fieldOf, itemsOf, numberOf, textOf, type Json, type KubeObject } from '../../model/kubernetes.ts';
import {
	ageColumn,
	column,
	nameColumn,
	orNone,
	pairs,
	selectorText,
	textColumn,
	wide,
	type Columns,
} from './column.ts';

export const networkColumns: Columns = {
	services: [
		nameColumn,
		column('Type', service => textOf(service, 'spec', 'type') ?? ''),
		column('Cluster-IP', service => orNone(textOf(service, 'spec', 'clusterIP'))),
		column('External-IP', externalAddress),
		column('Port(s)', service => orNone(itemsOf(service, 'spec', 'ports').map(portText).join())),
		ageColumn,
		column('Selector', service => orNone(pairs(service, 'spec', 'selector').join()), wide),
	],
	endpoints: [
		nameColumn,
		column('Endpoints', each => {
			const subsets = itemsOf(each, 'subsets');
			return subsets.length === 0 ? '<none>' : firstThree(subsets.flatMap(addressesOf));
		}),
		ageColumn,
	],
	'endpointslices.discovery.k8s.io': [
		nameColumn,
		textColumn('AddressType', 'addressType'),
		column(
			'Ports',
			slice => firstThree(itemsOf(slice, 'ports').map(port => numberOf(port, 'port') ?? '*')) || '<unset>',
		),
		column(
			'Endpoints',
			slice => firstThree(itemsOf(slice, 'endpoints').flatMap(each => itemsOf(each, 'addresses'))) || '<unset>',
		),
		ageColumn,
	],
	'ingresses.networking.k8s.io': [
		nameColumn,
		textColumn('Class', 'spec.ingressClassName', '<none>'),
		column(
			'Hosts',
			each => firstThree(itemsOf(each, 'spec', 'rules').flatMap(rule => textOf(rule, 'host') ?? [])) || '*',
		),
		column('Address', each => loadBalancersOf(each).join()),
		column('Ports', each => (itemsOf(each, 'spec', 'tls').length > 0 ? '80, 443' : '80')),
		ageColumn,
	],
	'networkpolicies.networking.k8s.io': [
		nameColumn,
		column('Pod-Selector', policy => selectorText(fieldOf(policy, 'spec', 'podSelector'))),
		ageColumn,
	],
};

function firstThree(items: readonly Json[]): string {
	return items.length > 3 ? `${items.slice(0, 3).join()} + ${items.length - 3} more...` : items.join();
}

function addressesOf(subset: Json): string[] {
	const ips = itemsOf(subset, 'addresses').map(address => textOf(address, 'ip') ?? '');
	const ports = itemsOf(subset, 'ports').map(port => numberOf(port, 'port'));
	return ports.length === 0
		? ips
		: ports.flatMap(port => ips.map(ip => `${ip.includes(':') ? `[${ip}]` : ip}:${port}`));
}

function loadBalancersOf(object: KubeObject): string[] {
	return itemsOf(object, 'status', 'loadBalancer', 'ingress')
		.flatMap(each => textOf(each, 'ip') ?? textOf(each, 'hostname') ?? [])
		.sort();
}

function externalAddress(service: KubeObject): string {
	const type = textOf(service, 'spec', 'type');
	if (type === 'ExternalName') {
		return textOf(service, 'spec', 'externalName') ?? '';
	}
	const all = [
		...(type === 'LoadBalancer' ? loadBalancersOf(service) : []),
		...itemsOf(service, 'spec', 'externalIPs'),
	].join();
	return all || (type === 'LoadBalancer' ? '<pending>' : '<none>');
}

function portText(port: Json): string {
	const nodePort = numberOf(port, 'nodePort') ?? 0;
	return `${numberOf(port, 'port')}${nodePort > 0 ? `:${nodePort}` : ''}/${textOf(port, 'protocol') ?? 'TCP'}`;
}
