import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { manualCause } from '../../engine/cause.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { explainLog } from '../../logs/explain.ts';
import type { ManualStep } from '../../model/action.ts';
import { textOf } from '../../model/kubernetes.ts';
import { nodeSymptoms } from '../analysis/node-symptoms.ts';
import { componentOf, controlPlanePods } from '../analysis/pods.ts';
import { flagAnchor } from '../analysis/problem.ts';

/** The last log lines of an API server, controller manager or scheduler contain the reason for its exit. */
export default manualCause({
	id: 'kubernetes/component-exits',
	title: 'Control plane component exits',
	needs: ['pods', 'podLogs'],
	explains: nodeSymptoms,
	*find({ pods, podLogs }, findings) {
		for (const pod of controlPlanePods(pods.objects).filter(each => componentOf(each) !== 'etcd')) {
			const { name, namespace } = pod.metadata;
			const [component = '', node = ''] = [componentOf(pod), textOf(pod, 'spec', 'nodeName')];
			const lines = podLogs.filter(log => log.pod === name && log.namespace === namespace).flatMap(log => log.lines);
			// A target that does not respond has a cause of its own.
			const reason = explainLog(lines, component, t('{0} on {1}', component, node)).reasons.find(
				each => !each.isSymptom,
			);
			if (reason) {
				const steps = reason.steps.map((step): ManualStep => ({ host: node, ...step, kind: 'manual' }));
				yield {
					because: reason.because,
					evidence: [t('Log of {0}: {1}', name, wholeMessage(reason.line))],
					action: [...steps, diagnoseHosts(t('If it still exits, check its node.'), [node])],
					impact: 'redundancy',
					layer: reason.layer,
					anchor: reason.flag === undefined ? flagAnchor(component) : flagAnchor(component, reason.flag),
					explains: findings.filter(({ subject }) => subject.kind === 'object' && subject.name === name),
				};
			}
		}
	},
});
