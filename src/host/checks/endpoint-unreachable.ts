import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { adminKubeconfig, kubeconfigOf } from '../analysis/certificates.ts';
import { hostCheck } from '../analysis/fault.ts';
import { explainLastRun } from '../analysis/last-log.ts';
import { type Machine } from '../analysis/machine.ts';
import { findEndpointFault } from '../connections/endpoint-fault.ts';
import { compareEtcdUrls } from '../connections/etcd-urls.ts';
import { findServerFaults } from '../connections/server-faults.ts';
import { withUntested } from '../connections/untested.ts';

const check = hostCheck({
	id: 'host/endpoint-unreachable',
	title: 'Server that the node needs is not reachable',
	remedy: 'Check the name resolution, the load balancer and the network path to this address.',
	severity: 'error',
	layer: 'api-server',
	reads: ['certificates'],
	*faults(machine, _params, all) {
		const { state } = machine;
		yield* compareEtcdUrls(machine);
		const used = [adminKubeconfig(state), ...state.components.map(each => kubeconfigOf(each, state))];
		const withServer = used.filter(each => each !== undefined).filter(({ server }) => server !== undefined);
		for (const alike of Map.groupBy(withServer, each => each.server).values()) {
			const fault = alike[0] && findEndpointFault(alike[0], machine, all);
			if (fault) {
				const users = state.components.filter(each => alike.some(own => own === kubeconfigOf(each, state)));
				const evidence = [t('It is the server in {0}.', alike.map(({ path }) => path).join(', '))];
				const isAlike = (other: Machine): boolean =>
					other.state.kubeconfigs.some(
						each => each.server === alike[0]?.server && findEndpointFault(each, other, all)?.because === fault.because,
					);
				const effect = t(
					'kubectl on {0} cannot reach the API server',
					namesOf(all.filter(isAlike).map(({ name }) => name)),
				);
				yield {
					...fault,
					evidence: [...evidence, ...(fault.evidence ?? [])],
					disables: users.filter(user => !endsWithOwnError(user, state)),
					effect,
					explains: ['kubernetes/api-server-not-ready', ...(fault.explains ?? [])],
				};
			}
		}
		yield* findServerFaults(machine, all);
	},
});

/**
 * The kubelet and kubectl often use a load balancer or a DNS name. If that fails, the cluster looks down although its API servers
 * work. An API server in turn needs etcd and the kubelets.
 */
export default withUntested(['endpoint', 'api-server', 'etcd-client', 'kubelet'], check);

/** The last error of a process weighs more than a test of its server. */
function endsWithOwnError(one: HostComponent, state: HostState): boolean {
	const { ending, reasons } = explainLastRun(one, state);
	const [reason] = reasons;
	return (
		ending === 'error' &&
		reason !== undefined &&
		!reason.isSymptom &&
		reason.address === undefined &&
		reason.target !== 'api-server'
	);
}
