import { t } from '../../base/localize.ts';
import { judgeApiServer } from '../../config/analysis/open-access.ts';
import type { HostComponent, HostState } from '../../model/host.ts';
import { requireAuthorization } from '../../procedures/access-remedies.ts';
import { refusesProbe } from '../analysis/condition.ts';
import { hostCheck } from '../analysis/fault.ts';
import { explainLastRun } from '../analysis/last-log.ts';
import { componentIn, placeIn, placeOfFlag } from '../analysis/machine.ts';
import { findRefusedStatus } from '../analysis/probe-failure.ts';
import { byHand } from '../analysis/steps.ts';

/**
 * Without --authorization-mode, or with AlwaysAllow in it, every user and every pod has full access. The API server then
 * also refuses anonymous requests, so the probes of the kubelet get status 401.
 */
export default hostCheck({
	id: 'host/apiserver-authorization-off',
	title: 'API server authorizes every request',
	remedy: requireAuthorization,
	severity: 'error',
	layer: 'api-server',
	reads: ['processes', 'files'],
	*faults(machine) {
		const { name, state } = machine;
		const server = componentIn(state, 'kube-apiserver');
		// A saved command line can be cut.
		const running = state.isSaved ? undefined : server?.process?.flags;
		const open = server && judgeApiServer(running ?? server.flags);
		if (!server || !open) {
			return;
		}
		const isStopped = failsProbes(server, state);
		// One that does not start for another reason serves nothing. Lint judges its manifest.
		if (!server.process && !isStopped) {
			return;
		}
		const fix = t(
			'Set --authorization-mode=Node,RBAC in the manifest. The kubelet then replaces the pod, and clients without a role are denied.',
		);
		yield {
			message: t('{0}: {1}', name, open.message),
			severity: open.severity,
			because: open.because,
			place: placeOfFlag(server, state, open.flag) ?? placeIn(server, state, '- kube-apiserver', 'kube-apiserver'),
			evidence: isStopped ? [t('In this mode, it refuses anonymous kubelet probes with status 401.')] : [],
			breaks: isStopped ? [server] : [],
			effect: open.severity === 'error' ? t('The cluster is not protected') : undefined,
			explains: ['kubernetes/apiserver-authorization-off'],
			steps: state.distribution === 'kubeadm' && server.manifests.length > 0 ? [byHand(machine, fix)] : undefined,
		};
	},
});

/** Between two runs, only the signal with which the kubelet has ended it shows that. */
function failsProbes(server: HostComponent, state: HostState): boolean {
	return server.process
		? refusesProbe(server, state) && findRefusedStatus(server.health?.detail ?? '') === 401
		: placeIn(server, state, 'httpGet') !== undefined && explainLastRun(server, state).ending === 'signal';
}
