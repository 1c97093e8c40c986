import { t } from '../../../base/localize.ts';
import { namesOf } from '../../../base/name-list.ts';
import { check } from '../../../engine/check.ts';
import { nodeSubject } from '../../../host/analysis/machine.ts';
import { findSplitBrain } from '../../analysis/etcd/split-brain.ts';
import { composed, onlyIf } from '../../../procedures/remedy.ts';
import { howToReplace } from '../../../procedures/member-remedies.ts';

/** After a restore on only one node, its API server shows other objects than the rest, and its writes do not reach them. */
export default check({
	id: 'kubernetes/etcd-split',
	title: 'Control plane nodes use different etcd clusters',
	remedy: composed(
		'Stop the API server of this node.',
		onlyIf('Continue only if the other nodes have all data that you need.', howToReplace),
	),
	severity: 'error',
	needs: ['now'],
	uses: ['hosts', 'pods', 'podLogs', 'statuses', 'memberLists'],
	*run(facts) {
		const { apart = [], others = [], clusterId = '' } = findSplitBrain(facts) ?? {};
		for (const node of apart) {
			const names = namesOf(others.map(({ name }) => name));
			yield {
				message:
					others.length === 0
						? t(
								'The etcd on {0} has the cluster ID {1}, and its former peers have {2}.',
								node.name,
								node.clusterId,
								clusterId,
							)
						: t(
								'The etcd on {0} has the cluster ID {1}, and that on {2} has {3}.',
								node.name,
								node.clusterId,
								names,
								clusterId,
							),
				subject: nodeSubject(node),
			};
		}
		if (apart.length === 0 && !facts.statuses) {
			yield { unknown: t('No member was queried.'), missing: ['statuses'] };
		} else if (!facts.hosts && !facts.pods) {
			yield { unknown: t('Neither hosts nor pods were read.'), missing: ['pods'] };
		}
	},
});
