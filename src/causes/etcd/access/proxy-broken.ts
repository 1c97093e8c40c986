import { t } from '../../../base/localize.ts';
import { manualCause } from '../../../engine/cause.ts';
import { manual } from '../../../model/action.ts';
import type { Facts } from '../../../model/facts.ts';
import { sameUrl } from '../../../model/members.ts';
import { answersOf, failedReplies, type FailedReply } from '../../../model/reply.ts';
import { currentMembers } from '../../../etcd/analysis/cluster.ts';
import { findingsOfMember, nameOf } from '../../../etcd/analysis/names.ts';

type ProxyFacts = Pick<Facts, 'endpoints' | 'statuses' | 'memberLists' | 'linearizableReads'>;

/** Every member responds at another endpoint, so the one that fails is a proxy, a load balancer or an old address. */
export default manualCause({
	id: 'etcd/proxy-broken',
	title: 'Endpoint does not lead to the members',
	needs: ['endpoints', 'statuses', 'memberLists', 'linearizableReads'],
	explains: [
		'etcd/read-fails',
		'etcd/not-etcd',
		'etcd/member-unreachable',
		'etcd/proxy-endpoint',
		'etcd/endpoint-not-advertised',
	],
	*find(facts, findings) {
		const working = workingEndpoints(facts);
		for (const failed of failedReplies(facts.linearizableReads).filter(each => isDetour(each, working, facts))) {
			const { endpoint, silence } = failed;
			const isProxy = facts.endpoints.some(({ url, isProxy }) => isProxy && url === endpoint);
			const isGone = silence.stage === 'tcp' || silence.stage === 'dns';
			yield {
				effect: t('Clients that use {0} cannot reach etcd', nameOf(failed)),
				because: isProxy
					? t('this gRPC proxy cannot reach the members, although they are up')
					: isGone
						? t('it is the address of a stopped proxy or of no current member')
						: t('it does not forward requests to the members, although they are up'),
				evidence: [silence.message, t('Reads work at {0}.', working.join(', '))],
				action: [
					manual(
						isProxy
							? t(
									'Check the proxy log for why it cannot connect. Restart it with the client URLs of the members in --endpoints, and with a certificate that they accept.',
								)
							: t(
									'If this is a proxy or load balancer, make sure that it runs and has the client URLs of the members as its backends. Otherwise, remove it from the endpoints of the clients.',
								),
					),
				],
				reliesOn: { silent: isGone ? [failed] : [] },
				// Clients skip an old address in their list.
				impact: isGone ? 'load' : 'workloads',
				explains: findingsOfMember(findings, failed),
			};
		}
	},
});

/** One endpoint for each voter. Empty unless all members respond and all voters read. */
function workingEndpoints(facts: ProxyFacts): string[] {
	const reading = new Set(answersOf(facts.linearizableReads).map(({ endpoint }) => endpoint));
	const working: string[] = [];
	for (const { id, isLearner } of currentMembers(facts)) {
		const own = answersOf(facts.statuses).filter(({ answer }) => answer.memberId === id);
		const reader = own.find(({ endpoint }) => reading.has(endpoint));
		if (isLearner ? own.length === 0 : !reader) {
			return [];
		}
		if (reader && !isLearner) {
			working.push(reader.endpoint);
		}
	}
	return working;
}

/** Not an address of a member, a wrong scheme, or a service that refuses this connection: those have other causes. */
function isDetour(
	{ endpoint, memberName, silence }: FailedReply,
	working: readonly string[],
	facts: ProxyFacts,
): boolean {
	const isOfMember =
		memberName !== undefined ||
		answersOf(facts.statuses).some(each => each.endpoint === endpoint) ||
		currentMembers(facts).some(({ clientUrls, peerUrls }) =>
			[...clientUrls, ...peerUrls].some(url => sameUrl(url, endpoint)),
		);
	const hasScheme = working.some(url => URL.parse(url)?.protocol === URL.parse(endpoint)?.protocol);
	const isProxy = facts.endpoints.some(({ url, isProxy }) => isProxy && url === endpoint);
	const isRefused = ['tls', 'authentication', 'permission'].includes(silence.stage) || silence.cause !== undefined;
	return working.length > 0 && !isOfMember && !isRefused && (hasScheme || isProxy);
}
