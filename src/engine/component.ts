import { listLocalNeeds } from '../model/dependencies/programs.ts';

/** A program of the cluster, whether a probe, a host, a pod or a log shows it. */
export interface Component {
	readonly program: string;
	/** The name of its node, or in a log its address. Missing if the evidence does not say where it runs. */
	readonly node?: string | undefined;
	/** For one that is missed: a cause that does not know why it fails has no better steps, so it does not account for it. */
	readonly needsReason?: true;
}

/** Whether a fault of `broken` is a reason why `missed` does not work. On a known node, only a fault on that node is. */
export function accountsFor(broken: Component, missed: Component): boolean {
	const isNeeded = broken.program === missed.program || listLocalNeeds(missed.program).includes(broken.program);
	return isNeeded && (missed.node === undefined || missed.node === broken.node);
}

const ipOfAddress = /^(?:[\d.]+|\[[\da-f:]+\])(?=:)/;

/** The IP addresses among these hosts with a port. */
export function keepIps(addresses: readonly string[]): string[] {
	return addresses.flatMap(address => ipOfAddress.exec(address)?.[0] ?? []);
}

/** A member of etcd at each of its hosts with a port. For a peer URL with a name, the errors of its peers have the IP address. */
export function listEtcdAt(addresses: readonly string[]): Component[] {
	const ips = keepIps(addresses);
	const ports = addresses
		.filter(address => !ipOfAddress.test(address))
		.flatMap(address => /:\d+$/.exec(address)?.[0] ?? []);
	const resolved = ips.flatMap(ip => ports.map(port => ip + port));
	return [...addresses, ...resolved].map(node => ({ program: 'etcd', node }));
}

/** The connections of each of these members to its peers. */
export function listLinksOf(members: readonly { readonly id: string }[]): Component[] {
	return members.map(({ id }) => ({ program: 'etcd-links', node: id }));
}
