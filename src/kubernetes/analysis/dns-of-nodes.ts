import { locateOn } from '../../host/analysis/locate.ts';
import { componentIn, filesOf, machinesOf, placeIn, type Machine } from '../../host/analysis/machine.ts';
import { yamlObjectOf } from '../../host/etcd-setup.ts';
import type { Facts } from '../../model/facts.ts';
import type { Location } from '../../model/finding.ts';
import type { HostState } from '../../model/host.ts';
import { covers, textOf, type KubeObject } from '../../model/kubernetes.ts';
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

/** Only for an address that is meant for a Service: any other can be a DNS server outside of the cluster. */
export function findWrongDns(facts: Partial<Facts>): WrongDns[] {
	const { services } = facts;
	const addressOf = (service: KubeObject | undefined): string => textOf(service, 'spec', 'clusterIP') ?? '';
	const expected = addressOf(services && findByName(services, 'kube-system', 'kube-dns'));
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
	const { hosts = [], kubeletAccess = [], nodes, daemonSets } = facts;
	const ofHosts = machinesOf(hosts).flatMap(machine => {
		const { name, state } = machine;
		const kubelet = componentIn(state, 'kubelet');
		return kubelet
			? [{ name, node: state.nodeName, isAssumed: false, addresses: readClusterDns(kubelet, state), machine }]
			: [];
	});
	// NodeLocal DNSCache serves an address on each node, which only a host shows.
	const hasLocalCache = !covers(daemonSets) || daemonSets?.objects.some(({ metadata }) => /dns/i.test(metadata.name));
	if (ofHosts.length > 0 || hasLocalCache) {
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
