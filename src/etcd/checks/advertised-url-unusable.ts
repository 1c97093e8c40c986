import { etcdFlagAnchor } from '../analysis/anchors.ts';
import { check } from '../../engine/check.ts';
import { knownCurrentMembers, subjectOfMember } from '../analysis/cluster.ts';
import type { Facts, Member } from '../../model/facts.ts';
import { sameUrl } from '../../model/members.ts';
import { answersOf } from '../../model/reply.ts';
import { isHttp, isLoopback, isPlain, isUnspecified } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';

/** Clients use the URLs in the member list. They cannot connect to an address that only the member itself can use. */
export default check({
	id: 'etcd/advertised-url-unusable',
	title: 'Advertised client URL is not usable',
	remedy:
		'Set --advertise-client-urls to an address that clients can reach. Restart one member at a time, and only while the cluster tolerates a failure.',
	severity: 'warning',
	needs: ['memberLists'],
	helps: ['statuses'],
	*run(facts) {
		const members = yield* knownCurrentMembers(facts);
		for (const member of members) {
			const others = members.filter(other => other !== member);
			for (const reason of [...reasonsOf(member, others), ...takenUrls(member, others, facts)]) {
				yield {
					message: t('{0}: {1}', member.name || member.id, reason),
					subject: subjectOfMember(member),
					anchor: etcdFlagAnchor(['advertise-client-urls'], { memberName: member.name }),
				};
			}
		}
	},
});

/** URLs at which another member responds that also advertises them. One that all members share is a load balancer. */
function takenUrls({ id, clientUrls }: Member, others: readonly Member[], { statuses }: Pick<Facts, 'statuses'>) {
	return clientUrls.flatMap(url => {
		const sharing = others.filter(other => other.clientUrls.some(each => sameUrl(each, url)));
		const own = answersOf(statuses).filter(({ endpoint }) => sameUrl(endpoint, url));
		const taken = sharing.find(other => own.some(({ answer }) => answer.memberId === other.id));
		return taken && sharing.length < others.length && own.every(({ answer }) => answer.memberId !== id)
			? [t('{0} is the client URL of {1}.', url, taken.name || taken.id)]
			: [];
	});
}

function reasonsOf({ clientUrls }: Member, others: readonly Member[]): string[] {
	const otherUrls = others.flatMap(member => member.clientUrls);
	const plain = clientUrls.find(isPlain);
	return [
		...clientUrls.filter(url => !isHttp(url)).map(url => t('{0} is not a URL that clients can connect to.', url)),
		...clientUrls.filter(isUnspecified).map(url => t('{0} is not an address that clients can connect to.', url)),
		// A loopback address in addition to a reachable one is harmless.
		...(clientUrls.length > 0 &&
		clientUrls.every(isLoopback) &&
		otherUrls.some(url => !isLoopback(url) && !isUnspecified(url))
			? [
					t(
						'{0} is reachable only from its own host, but other members advertise network addresses.',
						clientUrls.join(', '),
					),
				]
			: []),
		...(plain !== undefined && otherUrls.some(url => url.startsWith('https:'))
			? [t('{0} uses plain HTTP, but other members advertise HTTPS.', plain)]
			: []),
	];
}
