import { hostOf } from '../../base/hosts.ts';
import type { ConnectionOutcome, HostConnection, HostName, HostReply, HostState } from '../host.ts';

/**
 * `rejected`: a firewall replies in place of a program that listens. `other-address`: the name stands for another machine. `refused`
 * alone proves no fault, except at a load balancer.
 */
export type FaultKind = Exclude<ConnectionOutcome, 'works' | 'no-response' | 'unknown'> | 'rejected' | 'other-address';

type ReadHost = HostName & { readonly state: HostState };

export interface TestedConnection {
	readonly from: ReadHost;
	readonly connection: HostConnection;
}

/** A connection that fails although the program at its end runs. */
export interface ConnectionFault extends TestedConnection {
	readonly kind: FaultKind;
}

export function listConnections(hosts: readonly HostReply[]): TestedConnection[] {
	return hosts.flatMap(from =>
		'state' in from ? (from.state.connections ?? []).map(connection => ({ from, connection })) : [],
	);
}

/** The faults that the tests between hosts prove. A port whose program is down, or may be, is not among them. */
export function findConnectionFaults(hosts: readonly HostReply[]): ConnectionFault[] {
	const all = listConnections(hosts);
	return all.flatMap(tested => {
		const kind = proveFault(tested, all, hosts);
		return kind === undefined ? [] : [{ ...tested, kind }];
	});
}

/** The errors of the C library for a host's own routing table. A machine that is off causes none of them. */
const ofOwnRoutes = /^(?:Network is unreachable|Invalid argument|Permission denied)/;

function proveFault(
	tested: TestedConnection,
	all: readonly TestedConnection[],
	hosts: readonly HostReply[],
): FaultKind | undefined {
	const { outcome, isListening, url, address, service } = tested.connection;
	if (outcome === 'works' || outcome === 'unknown' || isListening === false) {
		return undefined;
	}
	// On another host, a loopback address is another machine.
	const comparable = isLocal(address ?? hostOf(url)) ? all.filter(({ from }) => from === tested.from) : all;
	const working = comparable.filter(({ connection }) => connection.url === url && connection.outcome === 'works');
	if (hasOtherAddress(tested.connection, working, hosts)) {
		return 'other-address';
	}
	const isUp = isListening === true || working.length > 0;
	const witnesses = findWitnesses(tested, comparable);
	switch (outcome) {
		case 'unresolved':
			return isUp ? outcome : undefined;
		case 'refused':
			return isUp ? 'rejected' : undefined;
		case 'dropped':
			// A load balancer can drop the connections of a port while it has no server for it.
			return isUp || (witnesses.length > 0 && service !== 'endpoint') ? outcome : undefined;
		case 'no-route':
			// firewalld rejects with "No route to host".
			if (witnesses.some(({ from }) => from === tested.from)) {
				return 'rejected';
			}
			return isUp || ofOwnRoutes.test(tested.connection.detail ?? '') ? outcome : undefined;
		case 'untrusted':
			return service === 'endpoint' && trustsApiServer(tested, all) ? 'other-program' : outcome;
		case 'closed':
			return isTurnedAway(tested.connection, hosts) ? outcome : undefined;
		case 'no-response':
			return undefined;
		default:
			return outcome;
	}
}

/** Whether the program itself ends a connection that a component needs, and that was made like those of the component. */
function isTurnedAway(connection: HostConnection, hosts: readonly HostReply[]): boolean {
	const { service, url, target, isNeeded, isListening, certificate, detail = '' } = connection;
	const isAnonymous = url.startsWith('https:') && certificate === undefined;
	// With this flag, the client port of etcd serves only gRPC.
	const isOnlyGrpc =
		service === 'etcd-client' &&
		hosts.some(
			host =>
				'state' in host &&
				host.name === target &&
				host.state.components.some(({ flags }) => flags['listen-client-http-urls']),
		);
	// Only a program that listens sends an alert of TLS.
	return isNeeded && !isAnonymous && !isOnlyGrpc && (isListening === true || detail.includes(' alert '));
}

/** The connections which show that the machine at this address is on. */
function findWitnesses({ connection: { address } }: TestedConnection, all: readonly TestedConnection[]) {
	const silent: readonly ConnectionOutcome[] = ['dropped', 'no-route', 'unresolved', 'unknown'];
	return all.filter(
		({ connection }) => address !== undefined && connection.address === address && !silent.includes(connection.outcome),
	);
}

/** Whether the name leads to none of the addresses at which other hosts reach it, or that its own host has. */
function hasOtherAddress(
	{ url, address, target, service, outcome }: HostConnection,
	working: readonly TestedConnection[],
	hosts: readonly HostReply[],
): boolean {
	// The name of a load balancer can have an address for each zone.
	const isSpread = service === 'endpoint' && new Set(working.map(({ connection }) => connection.address)).size > 1;
	if (address === undefined || address === hostOf(url) || isSpread) {
		return false;
	}
	const own = hosts.flatMap(host => ('state' in host && host.name === target ? host.state.addresses : []));
	const reached = working.flatMap(({ connection }) => connection.address ?? []).filter(each => !isLocal(each));
	// A public address, or one that accepts the connection, can be translated to the host.
	const isDirect = privateAddress.test(address) && outcome !== 'no-response' && outcome !== 'closed';
	const isKnown = reached.length > 0 || (isDirect && own.length > 0);
	return isKnown && ![...reached, ...own.filter(each => !isLocal(each))].includes(address);
}

const privateAddress = /^(?:10\.|127\.|192\.168\.|172\.(?:1[6-9]|2\d|3[01])\.|f[cd]|::1$)/;

function isLocal(address: string): boolean {
	return address === 'localhost' || address === '::1' || address.startsWith('127.');
}

/** Whether the host trusts every API server at its own address. */
function trustsApiServer({ from }: TestedConnection, all: readonly TestedConnection[]): boolean {
	const direct = all.filter(each => each.from === from && each.connection.service === 'api-server');
	return direct.length > 0 && direct.every(({ connection }) => connection.outcome === 'works');
}
