import type { Facts, MemberAt, Reply } from '../../model/facts.ts';
import { isHttp, isLoopback, isUnspecified } from '../../base/hosts.ts';
import { knownMembers, sameUrl } from '../../model/members.ts';
import { answersOf, isAnswered } from '../../model/reply.ts';
import type { Access } from '../../net/access.ts';
import { reply } from './ask.ts';
import { calls } from './calls.ts';
import { MemberClient, type Budget } from './member-client.ts';

/** A member advertises one or two URLs; a server must not be able to cause many connections. */
const maxUrls = 4;

/**
 * Asks for the status at the advertised URLs of members that respond only at another address. No password is sent. Through
 * a tunnel, and for the loopback address of another host, the result would say nothing about the member.
 */
export async function tryAdvertisedUrls(
	early: Pick<Facts, 'statuses' | 'memberLists'>,
	allStatuses: Promise<Facts['statuses']>,
	access: Access,
	budget: Budget,
): Promise<Reply<MemberAt>[]> {
	const known = new Set(answersOf(early.statuses).map(({ answer }) => answer.memberId));
	const tryLate = async (): Promise<Reply<MemberAt>[]> => {
		const statuses = answersOf(await allStatuses).filter(({ answer }) => !known.has(answer.memberId));
		const tried = await tryUrlsOf({ ...early, statuses }, access, budget);
		// Little time can be left for a member that responded late, so a timeout proves nothing.
		const unproved = tried.filter(each => !isAnswered(each) && each.silence.stage === 'deadline');
		return tried.filter(({ memberId }) => unproved.every(each => each.memberId !== memberId));
	};
	return (await Promise.all([tryUrlsOf(early, access, budget), tryLate()])).flat();
}

async function tryUrlsOf(
	facts: Pick<Facts, 'statuses' | 'memberLists'>,
	access: Access,
	budget: Budget,
): Promise<Reply<MemberAt>[]> {
	if (access.dial) {
		return [];
	}
	// `serverName` applies to the given endpoints.
	const { user: _user, password: _password, token: _token, serverName: _name, ...withoutUser } = access;
	const tries = knownMembers(facts).flatMap(({ id, clientUrls }) => {
		const reached = answersOf(facts.statuses).filter(({ answer }) => answer.memberId === id);
		if (reached.length === 0 || reached.some(({ endpoint }) => clientUrls.some(url => sameUrl(url, endpoint)))) {
			return [];
		}
		const isLocal = reached.some(({ endpoint }) => isLoopback(endpoint));
		return clientUrls
			.filter(url => isHttp(url) && !isUnspecified(url) && (isLocal || !isLoopback(url)))
			.slice(0, maxUrls)
			.map(async url => ({ ...(await askWho(new MemberClient(url, withoutUser, budget))), memberId: id }));
	});
	return Promise.all(tries);
}

async function askWho(client: MemberClient): Promise<Reply<MemberAt>> {
	try {
		return await reply(client, async () => {
			const { memberId, clusterId } = await client.call(calls.status);
			return { memberId, clusterId };
		});
	} finally {
		client.close();
	}
}
