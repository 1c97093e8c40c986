import { t } from '../../base/localize.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import { cause } from '../../engine/cause.ts';
import { findKeptOff, hasWaited } from '../../kubernetes/analysis/applications/kept-off.ts';
import { templateAnchor } from '../../kubernetes/analysis/applications/template-anchor.ts';
import {
	dependencyFacts,
	dependentChecks,
	dependentsOf,
	podsInWords,
	workloadsInWords,
} from '../../kubernetes/analysis/dependents.ts';
import { keyOf } from '../../kubernetes/analysis/lookup.ts';
import { listBadRollouts } from '../../kubernetes/analysis/workloads/bad-rollout.ts';
import { joinSteps, maxJoined } from '../../kubernetes/steps/object-steps.ts';
import { describeRollout, rollBackFirst } from '../../kubernetes/steps/rollout-steps.ts';

const placingField = /^(?:nodeSelector|affinity|resources)$/;

/**
 * The scheduler finds no node for pods, because of cordoned nodes, a taint, a selector, an affinity, a host port, the place of a
 * volume or missing resources.
 */
export default cause({
	id: 'kubernetes/no-node-fits',
	title: 'Pods cannot be scheduled on any node',
	isProved: true,
	needs: ['pods', 'now'],
	uses: [...dependencyFacts, 'replicaSets'],
	acceptsPartial: true,
	explains: [...dependentChecks, 'kubernetes/node-cordoned', 'kubernetes/node-full', 'kubernetes/node-uninitialized'],
	*find(facts, findings) {
		for (const all of Map.groupBy(findKeptOff(facts), ({ obstacle }) => obstacle.because).values()) {
			const first = all.find(each => hasWaited(each, facts.now));
			const pods = all.map(({ pod }) => pod);
			const { findings: own, workloads, links } = dependentsOf(facts, findings, pods);
			if (first && own.length > 0 && workloads.length > 0) {
				const { obstacle, pod, message } = first;
				// Replicas have one obstacle.
				const distinct = [...new Map(all.map(each => [each.obstacle, each])).values()];
				const anchors = distinct.flatMap(each =>
					each.obstacle.field ? templateAnchor(facts, each.pod, ...each.obstacle.field) : [],
				);
				const shown = distinct.slice(0, maxJoined).map(each => each.obstacle);
				// A rollout needs room for one more pod, which is no fault of its template.
				const field = obstacle.isPassing ? undefined : obstacle.field?.find(step => placingField.test(String(step)));
				const rollouts = field ? listBadRollouts(facts, pods, new RegExp(`^${field}$`)).slice(0, maxJoined) : [];
				const steps = joinSteps(shown.map(({ step }) => step));
				yield {
					about: workloadsInWords(workloads),
					effect: t('{0} cannot be scheduled', podsInWords(workloads)),
					because: obstacle.because,
					evidence: [
						t('{0}: {1}', keyOf(pod), wholeMessage(message)),
						...new Set(shown.flatMap(({ evidence = [] }) => evidence)),
						...rollouts.flatMap(describeRollout),
						...links,
					],
					action: rollouts.length > 0 ? rollBackFirst(rollouts, steps) : steps,
					// Jobs that wait for room are a queue.
					impact: workloads.every(({ kind }) => kind.endsWith('Job')) ? 'load' : 'workloads',
					layer: 'controllers',
					...(anchors[0] && { anchor: anchors[0] }),
					anchors,
					explains: [...own, ...findings.filter(({ check }) => check === obstacle.check)],
				};
			}
		}
	},
});
