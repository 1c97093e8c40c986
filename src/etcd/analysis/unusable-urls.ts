import { hostOf, isHttp, isLoopback, isPlain, isUnspecified } from '../../base/hosts.ts';
import { t } from '../../base/localize.ts';
import type { Facts, Member, MemberAt, Reply } from '../../model/facts.ts';
import { clusterIdOf, sameUrl } from '../../model/members.ts';
import { answersOf, isAnswered } from '../../model/reply.ts';
import { isLeftover } from './cluster.ts';
import { isDown, isPortClosed } from './quorum.ts';

export type UrlFacts = Pick<Facts, 'statuses' | 'memberLists' | 'advertisedUrls' | 'peerConnections'>;

/** A client URL in the member list that clients cannot use. */
export interface UnusableUrl {
	readonly member: Member;
	readonly url: string;
	/** A sentence about the URL. */
	readonly reason: string;
	/** Completes "m1 advertises URL, …". Missing if this connection shows no effect on clients. */
	readonly which?: string | undefined;
	/** Clients that use it read and write the data of another cluster. */
	readonly isForeign?: true;
}

type Found = Omit<UnusableUrl, 'member'>;

export function unusableUrls(listed: readonly Member[], facts: UrlFacts): UnusableUrl[] {
	// An entry from before a restore has the URLs of its successor, and no process that could advertise others.
	const members = listed.filter(member => !isLeftover(member, facts));
	return members.flatMap(member => {
		const others = members.filter(other => other !== member);
		const all = [
			...triedUrls(member, others, facts),
			...takenUrls(member, others, facts),
			...invalidUrls(member, others, facts),
		];
		return all
			.filter(({ url }, index) => all.findIndex(other => other.url === url) === index)
			.map(each => ({ ...each, member }));
	});
}

export function unusableUrlMessage({ member, reason }: UnusableUrl): string {
	return t('{0}: {1}', member.name || member.id, reason);
}

export function endpointsOfMember({ id }: Member, { statuses }: Pick<Facts, 'statuses'>): string[] {
	return answersOf(statuses).flatMap(({ endpoint, answer }) => (answer.memberId === id ? endpoint : []));
}

function ofOtherMember(url: string, { name, id }: Member): Found {
	return {
		url,
		reason: t('{0} is the client URL of {1}.', url, name || id),
		which: t('where {0} responds', name || id),
	};
}

/** URLs at which another member responds that also advertises them. One that all members share is a load balancer. */
function takenUrls({ id, clientUrls }: Member, others: readonly Member[], { statuses }: UrlFacts): Found[] {
	return clientUrls.flatMap(url => {
		const sharing = others.filter(other => other.clientUrls.some(each => sameUrl(each, url)));
		const own = answersOf(statuses).filter(({ endpoint }) => sameUrl(endpoint, url));
		const taken = sharing.find(other => own.some(({ answer }) => answer.memberId === other.id));
		return taken && sharing.length < others.length && own.every(({ answer }) => answer.memberId !== id)
			? [ofOtherMember(url, taken)]
			: [];
	});
}

function invalidUrls(member: Member, others: readonly Member[], facts: UrlFacts): Found[] {
	const { clientUrls } = member;
	const otherUrls = others.flatMap(other => other.clientUrls);
	const remote = endpointsOfMember(member, facts).find(url => !isLoopback(url) && !isUnspecified(url));
	const found: Found[] = clientUrls
		.filter(url => !isHttp(url) && !endpointsOfMember(member, facts).includes(url))
		// OpenShift gives each member such a URL in addition.
		.filter(url => !(/^unixs:.*:0$/.test(url) && clientUrls.some(isHttp)))
		.map(url => ({ url, reason: t('{0} is not a URL that clients can connect to.', url) }));
	for (const url of clientUrls.filter(isUnspecified)) {
		// On the host of the member, it works like a loopback address.
		const which = remote && t('which is not an address that clients can connect to');
		found.push({ url, reason: t('{0} is not an address that clients can connect to.', url), which });
	}
	// A loopback address in addition to a reachable one is harmless.
	if (clientUrls.length > 0 && clientUrls.every(isLoopback)) {
		const [url, which] = [clientUrls.join(', '), t('which is reachable only from its own host')];
		if (otherUrls.some(each => !isLoopback(each) && !isUnspecified(each))) {
			found.push({
				url,
				which,
				reason: t('{0} is reachable only from its own host, but other members advertise network addresses.', url),
			});
		} else if (remote !== undefined) {
			found.push({
				url,
				which,
				reason: t('{0} is reachable only from its own host, but the member serves clients at {1}.', url, remote),
			});
		}
	}
	const plain = clientUrls.find(isPlain);
	if (plain !== undefined && otherUrls.some(url => url.startsWith('https:'))) {
		found.push({ url: plain, reason: t('{0} uses plain HTTP, but other members advertise HTTPS.', plain) });
	}
	return found;
}

/** What was found at the URLs of a member that responds at another address. One URL that works is enough for clients. */
function triedUrls(member: Member, others: readonly Member[], facts: UrlFacts): Found[] {
	const tried = facts.advertisedUrls.filter(({ memberId }) => memberId === member.id);
	const found = tried.flatMap(
		reply => (isSameNetwork(member, reply, others, facts) && faultAt(reply, member, others, facts)) || [],
	);
	return found.length === tried.length ? found : found.filter(({ isForeign }) => isForeign);
}

function faultAt(
	reply: Reply<MemberAt>,
	member: Member,
	others: readonly Member[],
	facts: UrlFacts,
): Found | undefined {
	const url = reply.endpoint;
	if (isAnswered(reply)) {
		const { clusterId, memberId } = reply.answer;
		if (clusterId !== clusterIdOf(facts)) {
			const reason = t('{0} leads to another cluster, with the ID {1}.', url, clusterId);
			return { url, reason, which: t('where another cluster responds'), isForeign: true };
		}
		const other = others.find(({ id }) => id === memberId);
		const isShared = others.every(({ clientUrls }) => clientUrls.some(each => sameUrl(each, url)));
		return other && !isShared ? ofOtherMember(url, other) : undefined;
	}
	const reason = t('{0} does not work from here, although the member runs. {1}', url, reply.silence.message);
	const scheme = url.startsWith('https:') ? 'http:' : 'https:';
	if (endpointsOfMember(member, facts).some(endpoint => sameUrl(endpoint, url.replace(/^[a-z]+:/, scheme)))) {
		return { url, reason, which: t('but serves that port with {0}', scheme.slice(0, -1).toUpperCase()) };
	}
	if (reply.silence.stage === 'dns') {
		return { url, reason, which: t('whose host name does not resolve from here') };
	}
	if (isPortClosed(reply)) {
		return { url, reason, which: t('where nothing is listening') };
	}
	if (reply.silence.stage === 'protocol') {
		return { url, reason, which: t('where something other than etcd responds') };
	}
	// A name that the certificate lacks has its own check.
	return isDown(reply) ? { url, reason, which: t('which is not responding from here') } : undefined;
}

/**
 * Behind a tunnel, a port-forward or NAT, advertised URLs do not work, and that is normal. So a result counts only if the
 * member list has addresses that do work from here.
 */
function isSameNetwork(member: Member, reply: Reply<MemberAt>, others: readonly Member[], facts: UrlFacts): boolean {
	const { statuses, advertisedUrls, peerConnections } = facts;
	const url = reply.endpoint;
	const clusterId = clusterIdOf(facts);
	const portOf = (each: string) => `${hostOf(each)} ${URL.parse(each)?.port}`;
	const hasOtherScheme = endpointsOfMember(member, facts).some(endpoint => portOf(endpoint) === portOf(url));
	const working = [...answersOf(statuses), ...answersOf(advertisedUrls)].filter(
		({ answer }) => answer.clusterId === clusterId,
	);
	const otherWorks = working.some(({ endpoint, answer }) =>
		others.some(({ id, clientUrls }) => id === answer.memberId && clientUrls.some(each => sameUrl(each, endpoint))),
	);
	// A container can publish the default peer URL, localhost:2380. A firewall can let only the peer port through.
	const isPeerProof = ({ endpoint }: Reply<unknown>) => others.length > 0 || !isLoopback(endpoint) || isLoopback(url);
	const isFiltered = !isAnswered(reply) && isDown(reply) && reply.silence.stage !== 'dns' && !isPortClosed(reply);
	const peerWorks = answersOf(peerConnections).some(
		peer =>
			peer.memberId === member.id &&
			isPeerProof(peer) &&
			(peer.answer.clusterId ?? (isLoopback(peer.endpoint) && isAnswered(reply) ? '' : clusterId)) === clusterId,
	);
	return hasOtherScheme || otherWorks || (peerWorks && !isFiltered);
}
