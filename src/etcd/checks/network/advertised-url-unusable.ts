import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { knownCurrentMembers, subjectOfMember } from '../../analysis/cluster.ts';
import { unusableUrlMessage, unusableUrls } from '../../analysis/unusable-urls.ts';

/** Clients use the URLs in the member list. They cannot connect to an address that only the member itself can use. */
export default check({
	id: 'etcd/advertised-url-unusable',
	title: 'Advertised client URL is not usable',
	remedy: 'Set --advertise-client-urls to an address that clients can reach.',
	needsRestart: true,
	severity: 'warning',
	needs: ['memberLists'],
	helps: ['statuses', 'advertisedUrls', 'peerConnections'],
	*run(facts) {
		for (const found of unusableUrls(yield* knownCurrentMembers(facts), facts)) {
			yield {
				message: unusableUrlMessage(found),
				data: { url: found.url },
				severity: found.isForeign ? 'error' : 'warning',
				subject: subjectOfMember(found.member),
				anchor: etcdFlagAnchor(['advertise-client-urls'], { memberName: found.member.name }),
			};
		}
	},
});
