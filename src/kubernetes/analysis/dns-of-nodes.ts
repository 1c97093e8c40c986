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
	readonly machine: Machine;
	readonly address: string;
	/** That of the Service. */
	readonly expected: string;
	readonly location: Location | undefined;
}

/** Source: kubeadm. It stays in a file that was written for the default range of Services. */
const defaultAddress = '10.96.0.10';

/** Only for an address that is meant for a Service: any other can be a DNS server outside of the cluster. */
export function findWrongDns({ hosts = [], services }: Partial<Facts>): WrongDns[] {
	const addressOf = (service: KubeObject | undefined): string => textOf(service, 'spec', 'clusterIP') ?? '';
	const expected = addressOf(services && findByName(services, 'kube-system', 'kube-dns'));
	const range = /^\d+\.\d+\./.exec(expected)?.[0];
	if (!services || !covers(services) || range === undefined) {
		return [];
	}
	return machinesOf(hosts).flatMap(machine => {
		const { state } = machine;
		const kubelet = componentIn(state, 'kubelet');
		const addresses = kubelet ? readClusterDns(kubelet, state) : [];
		const isUnserved = (each: string): boolean =>
			(each.startsWith(range) || each === defaultAddress) &&
			!state.addresses.includes(each) &&
			services.objects.every(service => addressOf(service) !== each);
		const [address] = addresses;
		if (!kubelet || address === undefined || !addresses.every(isUnserved)) {
			return [];
		}
		return [{ machine, address, expected, location: locateOn(machine, placeIn(kubelet, state, address)) }];
	});
}

/** The address that kubeadm writes into the configuration of each kubelet. */
export function findConfiguredDns({ kubeadmConfig }: Partial<Facts>): string | undefined {
	return kubeadmConfig?.config?.kubeletFields?.['clusterDNS'];
}

/** Whether all kubelets have this address, and a Service can get it. For nodes that were not read, the ConfigMap counts. */
export function isSetEverywhere(address: string, having: readonly Machine[], facts: Partial<Facts>): boolean {
	const { hosts = [], nodes, services } = facts;
	const kubelets = machinesOf(hosts).filter(({ state }) => componentIn(state, 'kubelet'));
	const isRead = ({ metadata }: KubeObject): boolean => kubelets.some(({ state }) => state.nodeName === metadata.name);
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
