import { t } from '../../base/localize.ts';
import { plain } from '../../base/plain.ts';
import { explainLog, type LogReason } from '../../logs/explain.ts';
import { certificateSymptoms, kubeconfigOf } from '../analysis/certificates.ts';
import { conditionOf } from '../analysis/condition.ts';
import { hostCheck } from '../analysis/fault.ts';
import { presentLines } from '../analysis/last-log.ts';
import { startAgain } from '../analysis/steps.ts';

const clients = ['kubelet', 'kube-controller-manager', 'kube-scheduler'];

/** The kubelet and the controllers pass their own health checks without the API server. Only their logs show that they can do nothing. */
export default hostCheck({
	id: 'host/api-access-fails',
	title: 'Component has no access to the API server',
	remedy: 'Check its kubeconfig, and the certificate of the API server.',
	severity: 'error',
	layer: 'api-server',
	reads: ['logs'],
	*faults(machine) {
		const { name, state } = machine;
		const refused = state.components
			.filter(one => clients.includes(one.component) && conditionOf(one, state) === 'works')
			.flatMap(one => {
				const reason = explainLog(presentLines(one, state), one.component, one.component).reasons.find(isOfAccess);
				return reason ? [{ one, reason }] : [];
			});
		for (const [first, ...others] of Map.groupBy(refused, ({ reason }) => reason.id).values()) {
			if (first) {
				const { one, reason } = first;
				const path = kubeconfigOf(one, state)?.path;
				yield {
					message: t('{0}: {1}.', name, reason.because),
					because: reason.because,
					evidence: [...(path === undefined ? [] : [t('Its kubeconfig is {0}.', path)]), plain(reason.line, 300)],
					disables: [one, ...others.map(each => each.one)],
					explains: certificateSymptoms,
					steps: [...reason.steps.map(step => ({ ...step, host: name })), ...startAgain(one, machine)],
				};
			}
		}
	},
});

/** A server that does not respond is a fault of that server or of the way to it. */
function isOfAccess({ target, layer, isSymptom }: LogReason): boolean {
	return target === 'api-server' && ['setup', 'kubelet'].includes(layer) && !isSymptom;
}
