import assert from 'node:assert/strict';
import { parse } from 'yaml';
import type { Facts } from '../../../../src/model/facts.ts';
import { clusterStateOf } from '../../../../src/vscode/clusters/cluster-state.ts';
import { nothingKnown } from '../../../../src/vscode/clusters/knowledge.ts';
import { hostOfMember } from '../../../../src/vscode/members/host-commands.ts';
import { memberDetails } from '../../../../src/vscode/members/member-details.ts';
import { memberLook } from '../../../../src/vscode/members/member-look.ts';
import { membersOf } from '../../../../src/vscode/members/member-pods.ts';
import { checksInWords, healthInWords, healthMark } from '../../../../src/vscode/tree/cluster-words.ts';
import { answering, each, except, memberListOf, memberOf, now, silent, statusOf } from '../../../support/facts.ts';
import { staticPodOf } from '../../../support/kubernetes-objects.ts';
import { runOf } from '../run-of.ts';

const stateOf = (facts: Partial<Facts>, isLive: boolean) =>
	clusterStateOf({ ...nothingKnown, diagnosis: runOf({ key: 'prod', facts }), isLive });
const looksOf = (state: Parameters<typeof membersOf>[0] & Parameters<typeof memberLook>[1]) =>
	membersOf(state)
		.map(member => memberLook(member, state, []))
		.map(({ icon, words }) => `${icon} ${words[0]}`);
const deadLeader = { statuses: except(each(statusOf), 0, silent(0)) };

describe('The row of a member', () => {
	it('starts with the role, and has a star for the leader', () => {
		assert.deepEqual(looksOf(stateOf({}, true)), ['star-full leader', 'vm-active follower', 'vm-active follower']);
	});

	it('does not show a dead member as leader, although the others still name it', () => {
		assert.equal(looksOf(stateOf(deadLeader, true))[0], 'error no response: No TCP connection: refused');
	});

	it('has no leader and nothing active if the state is old', () => {
		assert.deepEqual(looksOf(stateOf({}, false)), ['history was leader', 'history follower', 'history follower']);
	});

	const pods = (...objects: ReturnType<typeof staticPodOf>[]) => ({ pods: { served: true, objects } });
	const { health } = stateOf({}, true);

	it('stands for an etcd pod if etcd cannot be asked, which is not ready for sure in an outage', () => {
		const { pods: listed } = pods(
			staticPodOf('etcd', 'cp-10'),
			staticPodOf('etcd', 'cp-2', { states: { Ready: 'False' } }),
		);
		const page = { ok: true, checks: [] };
		const facts = { pods: listed, apiServerHealth: { readyz: page, livez: page } };
		assert.deepEqual(looksOf({ health, facts, members: [] }), ['error pod not ready', 'vm-active pod ready']);
		const outage = { ...facts, pods: { ...listed, cached: true } } as const;
		assert.equal(looksOf({ health, facts: outage, members: [] })[1], 'question state unknown');
	});

	it('is listed once if it is also a pod', () => {
		const { members } = stateOf({}, true);
		assert.equal(membersOf({ members, facts: pods(staticPodOf('etcd', members[0]?.name ?? '')) }).length, 3);
	});
});

describe('The row of a cluster', () => {
	it('is green only while the state is live, and else starts with its age', () => {
		const old = stateOf({}, false);
		const live = { ...old, health: { ...old.health, level: 'healthy', short: '3/3 healthy', isLive: true } } as const;
		assert.deepEqual([healthMark(live), healthInWords(live, now)], ['healthy', ['3/3 healthy']]);
		assert.equal(healthMark(old), 'old');
		assert.match(healthInWords(old, now + 300_000).join(), /^5m ago: 3\/3/);
		assert.equal(healthMark(clusterStateOf(nothingKnown)), 'none');
	});

	it('counts errors and warnings', () => {
		assert.match(healthInWords(stateOf(deadLeader, true), now).join(', '), /^2\/3 \w+, \d+ (error|warning)/);
	});

	it('has one line for all checks', () => {
		const { report } = runOf({ key: 'prod', facts: deadLeader });
		assert.match(checksInWords(report), /^\d+ passed, \d+ unknown, \d+ with findings$/);
	});
});

describe('The details of a member', () => {
	it('have its status, or else the error', () => {
		const { members, facts } = stateOf(deadLeader, true);
		const [dead, alive] = members.map(member => parse(memberDetails(member, facts, [])));
		assert.deepEqual([dead.state, dead.error, dead.raftTerm], ['no response', 'No TCP connection: refused', undefined]);
		assert.deepEqual([alive.raftTerm, alive.peerURLs], [statusOf(1).raftTerm, memberOf(1).peerUrls]);
	});

	it('name the host of the peer URL, not that of a tunnel', () => {
		const listed = memberListOf({ members: [memberOf(0, { peerUrls: ['https://cp-1.example:2380'] })] });
		const { members, facts } = stateOf({ memberLists: [answering(0, listed)] }, true);
		assert.deepEqual(
			members.slice(0, 1).map(member => hostOfMember(member, facts)),
			['cp-1.example'],
		);
	});
});
