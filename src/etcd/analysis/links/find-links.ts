import { memoizeByFields } from '../../../base/memoize.ts';
import type { Member } from '../../../model/facts.ts';
import { answersOf } from '../../../model/reply.ts';
import { readHostTests, type HostTest } from './host-tests.ts';
import { judgeLink, type Judgment } from './judge-link.ts';
import { isHeard, linkFacts, readActive, readMemberViews, type LinkFacts, type MemberView } from './member-view.ts';
import { countSilentStreams, readProbes } from './streams.ts';

export { linkFacts, type LinkFacts } from './member-view.ts';

/** Whether the messages of one member reach another. Members are given by their IDs. */
export interface Link extends Judgment {
	readonly from: string;
	readonly to: string;
	/** `to` has received raft messages of `from` in the window. */
	readonly hasArrived: boolean;
	/** Small requests of `from` to the peer port of `to`. `quiet`: etcd reports no failure, which can take it 35 s. */
	readonly smallRequests: 'passes' | 'fails' | 'quiet' | 'unknown';
	/** A test has shown that `to` gets small requests, but not large ones. */
	readonly losesLargeRequests: boolean;
	/** `to` lists its connection to `from` as active. Since etcd 3.5, it does so for minutes after packets are dropped. */
	readonly isOpen: boolean;
}

export interface Links {
	/** The members of the list that have ever started. */
	readonly members: readonly Member[];
	/** Those that respond to clients or at their peer port, that a peer hears, or that log attempts to connect. */
	readonly running: readonly Member[];
	/** One for each direction between two members that run. */
	readonly links: readonly Link[];
}

/** The one judgment of who hears whom. */
export const findLinks = memoizeByFields([...linkFacts, 'hosts', 'pods', 'logs'], (facts: LinkFacts): Links => {
	const views = readMemberViews(facts);
	const running = views.filter(view => isRunning(view, views));
	const testFromHost = readHostTests(facts.hosts ?? []);
	const test = (from: MemberView, to: MemberView): ReturnType<HostTest> =>
		testFromHost(from.member, to.member) ?? readLoggedAttempts(from, to);
	const losing = answersOf(facts.peerConnections ?? []).filter(({ answer }) => answer.losesLargeRequests);
	const describe = (from: MemberView, to: MemberView): Link => {
		const tested = test(from, to);
		const judged = judgeLink(from, to, views);
		// The receiver opens the stream. One that is open can outlive a new firewall rule, so the counters decide first.
		const isBlocked = judged.state === 'unknown' && test(to, from) === 'fails';
		return {
			from: from.member.id,
			to: to.member.id,
			...(isBlocked ? { state: 'not-heard', sign: { kind: 'host-test' } } : judged),
			hasArrived: to.receivedBytes.has(from.member.id),
			smallRequests: tested === 'only-small' ? 'passes' : (tested ?? readProbes(from, to.member.id)),
			losesLargeRequests: tested ? tested === 'only-small' : losing.some(({ memberId }) => memberId === to.member.id),
			isOpen: readActive(to, from.member.id) === true,
		};
	};
	const links = running.flatMap(from => running.filter(to => to !== from).map(to => describe(from, to)));
	return {
		members: views.map(({ member }) => member),
		running: running.map(({ member }) => member),
		links: addSilentStreams(links, views),
	};
});

export function isBroken({ state }: Link): boolean {
	return state === 'not-heard' || state === 'failing';
}

/** Whether the counters or a test show that one of two members does not get all messages of the other. */
export function hasBrokenLink({ links }: Links, a: string, b: string): boolean {
	return links.some(link => isBetween(link, a, b) && isBroken(link));
}

export function isBetween({ from, to }: Link, a: string, b: string): boolean {
	return (from === a && to === b) || (from === b && to === a);
}

/** That both members have a leader weighs more than a log. */
function readLoggedAttempts(from: MemberView, to: MemberView): 'fails' | undefined {
	const haveLeader = [from, to].every(({ role }) => role === 'leader' || role === 'follower');
	return !haveLeader && from.silentInLog.includes(to.member.id) ? 'fails' : undefined;
}

function isRunning(view: MemberView, all: readonly MemberView[]): boolean {
	const { member, status, page, isPeerPortUp, hasChangedLife, silentInLog } = view;
	const showsLife = page !== undefined || isPeerPortUp || silentInLog.length > 0 || isHeard(member.id, all);
	return status !== undefined || (!hasChangedLife && !view.hasLeft && showsLife);
}

/** Two followers that both miss heartbeats miss those of each other, if no other peer can be the reason. */
function addSilentStreams(links: readonly Link[], views: readonly MemberView[]): Link[] {
	const isDoubtful = (view: MemberView, peer: MemberView): boolean => {
		const between = links.filter(link => isBetween(link, view.member.id, peer.member.id));
		const hasFault = between.some(link => isBroken(link) || link.smallRequests === 'fails');
		const isDisturbed =
			peer.isStalled || peer.hasChangedLife || peer.isNew || !peer.watch || view.disconnects.has(peer.member.id);
		return readActive(view, peer.member.id) !== false && (hasFault || isDisturbed);
	};
	const unexplained = new Map(
		views.map(view => {
			const doubtful = views.filter(peer => peer !== view && isDoubtful(view, peer));
			return [view.member.id, view.isStalled ? 0 : (countSilentStreams(view, views) ?? 0) - doubtful.length];
		}),
	);
	const count = (id: string) => unexplained.get(id) ?? 0;
	const suspects = links.filter(
		({ from, to }) =>
			count(from) > 0 && count(to) > 0 && links.every(link => !isBetween(link, from, to) || link.state === 'unknown'),
	);
	const isCertain = (id: string) => suspects.filter(({ to }) => to === id).length <= count(id);
	return links.map(link =>
		suspects.includes(link) && isCertain(link.from) && isCertain(link.to)
			? { ...link, state: 'not-heard', sign: { kind: 'nothing-arrives' } }
			: link,
	);
}

/** The IDs of the members at either end of a broken link. */
export function findDisconnected(facts: LinkFacts): Set<string> {
	const broken = findLinks(facts).links.filter(isBroken);
	return new Set(broken.flatMap(({ from, to }) => [from, to]));
}

/** The IDs of the members that no peer hears, although one that is counting would. */
export function findUnheard(facts: LinkFacts): Set<string> {
	const views = readMemberViews(facts);
	const isMissed = ({ member: { id } }: MemberView) =>
		views.some(
			peer =>
				peer.member.id !== id &&
				(readActive(peer, id) === false || (peer.watch && peer.countsBytes && peer.role === 'leader')),
		);
	return new Set(views.filter(view => !isRunning(view, views) && isMissed(view)).map(({ member }) => member.id));
}
