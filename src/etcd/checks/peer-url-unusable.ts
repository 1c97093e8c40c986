import { t } from '../../base/localize.ts';
import { check } from '../../engine/check.ts';
import { answered, answersOf, subjectOf } from '../../model/reply.ts';
import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { nameOf } from '../analysis/names.ts';
import { unusablePeerUrls } from '../analysis/unusable-peer-urls.ts';

/** Open connections outlive a change of the member list, so a wrong peer URL can go unnoticed until a member restarts. */
export default check({
	id: 'etcd/peer-url-unusable',
	title: 'Peer URL does not lead to its member',
	remedy: 'Compare the peer URL in the member list with the address at which the member listens for peers.',
	severity: 'warning',
	needs: ['statuses', 'peerConnections'],
	*run(facts) {
		const clusterIds = (yield* answered(facts.statuses, 'statuses')).map(({ answer }) => answer.clusterId);
		const working = answersOf(facts.peerConnections).filter(({ answer }) =>
			clusterIds.includes(answer.clusterId ?? ''),
		);
		const unusable = unusablePeerUrls(facts);
		const judged = new Set([...working, ...unusable.map(({ peer }) => peer)].map(({ memberId }) => memberId));
		for (const { endpoint } of facts.peerConnections.filter(({ memberId }) => !judged.has(memberId))) {
			yield { unknown: t('The peer URL {0} cannot be checked from here.', endpoint) };
		}
		for (const { peer, which } of unusable) {
			yield {
				message: t('{0} has the peer URL {1}, {2}.', nameOf(peer), peer.endpoint, which),
				subject: subjectOf(peer),
				anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls'], peer),
			};
		}
	},
});
