import { t } from '../../../base/localize.ts';
import { check } from '../../../engine/check.ts';
import { answered, subjectOf } from '../../../model/reply.ts';
import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { nameOf } from '../../analysis/names.ts';
import { judgePeerUrls } from '../../analysis/peer-urls.ts';

/** Open connections outlive a change of the member list, so a wrong peer URL can go unnoticed until a member restarts. */
export default check({
	id: 'etcd/peer-url-unusable',
	title: 'Peer URL does not lead to its member',
	remedy: 'Compare the peer URL in the member list with the address at which the member listens for peers.',
	severity: 'warning',
	needs: ['statuses', 'peerConnections'],
	uses: ['metrics', 'linearizableReads'],
	*run(facts) {
		yield* answered(facts.statuses, 'statuses');
		for (const verdict of judgePeerUrls(facts)) {
			if (verdict.kind === 'unusable') {
				const { peer, which } = verdict;
				yield {
					message: t('{0} has the peer URL {1}, {2}.', nameOf(peer), peer.endpoint, which),
					subject: subjectOf(peer),
					anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls'], peer),
				};
			} else if (verdict.kind === 'unknown') {
				const urls = verdict.tried.map(({ endpoint }) => endpoint).join(', ');
				yield {
					unknown:
						urls === ''
							? t('No peer URL of {0} was tried.', nameOf(verdict.member))
							: t('The peer URL {0} cannot be checked from here.', urls),
				};
			}
		}
	},
});
