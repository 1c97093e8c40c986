import { listLinksOf } from '../../../engine/component.ts';
import { etcdFlagAnchor } from '../../../etcd/analysis/anchors.ts';
import {
	findBrokenPairs,
	findLosingLarge,
	listEnds,
	type BrokenPair,
} from '../../../etcd/analysis/links/broken-pairs.ts';
import { describeNotRunning } from '../../../etcd/analysis/links/describe-absence.ts';
import {
	describeFault,
	describeQuorum,
	describeSigns,
	listNames,
} from '../../../etcd/analysis/links/describe-links.ts';
import { findLinks, hasBrokenLink, isBroken, linkFacts, type Links } from '../../../etcd/analysis/links/find-links.ts';
import { findGroups, listVoters } from '../../../etcd/analysis/links/groups.ts';
import { findingsAbout } from '../../../etcd/analysis/names.ts';
import { isPlain } from '../../../base/hosts.ts';
import { allNamesOf } from '../../../base/name-list.ts';
import { findPeerProxy, peerEvidence, type PeerFacts } from '../../../etcd/analysis/peer-reach.ts';
import { isDown } from '../../../etcd/analysis/quorum.ts';
import { delaySymptoms, electionSymptoms, outageSymptoms } from '../../../etcd/analysis/symptoms.ts';
import { manualCause } from '../../../engine/cause.ts';
import { answersOf, failedReplies } from '../../../model/reply.ts';
import { t } from '../../../base/localize.ts';
import type { ManualStep } from '../../../model/action.ts';
import type { Impact } from '../../../model/cause.ts';
import type { Facts, Member } from '../../../model/facts.ts';
import type { Finding } from '../../../model/finding.ts';
import { quorumOf } from '../../../model/members.ts';
import { listedAs, listedMember } from '../../../etcd/analysis/votes.ts';
import {
	checkProxy,
	checkThroughput,
	testLargePackets,
	testSmallRequest,
	warnOfRecovery,
	type PeerPath,
} from '../../../etcd/steps/link-steps.ts';
import { lookUpPeers, withUnresolved } from './peer-names.ts';

type Pairs = readonly BrokenPair[];

const cutSymptoms = outageSymptoms.filter(check => !check.includes('slow'));

/**
 * Members run, but do not get each other's messages: a partition of any shape, a port that is blocked in one direction, or
 * a link that passes small requests and fails with large packets or long streams.
 */
export default manualCause({
	id: 'etcd/peer-link-broken',
	title: 'Members cannot connect to each other',
	needs: ['statuses', 'memberLists'],
	uses: [...linkFacts, 'hosts'],
	explains: [...new Set([...outageSymptoms, ...delaySymptoms, 'etcd/packets-lost' as const])],
	isFallback: true,
	*find(facts, findings) {
		const links = findLinks(facts);
		const pairs = findBrokenPairs(links);
		const ends = listEnds(pairs);
		const apart = findApart(pairs, links);
		const path = choosePath(pairs, links);
		if (!path) {
			return;
		}
		const isLost = findings.some(({ check }) => check === 'etcd/quorum-lost');
		// If the members that run would be enough, those that do not are not the whole reason.
		const hasEnough = listVoters(links.running).length >= quorumOf(listVoters(links.members).length);
		const absent = isLost && hasEnough ? describeAbsent(links, facts) : undefined;
		const isResponding = (member: Member) => answersOf(facts.statuses).some(({ memberId }) => memberId === member.id);
		const isProved = absent !== undefined || !apart.every(isResponding) || findLosingLarge(pairs, links).length > 0;
		const isCut = pairs.every(({ kind }) => kind === 'cut');
		const isFailing = pairs.every(({ kind }) => kind === 'failing');
		const explains = findingsAbout(findings, ends.map(listedAs)).filter(
			({ check }) => !isCut || cutSymptoms.includes(check),
		);
		const own = findingsAbout(explains, apart.map(listedAs)).filter(({ subject }) => subject.kind === 'member');
		const fault = withUnresolved(describeFault(pairs, links), apart.map(listedAs), facts);
		const impact = isLost ? (hasEnough ? 'outage' : 'redundancy') : decideImpact(pairs, links, explains, facts);
		yield {
			...(impact === 'writes' && { effect: t('Writes can fail') }),
			...(!isCut && { variant: { id: 'etcd/peer-link-broken', title: t('Connections between members are failing') } }),
			because: absent === undefined ? fault : t('{0}, and {1}', fault, absent),
			evidence: [...describeQuorum(links), ...describeSigns(pairs, links), ...peerEvidence(apart.map(listedAs), facts)],
			action: listSteps(pairs, links, path, facts).map((step, index) =>
				index > 0
					? step
					: {
							...step,
							members: apart.map(listedMember),
							effect: 'restores',
							warning: warnOfRecovery(),
						},
			),
			impact,
			anchor: etcdFlagAnchor(['initial-advertise-peer-urls', 'listen-peer-urls'], { memberName: apart[0]?.name ?? '' }),
			explains,
			breaks: listLinksOf(ends),
			isFallback: !isProved,
			reliesOn: { oneLife: apart.map(listedAs), ...(isFailing && { enoughCpu: apart.map(listedAs) }) },
			// Any cause that says why these members are not connected is more specific.
			followsFrom: ({ id, isFallback, findings: theirs }) =>
				own.some(finding => theirs.includes(finding)) &&
				(id === 'etcd/elections-too-slow' || (isFailing && id === 'etcd/member-starved') || (isProved && !isFallback)),
		};
	},
});

/** The members outside the group with quorum, or the one that all broken links have in common, or else all ends. */
function findApart(pairs: Pairs, links: Links): Member[] {
	const ends = listEnds(pairs);
	const able = findGroups(links).find(group => group.canElect)?.members ?? [];
	const outside = ends.filter(member => !able.includes(member));
	const common = ends.filter(member => pairs.every(({ members }) => members.includes(member)));
	return [outside, common].find(some => some.length > 0) ?? ends;
}

/** A direction in which a test should fail. */
function choosePath(pairs: Pairs, { members }: Links): PeerPath | undefined {
	const all = pairs.flatMap(pair => pair.links);
	const link =
		all.find(({ smallRequests }) => smallRequests === 'fails') ??
		all.find(({ losesLargeRequests }) => losesLargeRequests) ??
		all.find(isBroken);
	const [from, to] = [link?.from, link?.to].map(id => members.find(member => member.id === id));
	return from && to && { from: listedMember(from), to: listedMember(to), peerUrl: to.peerUrls[0] ?? '' };
}

function describeAbsent({ members, running }: Links, { statuses }: Pick<Facts, 'statuses'>): string | undefined {
	const absent = members.filter(member => !running.includes(member) && !member.isLearner);
	const replies = failedReplies(statuses).filter(
		reply => isDown(reply) && absent.some(({ id }) => id === reply.memberId),
	);
	return replies.length > 0 ? describeNotRunning(replies) : undefined;
}

/** Each test that passes leads to the next one. What the facts show already is not tested again. */
function listSteps(
	pairs: Pairs,
	links: Links,
	path: PeerPath,
	facts: PeerFacts & Pick<Facts, 'statuses'>,
): ManualStep[] {
	const ends = listEnds(pairs);
	const all = pairs.flatMap(pair => pair.links);
	const small = [...lookUpPeers(ends.map(listedAs), facts), testSmallRequest(path, allNamesOf(listNames(ends)))];
	if (findLosingLarge(pairs, links).length > 0) {
		return [testLargePackets(path)];
	}
	if (all.some(({ smallRequests }) => smallRequests === 'fails')) {
		// A TLS handshake has large packets.
		return isPlain(path.peerUrl) ? small : [...small, testLargePackets(path)];
	}
	const proxy = findPeerProxy(ends.map(listedAs), facts);
	const further = [testLargePackets(path), ...(proxy === undefined ? [checkProxy()] : [])];
	const isNarrow = all.some(({ sign }) => sign?.kind === 'too-little');
	const isOpen = pairs.every(({ kind }) => kind === 'failing') || all.every(link => link.smallRequests === 'passes');
	return [
		...(proxy === undefined ? [] : [checkProxy(proxy)]),
		...(isOpen ? [] : small),
		...(isNarrow ? [checkThroughput(path), ...further] : [...further, checkThroughput(path)]),
	];
}

/** A read needs only small messages, so it can work while no write reaches a majority. */
function decideImpact(
	pairs: Pairs,
	links: Links,
	findings: readonly Finding[],
	{ statuses }: Pick<Facts, 'statuses'>,
): Impact {
	if (!pairs.some(({ kind }) => kind === 'failing')) {
		return 'redundancy';
	}
	const leaderId = answersOf(statuses).find(({ answer }) => answer.leaderId === answer.memberId)?.answer.memberId ?? '';
	const reached = listVoters(links.running).filter(id => !hasBrokenLink(links, leaderId, id));
	if (reached.length < quorumOf(listVoters(links.members).length)) {
		return 'writes';
	}
	return findings.some(({ check }) => [...electionSymptoms, 'etcd/read-fails'].includes(check))
		? 'workloads'
		: 'redundancy';
}
