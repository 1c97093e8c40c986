import { etcdFlagAnchor } from '../../analysis/anchors.ts';
import { check } from '../../../engine/check.ts';
import { ofCluster } from '../../analysis/cluster.ts';
import type { AnonymousRead, Facts } from '../../../model/facts.ts';
import { isLoopback, isPlain } from '../../../base/hosts.ts';
import { knownMembers } from '../../../model/members.ts';
import { answered, labelOf, subjectOf, type Answered } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';

/** Any client can read, and usually also write, without a certificate or password: in Kubernetes, the whole cluster. */
export default check({
	id: 'etcd/client-auth-off',
	title: 'Any client can read the data',
	remedy: 'Set --client-cert-auth and --trusted-ca-file, or enable authentication.',
	needsRestart: true,
	// Source: etcd's operations guide on transport security.
	severity: 'error',
	isHygiene: true,
	needs: ['anonymousReads'],
	helps: ['statuses', 'memberLists'],
	*run({ anonymousReads, statuses, memberLists }) {
		const open = (yield* answered(ofCluster(anonymousReads, statuses), 'anonymousReads')).filter(
			({ answer }) => answer.accepted,
		);
		for (const reply of open) {
			const isLocal = isLocalOnly(reply, memberLists);
			// Plain HTTP on loopback is a development cluster. With TLS, client authentication was probably intended.
			if (isLocal && isPlain(reply.endpoint)) {
				continue;
			}
			yield {
				message: isLocal
					? t('Any client on this machine can read the data of {0}.', labelOf(reply))
					: t('Any client that can reach {0} can read its data, without a certificate or password.', labelOf(reply)),
				severity: isLocal ? 'info' : 'error',
				subject: subjectOf(reply),
				anchor: etcdFlagAnchor(['client-cert-auth', 'trusted-ca-file'], reply),
			};
		}
		if (open.length > 0 && open.every(reply => isLocalOnly(reply, memberLists) && isPlain(reply.endpoint))) {
			yield { notApplicable: t('The members are reachable only from this machine.') };
		}
	},
});

/** A tunnel also ends on loopback, so the advertised URL shows whether other hosts can connect. */
function isLocalOnly({ endpoint, memberId }: Answered<AnonymousRead>, memberLists: Facts['memberLists']): boolean {
	const member = knownMembers({ memberLists }).find(({ id }) => id === memberId);
	return isLoopback(endpoint) && (member?.clientUrls ?? []).every(isLoopback);
}
