import { hostOf } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { HostKubeconfig, HostState, Listener } from '../../model/host.ts';
import { adminKubeconfig, kubeconfigOf } from '../analysis/certificates.ts';
import { conditionOf, isOwnAddress } from '../analysis/condition.ts';
import { hostCheck, type Fault } from '../analysis/fault.ts';
import { componentIn, isRead, placeOfFlag, podsOf, type Machine } from '../analysis/machine.ts';
import { byHand } from '../analysis/steps.ts';

/** Unlike other static pods, these are never on the way to an API server. */
const clients = ['kube-controller-manager', 'kube-scheduler'];

/** The kubelet and kubectl often use a load balancer or a DNS name. If that fails, the cluster looks down although its API servers work. */
export default hostCheck({
	id: 'host/endpoint-unreachable',
	title: 'Server that a node uses is not reachable',
	remedy: 'Check the name resolution, the load balancer and the network path to this address.',
	severity: 'error',
	layer: 'api-server',
	reads: ['certificates'],
	*faults(machine, _params, all) {
		const { state } = machine;
		yield* wrongEtcdPort(machine);
		const used = [adminKubeconfig(state), ...state.components.map(each => kubeconfigOf(each, state))];
		const withServer = used.filter(each => each !== undefined).filter(({ server }) => server !== undefined);
		for (const [server = '', alike] of Map.groupBy(withServer, each => each.server)) {
			const fault = faultOf(server, alike, machine, all);
			if (fault) {
				const users = state.components.filter(each => alike.some(own => own === kubeconfigOf(each, state)));
				const evidence = [t('It is the server in {0}.', alike.map(({ path }) => path).join(', '))];
				const effect = t('kubectl on {0} cannot reach the API server', machine.name);
				yield {
					...fault,
					evidence: [...evidence, ...(fault.evidence ?? [])],
					disables: users,
					effect,
					explains: ['kubernetes/api-server-not-ready'],
				};
			}
		}
	},
});

/** The etcd of this host works, but not at the URLs of the API server. */
function* wrongEtcdPort(machine: Machine): Generator<Fault> {
	const { name, state } = machine;
	const [etcd, server] = [componentIn(state, 'etcd'), componentIn(state, 'kube-apiserver')];
	const [urls, served] = [server?.flags['etcd-servers'], etcd?.flags['listen-client-urls']];
	if (!server || urls === undefined || served === undefined || etcd?.health?.outcome !== 'ok') {
		return;
	}
	if (urls.split(',').every(url => isClosedHere(url, state))) {
		yield {
			message: t('The API server on {0} uses {1}, but etcd listens on {2}.', name, urls, served),
			because: t('--etcd-servers is {0}, where nothing listens', urls),
			place: placeOfFlag(server, state, 'etcd-servers'),
			breaks: [server],
			steps: [byHand(machine, t('Set --etcd-servers to one of these URLs: {0}.', served))],
		};
	}
}

/** Whether the URL is one of this host, and no program listens there. */
function isClosedHere(url: string, state: HostState): boolean {
	const [host, port] = [hostOf(url), Number(URL.parse(url)?.port)];
	// A name can stand for any address of the host.
	const isName = !/^[\d.]+$|:/.test(host);
	const accepts = ({ address }: Listener): boolean =>
		isName || ['*', '0.0.0.0', '::', host].includes(address.replace(/^::ffff:/, ''));
	return (
		port > 0 &&
		isRead(state, 'ports') &&
		isOwnAddress(host, state) &&
		!state.listeners.some(each => each.port === port && accepts(each))
	);
}

function faultOf(
	server: string,
	[first]: readonly HostKubeconfig[],
	machine: Machine,
	all: readonly Machine[],
): Fault | undefined {
	const { name, state } = machine;
	const host = hostOf(server);
	if (state.names.some(each => each.name === host && each.addresses.length === 0)) {
		return {
			message: t('{0} cannot resolve the name {1}.', name, host),
			because: t('the name {0} cannot be resolved', host),
			steps: [byHand(machine, t('Correct the name in DNS or in /etc/hosts.'), ['getent', 'hosts', host])],
		};
	}
	const { outcome, detail = '' } = first?.health ?? {};
	const works = ({ state: own }: Machine): boolean => {
		const apiServer = componentIn(own, 'kube-apiserver');
		return apiServer?.health?.outcome === 'ok' && conditionOf(apiServer, own) === 'works';
	};
	const withServer = all.filter(each => componentIn(each.state, 'kube-apiserver'));
	// Otherwise, it follows from an API server or a load balancer that is known to be down.
	const isOwnWell = podsOf(state).every(pod => clients.includes(pod.component) || conditionOf(pod, state) === 'works');
	const isOpen = withServer.every(works) && isOwnWell && state.distribution === 'kubeadm';
	if (!isOpen || (outcome !== 'refused' && outcome !== 'timeout' && outcome !== 'error')) {
		return undefined;
	}
	const port = componentIn(state, 'kube-apiserver')?.flags['secure-port'];
	if (first && port !== undefined && isClosedHere(server, state)) {
		const text = t(
			'The API server of this node uses port {0}. Correct the server in {1}, or start the load balancer that belongs there.',
			port,
			first.path,
		);
		return {
			message: t('{0} cannot connect to {1}: {2}', name, server, detail || outcome),
			because: t('the server in {0} is {1}, where nothing listens', first.path, server),
			steps: [byHand(machine, text)],
		};
	}
	const step =
		withServer.length > 0
			? byHand(machine, t('Check the address, the load balancer or virtual IP behind it, and the firewall.'))
			: byHand(machine, t('Diagnose the control plane nodes. If they work, check the load balancer and the firewall.'));
	return {
		message: t('{0} cannot connect to {1}: {2}', name, server, detail || outcome),
		because: t('{0} does not respond', server),
		evidence: withServer.map(each => t('The API server on {0} works.', each.name)),
		steps: [step],
	};
}
