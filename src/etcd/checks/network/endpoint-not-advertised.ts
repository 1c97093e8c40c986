import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { isLoopback } from '../../../base/hosts.ts';
import { knownMembers, sameUrl } from '../../../model/members.ts';
import { answered, isAnswered, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/**
 * Clients that synchronize their endpoints with the member list use the advertised URLs. An endpoint that is not in the
 * list can be a tunnel, a load balancer, or a removed member that still runs.
 */
export default check({
	id: 'etcd/endpoint-not-advertised',
	title: 'Endpoint is not in the member list',
	remedy: 'Use the advertised client URLs, or correct --advertise-client-urls. A tunnel needs no change.',
	severity: 'info',
	isHygiene: true,
	needs: ['statuses', 'memberLists'],
	helps: ['metrics'],
	*run({ statuses, memberLists, metrics }) {
		// Each member is compared with the URLs that its own cluster advertises.
		const members = knownMembers({ memberLists });
		if (members.length === 0) {
			yield* answered(memberLists, 'memberLists');
			return;
		}
		// `etcd/not-etcd` reports endpoints that are not etcd.
		for (const reply of statuses.filter(each => isAnswered(each) || each.silence.stage !== 'protocol')) {
			const own = members.find(member => member.id === reply.memberId);
			const urls = (own ? [own] : members).flatMap(member => member.clientUrls);
			if (urls.some(url => isSamePlace(url, reply.endpoint))) {
				continue;
			}
			const sampledId = metrics.find(({ endpoint }) => endpoint === reply.endpoint)?.memberId;
			if (own && sampledId !== undefined && sampledId !== own.id) {
				yield {
					message: t('{0} is a load balancer: several members respond at it.', reply.endpoint),
					remedy: t('Diagnose with the client URLs of all members. A load balancer hides those that are down.'),
					subject: subjectOf(reply),
				};
				continue;
			}
			yield {
				message: !isAnswered(reply)
					? t('No member advertises {0}.', reply.endpoint)
					: own
						? t('The endpoint of {0} is not one of its advertised client URLs: {1}.', labelOf(reply), urls.join(', '))
						: t('The member at {0} is not in any member list.', reply.endpoint),
				subject: subjectOf(reply),
				anchor: etcdFlagAnchor(['advertise-client-urls'], reply),
			};
		}
	},
});

/** `localhost` and `127.0.0.1` are equal. */
function isSamePlace(a: string, b: string): boolean {
	const loopback = (url: string) => (isLoopback(url) ? url.replace(/\/\/[^/]*:/, '//127.0.0.1:') : url);
	return sameUrl(loopback(a), loopback(b));
}
