import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { currentMembers, labelOfMember, subjectOfMember } from '../../analysis/cluster.ts';
import { isLoopback, isPlain } from '../../../base/hosts.ts';
import { sameUrl } from '../../../model/members.ts';
import { answered, answersOf, labelOf, subjectOf } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Anyone on the network path can read all data, including secrets, and change it. */
export default check({
	id: 'etcd/plain-http',
	title: 'Client connections do not use TLS',
	remedy: 'Set --cert-file, --key-file and --trusted-ca-file, and use only https:// listen URLs.',
	needsRestart: true,
	// Source: etcd's log "serving client traffic insecurely; this is strongly discouraged!".
	severity: 'error',
	isHygiene: true,
	needs: ['endpoints', 'statuses', 'memberLists'],
	*run({ endpoints, statuses, memberLists }) {
		const asked = statuses.filter(({ endpoint }) => isExposed(endpoint));
		for (const reply of asked) {
			yield {
				message: t('The connection to {0} uses plain HTTP over the network.', labelOf(reply)),
				subject: subjectOf(reply),
				anchor: etcdFlagAnchor(['listen-client-urls', 'cert-file'], reply),
			};
		}
		const members = currentMembers({ statuses, memberLists });
		for (const member of members) {
			// The queried endpoints were reported above.
			const isReported = (url: string) => asked.some(({ endpoint }) => sameUrl(endpoint, url));
			const urls = member.clientUrls.filter(url => isExposed(url) && !isReported(url));
			if (urls.length > 0) {
				yield {
					message: t('{0} advertises plain HTTP URLs on the network: {1}.', labelOfMember(member), urls.join(', ')),
					subject: subjectOfMember(member),
					anchor: etcdFlagAnchor(['advertise-client-urls', 'listen-client-urls'], { memberName: member.name }),
				};
			}
		}
		if (answersOf(memberLists).length === 0) {
			yield* answered(memberLists, 'memberLists');
		} else if (
			[...endpoints.map(({ url }) => url), ...members.flatMap(({ clientUrls }) => clientUrls)].every(isLoopback)
		) {
			yield { notApplicable: t('The members are reachable only from this machine.') };
		}
	},
});

function isExposed(url: string): boolean {
	return isPlain(url) && !isLoopback(url);
}
