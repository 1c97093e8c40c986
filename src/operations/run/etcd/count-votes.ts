import { ExpectedError } from '../../../base/errors.ts';
import { tallyVotes, type Tally } from '../../../etcd/analysis/quorum.ts';
import { calls } from '../../../etcd/client/calls.ts';
import type { MemberReader } from './member-reader.ts';
import type { MemberList, Status } from '../../../model/facts.ts';
import type { Answered } from '../../../model/reply.ts';
import { ProbeError } from '../../../net/request-failure.ts';

/**
 * The votes just before a step. Asks the endpoints of the plan, then the client URLs of the voters that are still missing,
 * except for the member that the step affects.
 */
export async function countVotes(
	list: MemberList,
	affectedId: string,
	clients: readonly MemberReader[],
	open: (url: string) => MemberReader,
): Promise<Tally> {
	const given = (await Promise.all(clients.map(confirmedStatus))).flat();
	const others = list.members
		.filter(({ id, isLearner }) => !isLearner && id !== affectedId && !given.some(({ memberId }) => memberId === id))
		.flatMap(({ clientUrls }) => clientUrls.slice(0, 1))
		.map(url => open(url));
	try {
		const statuses = [...given, ...(await Promise.all(others.map(confirmedStatus))).flat()];
		return tallyVotes({ statuses, memberLists: [{ endpoint: '', answer: list }] });
	} finally {
		others.forEach(client => client.close());
	}
}

/** Empty if the member does not respond, is of another cluster, or does not reach its leader. */
async function confirmedStatus(client: MemberReader): Promise<Answered<Status>[]> {
	try {
		const answer = await client.call(calls.status);
		const isStale = await hasStaleLeader(client, answer);
		return isStale ? [] : [{ endpoint: client.endpoint, memberId: answer.memberId, answer }];
	} catch (error) {
		if (error instanceof ExpectedError) {
			return [];
		}
		throw error;
	}
}

/**
 * Whether a voter names a leader that a linearizable read does not reach. A member keeps its leader for some seconds after it was
 * cut off, and for as long as its disk hangs.
 */
export async function hasStaleLeader(client: MemberReader, { leaderId, isLearner }: Status): Promise<boolean> {
	if (leaderId === '0' || isLearner) {
		return false;
	}
	try {
		await client.call(calls.read(false));
		return false;
	} catch (error) {
		if (error instanceof ProbeError) {
			// etcd checks the user only after the leader has answered.
			return !['permission', 'authentication'].includes(error.silence.stage);
		}
		throw error;
	}
}
