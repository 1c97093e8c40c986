import type { FactName, Facts, Member, Reply } from '../../model/facts.ts';
import type { NotApplicable, Outcome, Subject, Unknown } from '../../model/finding.ts';
import { clusterIdOf } from '../../model/members.ts';
import { answered, answersOf, type Answered } from '../../model/reply.ts';
import { t } from '../../base/localize.ts';

type About = Pick<Facts, 'statuses' | 'memberLists'>;

/** The replies without those from members of another cluster. Members that did not report a cluster ID stay. */
export function ofCluster<T>(replies: readonly Reply<T>[], statuses: Facts['statuses']): Reply<T>[] {
	const clusterId = clusterIdOf({ statuses });
	const foreign = answersOf(statuses).filter(({ answer }) => answer.clusterId !== clusterId);
	const endpoints = new Set(foreign.map(reply => reply.endpoint));
	return replies.filter(reply => !endpoints.has(reply.endpoint));
}

/**
 * `ofCluster`, also without a member that leads a cluster of its own while others still list it. If it was started with the
 * same token and only its own peer URL, as kubeadm starts the first node, it has the same IDs: only its member list differs.
 */
export function withoutStrangers<T>(replies: readonly Reply<T>[], { statuses, memberLists }: About): Reply<T>[] {
	const lists = answersOf(memberLists);
	const listed = lists.flatMap(({ answer: { members } }) => (members.length > 1 ? members.map(({ id }) => id) : []));
	const strangers = answersOf(statuses).filter(
		({ endpoint, answer }) =>
			lists.find(list => list.endpoint === endpoint)?.answer.members.length === 1 &&
			answer.leaderId === answer.memberId &&
			listed.includes(answer.memberId),
	);
	return ofCluster(replies, statuses).filter(reply => strangers.every(({ endpoint }) => endpoint !== reply.endpoint));
}

/**
 * Members of the cluster. Lists can differ, so the most recent one is used: the leader's in the highest term, otherwise
 * that of the member with the highest applied index. Empty if there is no list.
 */
export function currentMembers({ statuses, memberLists }: About): readonly Member[] {
	const all = answersOf(ofCluster(memberLists, statuses));
	// A member that lost its data, or was forced into a new cluster, lists only itself, in any term.
	const lists = all.some(({ answer }) => answer.members.length > 1)
		? all.filter(({ answer }) => answer.members.length > 1)
		: all;
	const leads = ({ answer }: (typeof ranked)[number]) => Number(answer.leaderId === answer.memberId);
	const ranked = answersOf(ofCluster(statuses, statuses));
	ranked.sort(
		(a, b) =>
			b.answer.raftTerm - a.answer.raftTerm ||
			leads(b) - leads(a) ||
			b.answer.raftAppliedIndex - a.answer.raftAppliedIndex,
	);
	const best = ranked.map(({ endpoint }) => lists.find(list => list.endpoint === endpoint)).find(list => list);
	return (best ?? lists[0])?.answer.members ?? [];
}

/**
 * Whether a member in the list is left over from before a restore: it never responds, and another member with the same
 * peer URL does. etcd refuses to add two members with one peer URL, so only a restore creates such a list.
 */
export function isLeftover(member: Member, { statuses, memberLists }: About): boolean {
	const alive = new Set(answersOf(statuses).map(({ answer }) => answer.memberId));
	const others = currentMembers({ statuses, memberLists }).filter(({ id }) => id !== member.id && alive.has(id));
	return !alive.has(member.id) && others.some(({ peerUrls }) => peerUrls.some(url => member.peerUrls.includes(url)));
}

export function* knownCurrentMembers(about: About): Generator<Unknown | NotApplicable, readonly Member[]> {
	const members = currentMembers(about);
	if (members.length === 0) {
		const { length } = yield* answered(ofCluster(about.memberLists, about.statuses), 'memberLists');
		if (length > 0) {
			yield { unknown: t('The member list is empty.'), missing: ['memberLists'] };
		}
	}
	return members;
}

/**
 * `answered` for a check that compares members: those of the judged cluster, each once. A member that was not queried
 * is unknown, because it may be the one that differs.
 */
export function* compared<T>(
	replies: readonly Reply<T>[],
	fact: FactName,
	about: About,
): Generator<Outcome, Answered<T>[]> {
	const answers = yield* answered(ofCluster(replies, about.statuses), fact);
	yield* unasked(about, fact);
	const keyOf = (reply: Answered<T>) => reply.memberId ?? reply.endpoint;
	return answers.filter((reply, index) => answers.findIndex(other => keyOf(other) === keyOf(reply)) === index);
}

/** Learners are skipped if a check compares only voters. */
export function* unasked(
	about: About,
	fact: FactName,
	isMeant: (member: Member) => boolean = isStarted,
): Generator<Outcome> {
	const members = currentMembers(about);
	if (members.length === 0) {
		yield { unknown: t('The member list is not known.'), missing: ['memberLists'] };
	}
	const asked = new Set(about.statuses.map(reply => reply.memberId));
	for (const member of members.filter(each => isMeant(each) && isStarted(each) && !asked.has(each.id))) {
		yield { unknown: t('{0} was not queried.', labelOfMember(member)), missing: [fact] };
	}
}

/** A member that has never started has no name and no client URLs. */
export function isStarted(member: Member): boolean {
	return member.name !== '' || member.clientUrls.length > 0;
}

/** Like `labelOf`; a member without a name is shown by its peer URL. */
export function labelOfMember({ id, name, clientUrls, peerUrls }: Member): string {
	return `${name || id} (${clientUrls[0] ?? peerUrls[0] ?? id})`;
}

export function subjectOfMember({ id, name, clientUrls, peerUrls }: Member): Subject {
	return { kind: 'member', id, endpoint: clientUrls[0] ?? peerUrls[0] ?? '', ...(name !== '' && { name }) };
}
