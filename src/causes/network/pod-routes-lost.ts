import { t } from '../../base/localize.ts';
import { namesOf } from '../../base/name-list.ts';
import { manualCause } from '../../engine/cause.ts';
import { byHand } from '../../host/analysis/steps.ts';
import { isOfMachine } from '../../host/reasons/explain-host.ts';
import { findSuspects } from '../../kubernetes/analysis/applications/container-fault.ts';
import { findCrash } from '../../kubernetes/analysis/applications/exit-faults.ts';
import { dependencyFacts, dependentChecks, dependentsOf } from '../../kubernetes/analysis/dependents.ts';
import { findMissingRoutes } from '../../kubernetes/analysis/network/pod-routes.ts';
import { usesPodNetwork } from '../../kubernetes/analysis/pod-network.ts';
import { nodeNameOf } from '../../kubernetes/analysis/pods.ts';

/** Other hosts have a route to the pods of each node, and this one lacks some. It explains the pods there that fail a lookup. */
export default manualCause({
	id: 'kubernetes/pod-routes-lost',
	title: 'Node has lost its routes to other pods',
	needs: ['hosts', 'nodes', 'pods', 'now'],
	uses: [...dependencyFacts, 'podLogs'],
	explains: [...dependentChecks, 'kubernetes/pod-route-missing'],
	*find(facts, findings) {
		for (const [machine, [first, ...others]] of Map.groupBy(findMissingRoutes(facts), each => each.machine)) {
			const own = findings.filter(each => each.check === 'kubernetes/pod-route-missing' && isOfMachine(each, machine));
			if (!first || own.length === 0) {
				continue;
			}
			const { example } = first;
			const all = [first, ...others];
			const pods = findSuspects(facts)
				.filter(({ pod }) => nodeNameOf(pod) === machine.state.nodeName && usesPodNetwork(pod))
				.filter(suspect => findCrash(suspect, facts)?.needsDns)
				.map(({ pod }) => pod);
			const text = t(
				'Restart the pod of the network plugin on {0}, which writes the routes. Without such a plugin, add them as on {1}.',
				machine.name,
				example.host,
			);
			yield {
				effect: t('Pods on {0} cannot reach the pods of {1}', machine.name, namesOf(all.map(({ node }) => node))),
				because: t('{0} has no route to {1}', machine.name, namesOf(all.map(({ range }) => range))),
				evidence: [t('{0} has such a route: {1} via {2}.', example.host, example.to, example.via ?? '')],
				action: [byHand(machine, text, ['ip', 'route'])],
				impact: 'workloads',
				layer: 'kubelet',
				explains: [...own, ...dependentsOf(facts, findings, pods).findings],
			};
		}
	},
});
