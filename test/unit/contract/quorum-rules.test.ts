import assert from 'node:assert/strict';
import { stateOf as judgeState } from '../../../src/etcd/analysis/state.ts';
import dataDiffers from '../../../src/etcd/checks/storage/data-differs.ts';
import quorumAtRisk from '../../../src/etcd/checks/membership/quorum-at-risk.ts';
import quorumLost from '../../../src/etcd/checks/membership/quorum-lost.ts';
import { remediationRules } from '../../../src/kubernetes/cluster-api/remediation.ts';
import type { Facts, Reply } from '../../../src/model/facts.ts';
import { assertQuorum, type MemberState } from '../../../src/operations/cluster-state.ts';
import { findVoteObstacle } from '../../../src/operations/guard/votes.ts';
import { removeMemberPlan } from '../../../src/operations/maintenance/members.ts';
import type { Assessed } from '../../../src/operations/recovery/assessment.ts';
import { decide } from '../../../src/operations/recovery/decide.ts';
import { compareDisks } from '../../../src/storage/analysis/disk-comparison.ts';
import { clusterApiObjectOf } from '../../support/cluster-api-objects.ts';
import { deadMember, memberOf, stateOf } from '../../support/cluster-state.ts';
import { databaseOf, diskOf, logOf } from '../../support/disks.ts';
import { factsOf, findingsIn, memberListOf, now, statusOf, verdictOf } from '../../support/facts.ts';
import { attendances, times, type Attendance } from '../../support/voters.ts';

/** Also has a healthy learner, which must never count. */
function membersOf({ voters, present }: Attendance): MemberState[] {
	return [
		...times(voters, index => (index < present ? memberOf(index) : deadMember(index))),
		memberOf(9, { isLearner: true }),
	];
}

function repliesOf<T>(members: readonly MemberState[], answer: (member: MemberState) => T): Reply<T>[] {
	return members.map(member => {
		const { endpoint = '', status } = member;
		return status ? { endpoint, answer: answer(member) } : { endpoint, silence: { stage: 'tcp', message: 'refused' } };
	});
}

/** Reads are refused, so that only the count decides. */
function liveFactsOf(members: readonly MemberState[], more: Partial<Facts> = {}): Facts {
	return factsOf({
		memberLists: repliesOf(members, () => memberListOf({ members })),
		statuses: repliesOf(members, ({ id, isLearner, status }) =>
			statusOf(0, { memberId: id, isLearner, leaderId: status?.leaderId ?? '0' }),
		),
		linearizableReads: members.map(({ endpoint = '' }) => ({
			endpoint,
			silence: { stage: 'authentication', message: 'denied' },
		})),
		peerConnections: [],
		metrics: [],
		...more,
	});
}

function hostsOf(members: readonly MemberState[]): Assessed[] {
	const confState = { voters: members.filter(each => !each.isLearner).map(({ id }) => id), learners: ['9a'] };
	const files = { database: databaseOf({ members, confState }), log: logOf({ confState }) };
	return members
		.filter(({ status }) => status)
		.map(({ id, name }, index) => ({
			host: { name, ssh: { name, destination: name, sudo: false } },
			certificates: [],
			disk: diskOf(index, { memberId: id, ...files }),
		}));
}

function rule(name: string, verify: (members: readonly MemberState[], attendance: Attendance) => void): void {
	it(name, () => {
		for (const each of attendances) {
			assert.doesNotThrow(() => verify(membersOf(each), each), `${each.present} of ${each.voters} voters`);
		}
	});
}

function assertAllowed(isAllowed: boolean, work: () => unknown, refusal: RegExp): void {
	if (isAllowed) {
		assert.doesNotThrow(work);
	} else {
		assert.throws(work, refusal);
	}
}

describe('With one to five voters', () => {
	rule('quorum is lost only if no majority responds', (members, { hasQuorum }) => {
		assert.equal(verdictOf(quorumLost, liveFactsOf(members)).kind, hasQuorum ? 'unknown' : 'failed');
	});

	rule('quorum is lost if all respond, but no majority has a leader', (_, { voters, present, hasQuorum }) => {
		const members = times(voters, index =>
			memberOf(index, { status: statusOf(0, { leaderId: index < present ? '0a' : '0' }) }),
		);
		assert.equal(verdictOf(quorumLost, liveFactsOf(members)).kind, hasQuorum ? 'unknown' : 'failed');
	});

	rule('quorum is at risk if a bare majority is left', (members, { voters, present, quorum }) => {
		assert.equal(
			verdictOf(quorumAtRisk, liveFactsOf(members)).kind === 'failed',
			present === quorum && present < voters,
		);
	});

	rule('the voters above a majority may fail', (members, { present, quorum }) => {
		const linearizableReads = repliesOf(members, () => ({ tookMs: 1 }));
		assert.equal(judgeState(liveFactsOf(members, { linearizableReads }))?.tolerates, Math.max(0, present - quorum));
	});

	rule('a member has wrong data only if a majority agrees on other data', (_, { voters, present, hasQuorum }) => {
		const members = times(voters, index => memberOf(index));
		const hashes = repliesOf(members, member => ({
			hash: Math.max(present - 1, members.indexOf(member)),
			hashRevision: 1000,
			compactRevision: 900,
			revision: 1000,
		}));
		const blamed = findingsIn(dataDiffers, liveFactsOf(members, { hashes })).map(({ subject }) => subject.kind);
		assert.deepEqual(blamed, hasQuorum ? times(voters - present, () => 'member') : ['cluster']);
	});

	rule('maintenance needs a majority', (members, { hasQuorum }) => {
		assertAllowed(hasQuorum, () => assertQuorum(stateOf({ members })), /requires quorum/);
	});

	rule('a further voter is removed only if a majority stays', (members, { hasQuorum }) => {
		assertAllowed(hasQuorum, () => removeMemberPlan(stateOf({ members: [...members, memberOf(8)] }), 'm8'), /quorum/);
	});

	rule('a change restarts a voter only if a majority stays, or if all others vote', (members, attendance) => {
		const { voters, present, quorum, hasQuorum } = attendance;
		const tally = { voters: members.slice(0, voters), voting: hasQuorum ? members.slice(0, present) : [] };
		const obstacle = findVoteObstacle('m0', {
			tally,
			ownId: members[0].id,
			mayVote: hasQuorum,
			hasAnswered: present > 0,
		});
		assert.equal(obstacle !== undefined, present === quorum && present < voters);
	});

	rule('only the files of a majority have every write', (members, { hasQuorum }) => {
		assert.equal(compareDisks(hostsOf(members).flatMap(({ disk }) => disk ?? [])).hasMajority, hasQuorum);
	});

	rule('starting the members is a recovery only for a majority', (members, { hasQuorum }) => {
		assert.equal(decide(hostsOf(members)).ways[0]?.kind, hasQuorum ? 'start' : 'force-new-cluster');
	});

	rule('a running majority needs connections, not a recovery', (members, { hasQuorum }) => {
		const look = {
			hostname: 'a',
			supervisor: 'static-pod',
			process: { pid: 1, argv: ['etcd'] },
			flags: {},
			tools: {},
			hasApiServer: false,
		} as const;
		const running = hostsOf(members).map(host => ({ ...host, look, hasLeader: false }));
		assert.equal(decide(running).ways[0]?.kind, hasQuorum ? 'connect' : 'force-new-cluster');
	});

	rule('a Machine is replaced only if a majority stays', (_, { voters, present, hasQuorum }) => {
		const machineOf = (index: number) =>
			clusterApiObjectOf('Machine', `cp-${index}`, {
				meta: { labels: { 'cluster.x-k8s.io/control-plane': '' } },
				states: { EtcdMemberHealthy: index < present ? 'True' : 'False' },
			});
		const rules = remediationRules(
			machineOf(voters),
			clusterApiObjectOf('KubeadmControlPlane', 'cp'),
			times(voters + 1, machineOf),
			now,
		);
		assert.equal(rules.find(({ words }) => words.includes('quorum'))?.isMet, hasQuorum);
	});
});
