import assert from 'node:assert/strict';
import type { ClusterState } from '../../../src/operations/cluster-state.ts';
import { disarmPlan } from '../../../src/operations/maintenance/alarms.ts';
import { compactPlan } from '../../../src/operations/maintenance/compact.ts';
import { defragmentPlan } from '../../../src/operations/maintenance/defragment.ts';
import { cancelDowngradePlan, validateDowngradePlan } from '../../../src/operations/maintenance/downgrade.ts';
import { deletePlan, putPlan } from '../../../src/operations/maintenance/edit-keys.ts';
import {
	addMemberPlan,
	promotePlan,
	removeMemberPlan,
	replaceMemberPlan,
	updateMemberPlan,
	type ReplaceOptions,
} from '../../../src/operations/maintenance/members.ts';
import { moveLeaderPlan } from '../../../src/operations/maintenance/move-leader.ts';
import { memberToAsk } from '../../../src/operations/maintenance/snapshot.ts';
import type { Condition, Plan } from '../../../src/operations/plan.ts';
import { deadMember, memberOf, stateOf } from '../../support/cluster-state.ts';
import { statusOf } from '../../support/facts.ts';

const peerUrl = 'https://10.0.0.9:2380';
const stored = { count: 1, revision: 5, unless: [] };
const replace = (state: ClusterState, more: Partial<ReplaceOptions> = {}): Plan =>
	replaceMemberPlan(state, { member: '2a', snapshotPath: '/a.db', ...more });
const plans: Readonly<Record<string, (state: ClusterState) => Plan>> = {
	disarm: state => disarmPlan(state, 'NOSPACE'),
	compact: compactPlan,
	defragment: defragmentPlan,
	'validate a downgrade': state => validateDowngradePlan(state, '3.4'),
	'cancel a downgrade': cancelDowngradePlan,
	put: state => putPlan(state, 'a', 'b', stored),
	delete: state => deletePlan(state, 'a', false, stored),
	add: state => addMemberPlan(state, 'm9', peerUrl),
	promote: state => promotePlan(state, 'm2'),
	update: state => updateMemberPlan(state, 'm2', [peerUrl]),
	remove: state => removeMemberPlan(state, 'm2'),
	replace,
	'move the leader': moveLeaderPlan,
};

describe('Maintenance refuses', () => {
	const minority = stateOf({ members: [memberOf(0), deadMember(1), deadMember(2)] });
	const leaderless = stateOf({ members: [deadMember(0), memberOf(1), memberOf(2)] });
	const alone = stateOf({ members: [memberOf(0)] });

	for (const [name, plan] of Object.entries(plans)) {
		it(`to ${name} without a majority or a leader`, () => {
			assert.throws(() => plan(minority), /requires quorum\. 1 of 3/);
			assert.throws(() => plan(leaderless), /The leader is not among them/);
		});
	}

	it('a replacement whose name or peer URL is missing or taken', () => {
		assert.throws(() => replace(stateOf(), { name: '' }), /Specify a name/);
		assert.throws(() => replace(stateOf(), { name: 'm1' }), /already a member/);
		assert.throws(() => replace(stateOf(), { peerUrl: 'https://10.0.0.1:2380' }), /already a member/);
	});

	it('a replacement while another member is a learner', () => {
		assert.throws(
			() => replace(stateOf({ members: [...stateOf().members, memberOf(3, { isLearner: true })] })),
			/still a learner/,
		);
	});

	it('peer URLs that etcd cannot use', () => {
		for (const url of ['a', 'ftp://a:2380', 'https://a', 'https://a:2380/b']) {
			assert.throws(() => addMemberPlan(stateOf(), 'm9', url), /not a peer URL/);
			assert.throws(() => updateMemberPlan(stateOf(), 'm2', [url]), /not a peer URL/);
			assert.throws(() => replace(stateOf(), { peerUrl: url }), /not a peer URL/);
		}
		assert.throws(() => updateMemberPlan(stateOf(), 'm2', []), /at least one/);
	});

	it('to remove or move the only voter', () => {
		assert.throws(() => removeMemberPlan(alone, 'm0'), /has no quorum/);
		assert.throws(() => updateMemberPlan(alone, 'm0', [peerUrl]), /None of the remaining voters/);
	});

	it('a snapshot of a member that is down', () => {
		assert.throws(() => memberToAsk(minority, 'm1'), /m1 is not responding/);
	});
});

function questionsOf(condition: Condition | undefined): string[] {
	if (condition?.kind === 'all') {
		return condition.conditions.flatMap(questionsOf);
	}
	return condition?.kind === 'etcd' ? [condition.question.name] : [];
}

describe('A maintenance step checks the cluster again before it acts', () => {
	const downgrading = stateOf({
		members: [memberOf(0, { status: statusOf(0, { memberId: '0a', leaderId: '0a', downgradeTarget: '3.5.0' }) })],
	});

	for (const [plan, call, ...questions] of [
		['compact', 'compact', 'healthy'],
		['defragment', 'defragment', 'healthy', 'quorum-without', 'not-leader'],
		['put', 'put', 'healthy'],
		['cancel a downgrade', 'downgrade-cancel', 'healthy'],
		['add', 'member-add', 'healthy'],
		['add', 'member-promote', 'caught-up'],
		['update', 'member-update', 'quorum-without'],
		['remove', 'member-remove', 'quorum-without'],
		['move the leader', 'move-leader', 'healthy'],
	] as const) {
		it(`${call} needs ${questions.join(' and ')}`, () => {
			const step = plans[plan]?.(call === 'downgrade-cancel' ? downgrading : stateOf()).steps.find(
				({ action }) => action.kind === 'etcd' && action.call.name === call,
			);
			assert.deepEqual(questionsOf(step?.precheck), questions);
		});
	}
});
