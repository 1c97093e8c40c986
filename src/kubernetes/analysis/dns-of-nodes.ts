import { locateOn } from '../../host/analysis/locate.ts';
import { componentIn, filesOf, machinesOf, placeIn, type Machine } from '../../host/analysis/machine.ts';
import { yamlObjectOf } from '../../host/etcd-setup.ts';
import type { Facts } from '../../model/facts.ts';
import type { Location } from '../../model/finding.ts';
import type { HostState } from '../../model/host.ts';
import { covers, itemsOf, numberOf, textOf, type KubeObject } from '../../model/kubernetes.ts';
import type { HostComponent } from '../../model/shapes/host-component-shape.ts';
import { findByName } from './lookup.ts';

/** A kubelet that gives its pods a DNS server which does not exist. */
export interface WrongDns {
	/** The name of its host, or else of its Node. */
	readonly name: string;
	readonly node: string | undefined;
	/** Only the ConfigMap kubelet-config shows it, from which kubeadm writes the file of each node. */
	readonly isAssumed: boolean;
	readonly address: string;
	/** That of the Service. */
	readonly expected: string;
	readonly location: Location | undefined;
}

/** For `uses`, besides the hosts and the Services. */
export const dnsFacts = ['kubeletAccess', 'kubeadmConfig', 'nodes', 'daemonSets'] as const;

/** Source: kubeadm. It stays in a file that was written for the default range of Services. */
const defaultAddress = '10.96.0.10';

export const dnsService = { apiVersion: 'v1', kind: 'Service', namespace: 'kube-system', name: 'kube-dns' } as const;

function addressOf(service: KubeObject | undefined): string {
	return textOf(service, 'spec', 'clusterIP') ?? '';
}

/** CoreDNS, if no Service serves DNS, and the one address of a Service that the kubelets give to their pods. */
export function findLostDnsService(facts: Partial<Facts>): { server: KubeObject; address: string } | undefined {
	const { services, deployments } = facts;
	const server = deployments && findByName(deployments, dnsService.namespace, 'coredns');
	const range = /^\d+\.\d+\./.exec(addressOf(services && findByName(services, 'default', 'kubernetes')))?.[0];
	if (!services || !covers(services) || !server || range === undefined || mayHaveLocalCache(facts)) {
		return undefined;
	}
	// Another server has taken its place.
	if (numberOf(server, 'spec', 'replicas') === 0) {
		return undefined;
	}
	const [address, other] = new Set(listKubelets(facts).flatMap(({ addresses }) => addresses));
	const isOfDns = (service: KubeObject): boolean =>
		addressOf(service) === address ||
		(service.metadata.namespace === dnsService.namespace &&
			itemsOf(service, 'spec', 'ports').some(port => numberOf(port, 'port') === 53));
	const exists = findByName(services, dnsService.namespace, dnsService.name) || services.objects.some(isOfDns);
	return address?.startsWith(range) && other === undefined && !exists ? { server, address } : undefined;
}

/** NodeLocal DNSCache serves an address on each node, which only a host shows. */
function mayHaveLocalCache({ daemonSets }: Partial<Facts>): boolean {
	return !daemonSets || !covers(daemonSets) || daemonSets.objects.some(({ metadata }) => /dns/i.test(metadata.name));
}

/** Only for an address that is meant for a Service: any other can be a DNS server outside of the cluster. */
export function findWrongDns(facts: Partial<Facts>): WrongDns[] {
	const { services } = facts;
	const expected = addressOf(services && findByName(services, dnsService.namespace, dnsService.name));
	const range = /^\d+\.\d+\./.exec(expected)?.[0];
	if (!services || !covers(services) || range === undefined) {
		return [];
	}
	return listKubelets(facts).flatMap(({ addresses, machine, ...kubelet }) => {
		const isUnserved = (each: string): boolean =>
			(each.startsWith(range) || each === defaultAddress) &&
			!machine?.state.addresses.includes(each) &&
			services.objects.every(service => addressOf(service) !== each);
		const [address] = addresses;
		if (address === undefined || !addresses.every(isUnserved)) {
			return [];
		}
		const one = machine && componentIn(machine.state, 'kubelet');
		return [
			{ ...kubelet, address, expected, location: one && locateOn(machine, placeIn(one, machine.state, address)) },
		];
	});
}

interface Kubelet extends Pick<WrongDns, 'name' | 'node' | 'isAssumed'> {
	readonly addresses: readonly string[];
	readonly machine?: Machine;
}

/** From the hosts, else from the kubelets themselves, else from their ConfigMap. */
function listKubelets(facts: Partial<Facts>): Kubelet[] {
	const { hosts = [], kubeletAccess = [], nodes } = facts;
	const ofHosts = machinesOf(hosts).flatMap(machine => {
		const { name, state } = machine;
		const kubelet = componentIn(state, 'kubelet');
		return kubelet
			? [{ name, node: state.nodeName, isAssumed: false, addresses: readClusterDns(kubelet, state), machine }]
			: [];
	});
	if (ofHosts.length > 0 || mayHaveLocalCache(facts)) {
		return ofHosts;
	}
	const served = kubeletAccess.flatMap(({ node, config }) =>
		config ? [{ name: node, node, isAssumed: false, addresses: config['clusterDNS']?.split(',') ?? [] }] : [],
	);
	const addresses = findConfiguredDns(facts)?.split(',') ?? [];
	const names = nodes?.objects.map(({ metadata }) => metadata.name) ?? [];
	return served.length > 0 ? served : names.map(name => ({ name, node: name, isAssumed: true, addresses }));
}

/** The address that kubeadm writes into the configuration of each kubelet. */
export function findConfiguredDns({ kubeadmConfig }: Partial<Facts>): string | undefined {
	return kubeadmConfig?.config?.kubeletFields?.['clusterDNS'];
}

/** Whether all kubelets have this address, and a Service can get it. For nodes that were not read, the ConfigMap counts. */
export function isSetEverywhere(address: string, having: readonly WrongDns[], facts: Partial<Facts>): boolean {
	const { nodes, services } = facts;
	const kubelets = listKubelets(facts);
	const isRead = ({ metadata }: KubeObject): boolean => kubelets.some(({ node }) => node === metadata.name);
	const configured = findConfiguredDns(facts);
	const isAgreed = configured === undefined ? covers(nodes) && nodes?.objects.every(isRead) : configured === address;
	// The range of Services is not read, but it has no gaps.
	const used = (services?.objects ?? []).map(service => numberOfAddress(textOf(service, 'spec', 'clusterIP') ?? ''));
	const wanted = numberOfAddress(address);
	const isInRange = used.some(each => each < wanted) && used.some(each => each > wanted);
	return kubelets.length === having.length && isAgreed === true && isInRange;
}

/** NaN unless it is an IPv4 address. */
function numberOfAddress(address: string): number {
	const parts = address.split('.');
	return parts.length === 4 ? parts.reduce((sum, part) => sum * 256 + Number(part), 0) : NaN;
}

/** The flag wins over the files. */
function readClusterDns(kubelet: HostComponent, state: HostState): string[] {
	const flag = kubelet.process?.flags['cluster-dns'] ?? kubelet.flags['cluster-dns'];
	const listed = filesOf(kubelet, state)
		.filter(({ use }) => use === 'kubelet-config')
		.map(({ text }) => yamlObjectOf(text)?.['clusterDNS'])
		.findLast(Array.isArray);
	return flag?.split(',') ?? listed?.map(String) ?? [];
}
