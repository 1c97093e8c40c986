import { formatRoughly } from '../../base/rough-duration.ts';
import { t } from '../../base/localize.ts';
import { diagnoseHosts } from '../../etcd/steps/host-steps.ts';
import { hostCheck } from '../analysis/fault.ts';
import { componentIn, placeOfData } from '../analysis/machine.ts';
import { byHand, findFormerData } from '../analysis/steps.ts';
import { confirmsEmptyStart, findEmptyStart } from '../analysis/founded.ts';

/** With an empty data directory, the etcd of the first node forms a new cluster. It is healthy, and has none of the objects. */
export default hostCheck({
	id: 'host/data-new',
	title: 'etcd has started without the cluster data',
	remedy: 'Find the former data directory. Do not set the node up again.',
	severity: 'error',
	layer: 'etcd',
	reads: ['logs', 'certificates'],
	cluster: {
		uses: ['statuses', 'memberLists', 'namespaces', 'nodes'],
		allows: ({ state }, facts) => confirmsEmptyStart(state, facts),
	},
	*faults(machine, _params, all) {
		const { name, state } = machine;
		const etcd = componentIn(state, 'etcd');
		// If etcd was read on further hosts, the comparison of their clusters says more.
		const isCompared = all.some(other => other !== machine && componentIn(other.state, 'etcd'));
		const startedAt = findEmptyStart(state);
		if (etcd?.process && !isCompared && startedAt !== undefined) {
			const path = state.etcdData?.path;
			const ago = formatRoughly(state.now - startedAt);
			yield {
				message: t('etcd on {0} formed a new cluster {1} ago, but the node is older.', name, ago),
				because:
					path === undefined
						? t('etcd started with an empty data directory')
						: t('etcd started with an empty data directory {0}', path),
				effect: t('The objects of the cluster are missing on {0}', name),
				place: placeOfData(etcd, state),
				explains: ['etcd/single-member'],
				steps: [
					{ ...findFormerData(machine), isProof: true },
					diagnoseHosts(t('If the cluster has other control plane nodes, they can still have the data.')),
					{
						...byHand(machine, t('Only if no copy is left, restore a snapshot.'), ['quorum', 'snapshot', 'list']),
						discardsData: true,
						keeps: [],
					},
				],
			};
		}
	},
});
