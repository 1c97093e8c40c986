import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { loadMessage, loadsOf } from '../../analysis/client-load.ts';
import { watched } from '../../analysis/counters.ts';
import { check } from '../../../engine/check.ts';
import { subjectOf } from '../../../model/reply.ts';

/**
 * One client can use up the memory, CPU, network or space of etcd: with large reads or writes, sign-ins, snapshots, or with
 * leases, streams, connections and lock requests that pile up. Many or large requests alone are info.
 */
export default check({
	id: 'etcd/client-load',
	title: 'Clients overload a member',
	remedy: 'Find the client with the most traffic or connections to the member, and correct it.',
	severity: 'warning',
	needs: ['metrics'],
	params: {
		factor: {
			default: 1,
			unit: 'ratio',
			description: 'Multiplies the limit of each kind of load',
			source: 'Quorum default',
		},
	},
	*run({ metrics }, { factor }) {
		yield* watched(metrics);
		for (const load of loadsOf(metrics).filter(({ level }) => level >= factor)) {
			const { reply } = load.watch;
			yield {
				message: loadMessage(load),
				data: { kind: load.kind },
				...(load.isVolume && { severity: 'info' }),
				remedy: load.remedy,
				subject: load.isOfCluster ? { kind: 'cluster' } : subjectOf(reply),
				anchor: etcdFlagAnchor(['listen-client-urls'], reply),
			};
		}
	},
});
