import { alarmIn } from '../../src/etcd/analysis/alarms.ts';
import { currentMembers, isStarted, ofCluster } from '../../src/etcd/analysis/cluster.ts';
import { unqueriedDown } from '../../src/etcd/analysis/quorum.ts';
import { listedMember } from '../../src/etcd/analysis/votes.ts';
import type { ActionStep } from '../../src/model/action.ts';
import type { Facts, Member, Status } from '../../src/model/facts.ts';
import { clusterIdOf, quorumOf, quotaOf } from '../../src/model/members.ts';
import { answersOf, isOmitted } from '../../src/model/reply.ts';
import type { ClusterState, MemberState } from '../../src/operations/cluster-state.ts';
import { installationOf } from '../../src/procedures/find-installation.ts';
import { statusOf } from './facts.ts';

/** What a plan would read from the cluster of these facts. A member that was not queried is like one that responded. */
export function toClusterState(given: Partial<Facts>): ClusterState {
	const facts = { statuses: [], memberLists: [], metrics: [], ...given };
	const answers = answersOf(ofCluster(facts.statuses, facts.statuses));
	const toState = (member: Member): MemberState => {
		const { id, isLearner, clientUrls } = member;
		const own = answers.find(({ answer }) => answer.memberId === id);
		const asked = [...facts.statuses.filter(reply => !isOmitted(reply)), ...unqueriedDown(facts)];
		const isUnasked = isStarted(member) && asked.every(({ memberId }) => memberId !== id);
		const reply = own ?? (isUnasked ? answers[0] : undefined);
		const [endpoint] = own ? [own.endpoint] : clientUrls;
		const quotaBytes = reply && quotaOf(reply, facts.metrics);
		return {
			...member,
			...(endpoint !== undefined && { endpoint }),
			...(reply ? { status: { ...reply.answer, memberId: id, isLearner } } : { silence: 'No response.' }),
			...(quotaBytes !== undefined && { quotaBytes }),
		};
	};
	const alarms = [
		...answers.flatMap(({ answer }) => answer.errors.flatMap(alarmIn)),
		...answersOf(facts.alarms ?? []).flatMap(({ answer }) => answer),
	];
	return {
		name: '',
		id: clusterIdOf(facts),
		isProduction: false,
		takenAt: facts.now ?? 0,
		installation: installationOf(facts),
		members: currentMembers(facts).map(toState),
		alarms: [...new Map(alarms.map(each => [`${each.memberId} ${each.alarm}`, each])).values()],
		etcdctlFlags: [],
	};
}

/** A model of what a step does to the members, if it succeeds. */
export function afterStep(state: ClusterState, step: ActionStep): ClusterState {
	const { kind, effect, members: named = [], results = [], commands = [] } = step;
	const removed = results.flatMap(result => (result.kind === 'removed' && kind !== 'plan' ? [result.of] : []));
	const usual = state.members.find(({ status }) => status)?.status ?? statusOf(0);
	const running = (member: MemberState): MemberState => ({
		...member,
		endpoint: member.endpoint ?? member.peerUrls[0] ?? '',
		name: member.name || member.id,
		status: member.status ?? { ...usual, memberId: member.id, isLearner: member.isLearner },
	});
	const change = (member: MemberState): MemberState => {
		const { status: _status, ...stopped } = member;
		if (!named.some(({ id }) => id === member.id) || (effect === undefined && kind !== 'wait')) {
			return member;
		}
		return effect === 'stops' ? stopped : withoutLeader(running(member));
	};
	const learners = commands.flatMap(command => {
		const [, name, url = ''] = /member add (\S+) --learner --peer-urls=(\S+)/.exec(command) ?? [];
		return name ? [running({ id: name, name, peerUrls: [url], clientUrls: [], isLearner: true })] : [];
	});
	const members = [...state.members.filter(({ id }) => !removed.includes(id)).map(change), ...learners];
	const isChanged = members.some((member, index) => member !== state.members[index]);
	return { ...state, members: isChanged ? elect(members, named) : members };
}

/** Does what a text demands first, to the members that it names. */
export function afterDemands(state: ClusterState, text: string): ClusterState {
	const namedIn = (demand: RegExp) => {
		const names = [...text.matchAll(demand)].flatMap(([, list = '']) => list.split(/, | and /));
		return state.members.map(listedMember).filter(({ name }) => names.includes(name));
	};
	const isNamed = (demand: RegExp, id: string): boolean => namedIn(demand).some(member => member.id === id);
	const members = namedIn(/voters run and have joined the cluster: (.+?)\.(?: |$)/g);
	const { members: running } = afterStep(state, { kind: 'wait', text, members });
	return {
		...state,
		members: running.filter(({ id }) => !isNamed(/until (\S+) is no longer a learner/g, id)),
	};
}

function withLeader(member: MemberState, leaderId: Status['leaderId']): MemberState {
	return member.status ? { ...member, status: { ...member.status, leaderId } } : member;
}

function withoutLeader(member: MemberState): MemberState {
	return withLeader(member, '0');
}

/** A member that was cut off from a leader stays so, unless the step is about it. */
function elect(members: readonly MemberState[], named: ActionStep['members'] = []): MemberState[] {
	const voters = members.filter(({ isLearner }) => !isLearner);
	const hasLeader = voters.some(({ status }) => status && status.leaderId !== '0');
	const connected = members.filter(
		({ id, status }) => status && (!hasLeader || status.leaderId !== '0' || named.some(each => each.id === id)),
	);
	const voting = voters.filter(voter => connected.includes(voter));
	const leader = voting.find(({ id }) => voting.some(({ status }) => status?.leaderId === id)) ?? voting[0];
	const leaderId = leader && voting.length >= quorumOf(voters.length) ? leader.id : '0';
	return members.map(member => withLeader(member, connected.includes(member) ? leaderId : '0'));
}
