import assert from 'node:assert/strict';
import { parse } from 'yaml';
import type { Facts } from '../../../../src/model/facts.ts';
import { clusterStateOf } from '../../../../src/vscode/clusters/cluster-state.ts';
import { nothingKnown } from '../../../../src/vscode/clusters/knowledge.ts';
import { hostOfMember } from '../../../../src/vscode/members/host-commands.ts';
import { memberDetails } from '../../../../src/vscode/members/member-details.ts';
import { listMemberRows, makeEtcdSection } from '../../../../src/vscode/members/member-look.ts';
import { membersOf } from '../../../../src/vscode/members/member-pods.ts';
import {
	areObjectsCurrent,
	checksInWords,
	healthInWords,
	healthMark,
} from '../../../../src/vscode/tree/cluster-words.ts';
import { answering, each, except, memberListOf, memberOf, now, silent, statusOf } from '../../../support/facts.ts';
import { staticPodOf } from '../../../support/kubernetes-objects.ts';
import { diagnosisOf } from '../../../support/polled-facts.ts';
import { runOf } from '../run-of.ts';

const stateOf = (facts: Partial<Facts>, isLive: boolean) =>
	clusterStateOf({ ...nothingKnown, diagnosis: runOf({ key: 'prod', facts }), isLive });
const looksOf = state => listMemberRows(state).map(({ mark, words }) => `${mark} ${words[0]}`);
const deadLeader = { statuses: except(each(statusOf), 0, silent(0)) };

describe('The row of a member', () => {
	it('starts with the role', () => {
		assert.deepEqual(looksOf(stateOf({}, true)), ['healthy leader', 'healthy follower', 'healthy follower']);
	});

	it('does not show a dead member as leader, although the others still name it', () => {
		assert.equal(looksOf(stateOf(deadLeader, true))[0], 'error no response: No TCP connection: refused');
	});

	it('has no leader and nothing active if the state is old', () => {
		assert.deepEqual(looksOf(stateOf({}, false)), ['old was leader', 'old follower', 'old follower']);
	});

	it('says without a counter that it does not respond, and keeps its last values', () => {
		const state = stateOf({}, true);
		const [first, second, third] = state.members;
		const silentSince = Date.now() - 2100;
		const { version: _, dbSizeBytes: __, ...bare } = second;
		const members = [
			{ ...first, silentSince },
			{ ...bare, reachable: false, silentSince, last: { ...second, at: silentSince } },
			third,
		];
		const [hanging, dead] = listMemberRows({ ...state, members });
		assert.match(`${hanging.mark} ${hanging.words[0]}`, /^warning no response$/);
		assert.match(`${dead.mark} ${dead.words.join()}`, /^error no response,before: follower, 3\.6/);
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
		assert.deepEqual(looksOf({ health, facts, members: [] }), ['error pod not ready', 'healthy pod ready']);
		const outage = { ...facts, pods: { ...listed, cached: true } } as const;
		assert.equal(looksOf({ health, facts: outage, members: [] })[1], 'unknown state unknown');
	});

	it('is listed once if it is also a pod', () => {
		const { members } = stateOf({}, true);
		assert.equal(membersOf({ members, facts: pods(staticPodOf('etcd', members[0]?.name ?? '')) }).length, 3);
	});
});

describe('The row of etcd below a context', () => {
	const sectionOf = state => {
		const { description, mark } = makeEtcdSection(state, listMemberRows(state));
		return `${mark} ${description}`;
	};
	const page = (ok: boolean) => ({ ok, checks: [{ name: 'etcd', ok }] });

	it('counts the members, and names those that fail', () => {
		assert.equal(sectionOf(stateOf({}, true)), 'healthy 3/3');
		assert.match(sectionOf(stateOf(deadLeader, true)), /^error 2\/3 · \S+ no response$/);
	});

	it('counts no pod while the API server has lost etcd', () => {
		const pods = { served: true, objects: [staticPodOf('etcd', 'cp-1')], cached: true };
		const facts = { pods, apiServerHealth: { readyz: page(false), livez: page(false) } };
		assert.equal(sectionOf({ ...stateOf({}, true), facts, members: [] }), 'error not reachable from the API server');
	});

	it('has objects that are current only while the API server is ready and was just seen', () => {
		const isCurrent = (ok: boolean, isLive: boolean) =>
			areObjectsCurrent(stateOf({ apiServerHealth: { readyz: page(ok), livez: page(ok) } }, isLive));
		assert.deepEqual([isCurrent(true, true), isCurrent(false, true), isCurrent(true, false)], [true, false, false]);
	});
});

describe('The row of a cluster', () => {
	it('is green only while the state is live, and else starts with its age', () => {
		const old = stateOf({}, false);
		const live = {
			...old,
			health: { ...old.health, level: 'healthy', alertLevel: 'healthy', short: '3/3 healthy', isLive: true },
		} as const;
		assert.deepEqual([healthMark(live), healthInWords(live, now)], ['healthy', ['3/3 healthy']]);
		assert.equal(healthMark(old), 'old');
		assert.match(healthInWords(old, now + 300_000).join(), /^5 min ago: 3\/3/);
		assert.equal(healthMark(clusterStateOf(nothingKnown)), 'none');
	});

	it('is red if a row below it is', () => {
		const state = clusterStateOf({ ...nothingKnown, diagnosis: diagnosisOf(deadLeader), isLive: true });
		assert.deepEqual(
			[state.health.level, listMemberRows(state)[0].mark, healthMark(state)],
			['warning', 'error', 'error'],
		);
	});

	it('counts errors and warnings', () => {
		assert.match(healthInWords(stateOf(deadLeader, true), now).join(', '), /^2\/3 \w+, \d+ (error|warning)/);
	});

	it('has the same tooltip whether or not clients write, because a redraw can lose a click on a member', () => {
		const run = runOf({ key: 'prod', facts: {} });
		const [idle, busy] = ['none', 'work'].map(writes => {
			const state = { healthy: 3, members: 3, tolerates: 1, reads: 'work', writes, windowMs: 10_000 };
			const report = { ...run.report, verdicts: [...run.report.verdicts], state };
			return clusterStateOf({ ...nothingKnown, diagnosis: { ...run, report }, isLive: true });
		});
		assert.match(idle.health.detail, /No writes/);
		assert.equal(idle.health.steadySentence, busy.health.steadySentence);
		assert.equal(busy.health.steadySentence, `${busy.health.sentence} ${busy.health.detail}`);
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
