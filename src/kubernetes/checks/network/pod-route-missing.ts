import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { check } from '../../../engine/check.ts';
import { machinesOf, nodeSubject } from '../../../host/analysis/machine.ts';
import { findMissingRoutes } from '../../analysis/network/pod-routes.ts';

/** Pods on this node cannot reach the pods of another one, including the DNS servers there. Only a diagnosis of the hosts shows it. */
export default check({
	id: 'kubernetes/pod-route-missing',
	title: 'Node has no route to the pods of another node',
	remedy:
		'Restart the pod of the network plugin on this node, which writes the routes. Without such a plugin, add them.',
	severity: 'warning',
	needs: ['nodes', 'pods', 'now'],
	uses: ['hosts'],
	*run({ hosts = [], nodes, pods, now }) {
		if (machinesOf(hosts).filter(({ state }) => state.routes).length < 2) {
			yield { notApplicable: t('This needs the routes of two hosts.') };
		}
		for (const [machine, own] of Map.groupBy(findMissingRoutes({ hosts, nodes, pods, now }), each => each.machine)) {
			const [ranges, names] = [namesOf(own.map(({ range }) => range)), namesOf(own.map(({ node }) => node))];
			yield {
				message: t('{0} has no route to {1}, the pods of {2}.', machine.name, ranges, names),
				subject: nodeSubject(machine),
			};
		}
	},
});
