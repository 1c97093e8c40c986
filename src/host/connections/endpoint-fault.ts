import { hostOf, isLoopback } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import { manual } from '../../model/action.ts';
import { findConnectionFaults, listConnections, type ConnectionFault } from '../../model/connections/faults.ts';
import type { HostConnection, HostKubeconfig, HostState, Listener } from '../../model/host.ts';
import { adminKubeconfig } from '../analysis/certificates.ts';
import { conditionOf, isOwnAddress } from '../analysis/condition.ts';
import type { Fault } from '../analysis/fault.ts';
import { componentIn, isRead, podsOf, type Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';
import { explainClosed, followsFromTarget } from './closed.ts';
import { cureFaults } from './steps.ts';
import { findPort } from './targets.ts';
import { describeFault, describeFaults, groupByKind, isOfNetwork } from './words.ts';

/** Unlike other static pods, these are no load balancer. */
const controlPlane = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** Why this host cannot use the server of a kubeconfig, unless that is because the API server there is down. */
export function findEndpointFault(
	{ server = '', path, health }: HostKubeconfig,
	machine: Machine,
	all: readonly Machine[],
): Fault | undefined {
	const { name, state } = machine;
	const host = hostOf(server);
	const tested = state.connections?.find(({ url }) => url === URL.parse(server)?.origin);
	if (tested?.outcome === 'works') {
		return undefined;
	}
	if (state.names.some(each => each.name === host && each.addresses.length === 0)) {
		return {
			message: t('{0} cannot resolve the name {1}.', name, host),
			because: t('the name {0} cannot be resolved', host),
			steps: [byHand(machine, t('Correct the name in DNS or in /etc/hosts.'), ['getent', 'hosts', host])],
		};
	}
	const proved = tested && explainProved(tested, machine, all);
	const { outcome, detail = '' } = health ?? {};
	if (proved || (outcome !== 'refused' && outcome !== 'timeout' && outcome !== 'error')) {
		return proved;
	}
	const isClosed = tested ? findSilence(tested) !== undefined : outcome === 'refused';
	const withServer = all.filter(each => componentIn(each.state, 'kube-apiserver'));
	const working = withServer.filter(hasWorkingServer);
	// A load balancer that forwards to a server which is down still accepts the connection.
	const isOpen = working.length === withServer.length || (working.length > 0 && isClosed);
	if (!isOpen || state.distribution !== 'kubeadm' || leadsToBrokenPod(server, machine, all)) {
		return undefined;
	}
	const message = t('{0} cannot connect to {1}: {2}', name, server, detail || outcome);
	const port = componentIn(state, 'kube-apiserver')?.flags['secure-port'];
	if (port !== undefined && isClosedHere(server, state)) {
		const text = t(
			'The API server of this node uses port {0}. Correct the server in {1}, or start the load balancer that belongs there.',
			port,
			path,
		);
		return {
			message,
			because: t('the server in {0} is {1}, where nothing is listening', path, server),
			steps: [byHand(machine, text)],
		};
	}
	const usual = findWorkingPort(server, all);
	if (usual !== undefined) {
		return {
			message,
			because: t('the server in {0} is {1}, but the other kubeconfigs use {2}', path, server, usual),
			steps: [
				byHand(machine, t('Unless a load balancer belongs at that port, set the server in {0} to {1}.', path, usual)),
			],
		};
	}
	const text =
		withServer.length > 0
			? t('Check the address, the load balancer or virtual IP behind it, and the firewall.')
			: t('Diagnose the control plane nodes. If they work, check the load balancer and the firewall.');
	return {
		message,
		because: (tested && describeSilence(tested, all)) ?? t('{0} is not responding', server),
		evidence: working.map(each => t('The API server on {0} is up.', each.name)),
		steps: [manual(text)],
	};
}

/** The same host at a port that responds, if no administrator uses this URL. */
function findWorkingPort(server: string, all: readonly Machine[]): string | undefined {
	const admins = all.flatMap(({ state }) => adminKubeconfig(state) ?? []);
	const working = admins.filter(({ health }) => health?.outcome === 'ok' || health?.outcome === 'denied');
	return isLoopback(server) || admins.some(each => each.server === server)
		? undefined
		: working.find(each => hostOf(each.server ?? '') === hostOf(server))?.server;
}

/** `host/api-access-fails` judges certificates: it sees those that the running components use. */
function explainProved(tested: HostConnection, machine: Machine, all: readonly Machine[]): Fault | undefined {
	const faults = findConnectionFaults(all).filter(
		fault => hasSameServer(fault, tested, machine) && !followsFromTarget(fault, all),
	);
	const own = faults.find(({ connection }) => connection === tested);
	const [alike] = groupByKind(faults.filter(({ kind, connection }) => kind === own?.kind && connection.isNeeded));
	if (!own || !alike || !(isOfNetwork(own.kind) || ['other-program', 'no-tls', 'closed'].includes(own.kind))) {
		return undefined;
	}
	// A load balancer can send the large request to another server than the small one.
	if (own.kind === 'only-small' && hasFailingServer(all)) {
		return undefined;
	}
	const reaching = listConnections(all).filter(
		({ connection }) => connection.url === tested.url && connection.outcome === 'works',
	);
	return {
		message: describeFault(own),
		because: describeFaults(alike),
		evidence: reaching.map(({ from }) => t('{0} reaches it.', from.name)),
		explains: ['host/api-access-fails'],
		steps: cureFaults(alike, all),
		...explainClosed(alike, all),
	};
}

/** The components of a control plane use the API server beside them, so one rule of a firewall blocks another URL on each node. */
function hasSameServer(
	{ kind, from, connection }: ConnectionFault,
	tested: HostConnection,
	{ name }: Machine,
): boolean {
	const areLocal = connection.target === from.name && tested.target === name;
	const isBlocked = kind === 'refused' || kind === 'rejected' || kind === 'dropped';
	return connection.url === tested.url || (isBlocked && areLocal && findPort(connection.url) === findPort(tested.url));
}

/** A closed port also counts: a server that waits for etcd takes connections without a reply until it ends. */
function hasFailingServer(all: readonly Machine[]): boolean {
	const failures = ['no-response', 'dropped', 'no-route', 'refused'];
	return (
		all.some(each => componentIn(each.state, 'kube-apiserver') && !hasWorkingServer(each)) ||
		listConnections(all).some(
			({ connection }) => connection.service === 'api-server' && failures.includes(connection.outcome),
		)
	);
}

function findSilence({ outcome }: HostConnection): ConnectionFault['kind'] | undefined {
	return outcome === 'refused' || outcome === 'dropped' || outcome === 'no-route' ? outcome : undefined;
}

/** For all hosts on which it fails in the same way. */
function describeSilence(tested: HostConnection, all: readonly Machine[]): string | undefined {
	const kind = findSilence(tested);
	const same = listConnections(all).filter(
		({ connection: { url, outcome } }) => url === tested.url && outcome === tested.outcome,
	);
	const [alike] = groupByKind(kind === undefined ? [] : same.map(each => ({ ...each, kind })));
	return alike && describeFaults(alike);
}

function hasWorkingServer({ state }: Machine): boolean {
	const apiServer = componentIn(state, 'kube-apiserver');
	return apiServer?.health?.outcome === 'ok' && conditionOf(apiServer, state) === 'works';
}

/** Whether the URL is that of an API server which does not work, or this host has a load balancer that does not. */
function leadsToBrokenPod(server: string, { state }: Machine, all: readonly Machine[]): boolean {
	const host = hostOf(server);
	const addresses = state.names.find(({ name }) => name === host)?.addresses ?? [host];
	const isThere = ({ state: own }: Machine): boolean =>
		own === state
			? isOwnAddress(host, own)
			: !isOwnAddress(host, state) && addresses.some(each => own.addresses.includes(each));
	return (
		all.some(each => isThere(each) && componentIn(each.state, 'kube-apiserver') && !hasWorkingServer(each)) ||
		all.some(each =>
			podsOf(each.state).some(pod => isBrokenBalancer(pod, each.state) && (each.state === state || isThere(each))),
		)
	);
}

function isBrokenBalancer(pod: HostState['components'][number], state: HostState): boolean {
	return !controlPlane.includes(pod.component) && conditionOf(pod, state) !== 'works';
}

/** Whether the URL is one of this host, and no program listens there. */
export function isClosedHere(url: string, state: HostState): boolean {
	const host = hostOf(url);
	// A name can stand for any address of the host.
	const isName = !/^[\d.]+$|:/.test(host);
	const accepts = ({ address }: Listener): boolean =>
		isName || ['*', '0.0.0.0', '::', host].includes(address.replace(/^::ffff:/, ''));
	return (
		Boolean(URL.parse(url)?.port) &&
		isRead(state, 'ports') &&
		isOwnAddress(host, state) &&
		!state.listeners.some(each => each.port === findPort(url) && accepts(each))
	);
}
