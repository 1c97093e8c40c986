import assert from 'node:assert/strict';
import { ExpectedError } from '../../../src/base/errors.ts';
import type { Status } from '../../../src/model/facts.ts';
import { disarmPlan, nospacePlan } from '../../../src/operations/maintenance/alarms.ts';
import { compactPlan } from '../../../src/operations/maintenance/compact.ts';
import { defragmentPlan } from '../../../src/operations/maintenance/defragment.ts';
import { cancelDowngradePlan, validateDowngradePlan } from '../../../src/operations/maintenance/downgrade.ts';
import {
	addMemberPlan,
	promotePlan,
	removeMemberPlan,
	replaceMemberPlan,
	updateMemberPlan,
} from '../../../src/operations/maintenance/members.ts';
import { moveLeaderPlan } from '../../../src/operations/maintenance/move-leader.ts';
import { snapshotPlan } from '../../../src/operations/maintenance/snapshot.ts';
import type { Plan } from '../../../src/operations/plan.ts';
import { deadMember, memberOf, stateOf } from '../../support/cluster-state.ts';

const idsOf = ({ steps }: Plan) => steps.map(({ id }) => id);
const refused = (make: () => unknown, why: RegExp) =>
	assert.throws(make, error => error instanceof ExpectedError && why.test(error.message));
const snapshotPath = '/tmp/s.db';

function statusOf(number: number): Status {
	const { status } = memberOf(number);
	assert.ok(status);
	return status;
}

describe('Maintenance plans', () => {
	it('are JSON with the cluster, unique step IDs, and valid shell commands', () => {
		const state = stateOf({ alarms: [{ memberId: '0a', alarm: 'NOSPACE' }] });
		const plans = [
			defragmentPlan(state),
			compactPlan(state),
			nospacePlan(state, { snapshotPath, quotaBytes: 1e9, placeOf: () => undefined }),
			disarmPlan(state, 'NOSPACE'),
			addMemberPlan(state, 'm3', 'https://10.0.0.3:2380'),
			replaceMemberPlan(state, { member: 'm1', snapshotPath }),
			removeMemberPlan(state, 'm0'),
			updateMemberPlan(state, 'm1', ['https://10.0.0.9:2380']),
			moveLeaderPlan(state),
			snapshotPlan(state, { path: snapshotPath, retention: { folder: '/tmp', keep: 3 } }),
			validateDowngradePlan(state, '3.4'),
		];
		for (const plan of plans) {
			assert.deepEqual(JSON.parse(JSON.stringify(plan)), plan);
			const identity = { clusterId: 'c1', memberIds: ['0a', '1a', '2a'], revision: 1000 };
			const urls = [0, 1, 2].flatMap(index => [`https://10.0.0.${index}:2380`, `https://10.0.0.${index}:2379`]);
			assert.deepEqual(plan.cluster, { name: 'prod', id: 'c1', isProduction: false, identity, urls });
			assert.equal(new Set(idsOf(plan)).size, plan.steps.length, plan.title);
			assert.match(plan.id, /^20260102-030405-678-[a-z-]+$/);
			for (const step of plan.steps.filter(({ action }) => action.kind === 'etcd')) {
				assert.match(step.command, /^etcdctl --endpoints=https:\S+ '--cacert=\/etc\/my ca\.crt' /m, step.id);
				assert.ok(step.canRepeat || step.doneWhen, `${step.id} can neither be repeated nor asked about`);
			}
		}
	});

	it('need a quorum and a leader', () => {
		const lost = stateOf({ members: [memberOf(0), deadMember(1), deadMember(2)] });
		const leaderless = stateOf({ members: [deadMember(0), memberOf(1), memberOf(2)] });
		for (const state of [lost, leaderless]) {
			for (const make of [
				() => defragmentPlan(state),
				() => compactPlan(state),
				() => moveLeaderPlan(state),
				() => addMemberPlan(state, 'm3', 'https://10.0.0.3:2380'),
				() => removeMemberPlan(state, 'm2'),
			]) {
				refused(make, /quorum/);
			}
		}
		assert.deepEqual(
			idsOf(snapshotPlan(lost, { path: snapshotPath })),
			['snapshot', 'verify-snapshot'],
			'needs one member only',
		);
	});

	describe('to defragment', () => {
		it('end with the leader, after it has transferred its leadership', () => {
			const plan = defragmentPlan(stateOf());
			assert.deepEqual(idsOf(plan), ['defragment-1a', 'defragment-2a', 'move-leader', 'defragment-0a']);
			assert.match(plan.notes.join('\n'), /m1.*100 MiB.*40 MiB.*60 MiB/);
			assert.match(plan.notes.join('\n'), /180 MiB/);
		});

		it('check before each member that all are healthy and that it is not the leader', () => {
			for (const step of defragmentPlan(stateOf()).steps.filter(({ id }) => id.startsWith('defragment'))) {
				assert.match(JSON.stringify(step.precheck), /"healthy".*"not-leader"/);
				assert.match(JSON.stringify(step.postcheck), /"healthy"/);
			}
		});

		it('are rejected while a member is down, and for a learner', () => {
			refused(
				() => defragmentPlan(stateOf({ members: [memberOf(0), memberOf(1), deadMember(2)] })),
				/while another member is down/,
			);
			const learner = memberOf(3, { isLearner: true });
			const state = stateOf({ members: [memberOf(0), memberOf(1), learner] });
			assert.ok(!idsOf(defragmentPlan(state)).includes('defragment-3a'));
			refused(() => defragmentPlan(state, ['m3']), /learner/);
		});

		it('warn about a single member and about versions with known bugs', () => {
			const alone = defragmentPlan(stateOf({ members: [memberOf(0)] }));
			assert.deepEqual(idsOf(alone), ['defragment-0a']);
			assert.match(alone.notes.join(), /MiB in total\.,The cluster has only one/);
			assert.ok(!/can damage/.test(alone.notes.join()));
			const old = memberOf(0);
			const members = [{ ...old, ...(old.status && { status: { ...old.status, version: '3.5.22' } }) }];
			assert.match(defragmentPlan(stateOf({ members })).notes.join(), /can damage/);
		});
	});

	it('to compact report what is lost and reject invalid revisions', () => {
		const plan = compactPlan(stateOf(), 900);
		assert.match(plan.losses.join(), /below revision 900/);
		refused(() => compactPlan(stateOf(), 1001), /from 2 to 1000/);
		// The postcheck could not detect this compaction, so the plan would wait until the time limit.
		refused(() => compactPlan(stateOf(), 1), /from 2 to 1000/);
		const empty = stateOf({ members: [memberOf(0, { status: { ...statusOf(0), revision: 1 } })] });
		refused(() => compactPlan(empty), /Nothing to compact/);
		assert.equal(plan.steps[0]?.canRepeat, false);
	});

	it('for NOSPACE save, compact, defragment, raise the quota, and disarm, in this order', () => {
		const alarms = [{ memberId: '1a', alarm: 'NOSPACE' }] as const;
		const placeOf = ({ name }: { name: string }) => `etcd-${name}.yaml:34`;
		const full = memberOf(2, { status: { ...statusOf(2), dbSizeInUseBytes: 110e6 } });
		const state = stateOf({ alarms, members: [memberOf(0), memberOf(1), full] });
		const plan = nospacePlan(state, { snapshotPath, quotaBytes: 4 * 1024 ** 3, placeOf });
		assert.deepEqual(idsOf(plan), [
			'snapshot',
			'verify-snapshot',
			'compact',
			'defragment-1a',
			'defragment-2a',
			'move-leader',
			'defragment-0a',
			'quota-1a',
			'quota-2a',
			'quota-0a',
			'disarm-1a-NOSPACE',
		]);
		const quota = plan.steps.find(({ id }) => id === 'quota-2a');
		assert.match(JSON.stringify(quota?.action), /--quota-backend-bytes=4294967296 in etcd-m2\.yaml:34/);
		assert.match(JSON.stringify(plan.steps[3]?.precheck), /"despite":\["NOSPACE"\]/);
		refused(() => nospacePlan(stateOf(), { snapshotPath, placeOf }), /is not active/);
		const early = nospacePlan(stateOf(), { snapshotPath, placeOf, isEarly: true });
		assert.deepEqual([early.title, early.steps.at(-1)?.id], ['Free space', 'defragment-0a']);
		assert.deepEqual(
			[early.steps.some(({ id }) => id === 'compact'), early.losses],
			[false, []],
			'old revisions are kept if the free pages are enough',
		);
		refused(() => nospacePlan(stateOf({ alarms }), { snapshotPath, placeOf, quotaBytes: 1024 }), /already/);
	});

	describe('to free space without a compaction', () => {
		const options = { snapshotPath, placeOf: () => undefined, isEarly: true };
		const compact = (number: number, dbSizeBytes = 40 * 1024 ** 2) =>
			memberOf(number, { status: { ...statusOf(number), dbSizeBytes, dbSizeInUseBytes: dbSizeBytes - 4096 } });

		it('skip members with little to gain, and leave the leader in place', () => {
			const plan = nospacePlan(stateOf({ members: [compact(0), compact(1, 20_480), memberOf(2)] }), options);
			assert.deepEqual(idsOf(plan), ['snapshot', 'verify-snapshot', 'defragment-2a']);
			assert.match(plan.notes.join(), /little to gain: m1, m0\./);
		});

		it('only disarm the alarm if no member gains space, and are rejected without an alarm', () => {
			const members = [compact(0), compact(1), compact(2)];
			const alarms = [{ memberId: '1a', alarm: 'NOSPACE' }] as const;
			assert.deepEqual(idsOf(nospacePlan(stateOf({ members, alarms }), options)).slice(2), ['disarm-1a-NOSPACE']);
			refused(() => nospacePlan(stateOf({ members }), options), /No member has enough free pages/);
		});

		it('restart a member for a new quota only while all are healthy, and warn if two voters tolerate no failure', () => {
			const plan = nospacePlan(stateOf({ members: [memberOf(0), memberOf(1)] }), { ...options, quotaBytes: 1e9 });
			assert.match(JSON.stringify(plan.steps.at(-1)?.precheck), /10\.0\.0\.1:2379.*"healthy"/);
			assert.match(plan.notes.join(), /Two voters have no redundancy.*unavailable while a member restarts/);
		});
	});

	it('give etcdctl the time that a large database needs', () => {
		for (const plan of [defragmentPlan(stateOf(), ['m1']), compactPlan(stateOf())]) {
			assert.match(plan.steps[0]?.command ?? '', / --command-timeout=10m$/);
		}
	});

	it('to disarm warn about the cause of the alarm', () => {
		const alarms = [{ memberId: '1a', alarm: 'CORRUPT' }] as const;
		assert.match(disarmPlan(stateOf({ alarms }), 'CORRUPT').losses.join(), /wrong data/);
		refused(() => disarmPlan(stateOf({ alarms }), 'NOSPACE'), /is not active/);
		refused(() => disarmPlan(stateOf({ alarms }), 'CORRUPT', 'm0'), /is not active/);
		const both = stateOf({ alarms: [...alarms, { memberId: '0a', alarm: 'NOSPACE' }] });
		const plan = disarmPlan(both, 'NOSPACE');
		assert.deepEqual(idsOf(plan), ['disarm-0a-NOSPACE']);
		assert.match(plan.notes.join(), /stay active: CORRUPT 1a\./);
		assert.match(nospacePlan(both, { snapshotPath, placeOf: () => undefined }).notes.join(), /stay active: CORRUPT 1a/);
	});

	describe('for members', () => {
		it('show the effect of a removal on the quorum', () => {
			const plan = removeMemberPlan(stateOf(), 'm2');
			assert.match(plan.notes.join(), /3 voters.*2.*failure\. Without m2: 2 voters.*2/);
			assert.match(JSON.stringify(plan.steps[0]?.precheck), /quorum-without/);
		});

		it('reject a removal that would lose quorum', () => {
			const state = stateOf({ members: [memberOf(0), memberOf(1), deadMember(2)] });
			refused(() => removeMemberPlan(state, 'm1'), /no quorum\. 1 of 2 voters can vote, and quorum requires 2/);
			assert.equal(removeMemberPlan(state, 'm2').steps.length, 1);
			refused(() => removeMemberPlan(stateOf({ members: [memberOf(0)] }), 'm0'), /no quorum/);
		});

		it('transfer the leadership before the leader is removed, and use an endpoint that stays', () => {
			const plan = removeMemberPlan(stateOf(), 'm0');
			assert.deepEqual(idsOf(plan), ['move-leader', 'member-remove']);
			const [, remove] = plan.steps;
			assert.ok(remove?.action.kind === 'etcd' && remove.action.endpoint === 'https://10.0.0.1:2379');
			assert.ok(!JSON.stringify(remove?.postcheck).includes('10.0.0.0:2379'));
		});

		it('add a learner, wait until it has caught up, and promote it', () => {
			const plan = addMemberPlan(stateOf(), 'm3', 'https://10.0.0.3:2380');
			assert.deepEqual(idsOf(plan), ['member-add', 'start', 'member-promote']);
			assert.match(plan.notes.join(), /even number/);
			assert.match(
				plan.steps[1]?.command ?? '',
				/--initial-cluster=m0=https:\S+,m3=https:\/\/10\.0\.0\.3:2380 --initial-cluster-state=existing/,
			);
			refused(() => addMemberPlan(stateOf(), 'm1', 'https://10.0.0.3:2380'), /already/);
			refused(() => addMemberPlan(stateOf(), 'm3', 'https://10.0.0.1:2380/'), /already/);
			refused(() => addMemberPlan(stateOf(), 'm3', 'ftp://x'), /is not a peer URL/);
			const learner = memberOf(3, { isLearner: true });
			refused(
				() => addMemberPlan(stateOf({ members: [...stateOf().members, learner] }), 'm4', 'https://10.0.0.4:2380'),
				/still a learner/,
			);
		});

		it('list every peer URL of the other members for the new one, as etcd requires', () => {
			const members = [memberOf(0, { peerUrls: ['https://a:2380', 'https://b:2380'] })];
			const [, start] = addMemberPlan(stateOf({ members }), 'm3', 'https://c:2380').steps;
			assert.match(start?.command ?? '', /=m0=https:\/\/a:2380,m0=https:\/\/b:2380,m3=/);
		});

		it('show the progress of a learner', () => {
			const learner = memberOf(3, { isLearner: true });
			const members = [
				memberOf(0),
				memberOf(1),
				{ ...learner, ...(learner.status && { status: { ...learner.status, raftAppliedIndex: 1500 } }) },
			];
			assert.match(promotePlan(stateOf({ members }), 'm3').notes.join(), /1500 of 2000 entries \(75 %\)/);
			refused(() => promotePlan(stateOf(), 'm1'), /already a voter/);
		});

		it('replace a failed member: save, remove, add, promote', () => {
			const state = stateOf({ members: [memberOf(0), memberOf(1), deadMember(2)] });
			const plan = replaceMemberPlan(state, { member: 'm2', snapshotPath });
			assert.deepEqual(idsOf(plan), [
				'snapshot',
				'verify-snapshot',
				'member-remove',
				'empty',
				'member-add',
				'start',
				'member-promote',
			]);
			assert.match(plan.notes.join(), /the new.*is promoted: 2 voters.*2.*3 voters/);
			const other = replaceMemberPlan(state, {
				member: 'm2',
				name: 'm9',
				peerUrl: 'https://10.0.0.9:2380',
				snapshotPath,
			});
			assert.match(JSON.stringify(other.steps[4]?.action), /10\.0\.0\.9/);
			refused(() => replaceMemberPlan(state, { member: 'm0', snapshotPath }), /no quorum|quorum/);
			refused(() => replaceMemberPlan(state, { member: 'nobody', snapshotPath }), /no member/);
		});

		it('can undo a change of peer URLs', () => {
			const plan = updateMemberPlan(stateOf(), 'm1', ['https://10.0.0.9:2380']);
			assert.match(plan.steps[0]?.undo ?? '', /^etcdctl .* member update 1a --peer-urls=https:\/\/10\.0\.0\.1:2380$/);
			refused(() => updateMemberPlan(stateOf(), 'm1', ['https://10.0.0.2:2380']), /already has this peer URL/);
		});
	});

	it('transfer the leadership to the most advanced voter and never to a learner', () => {
		const [step] = moveLeaderPlan(stateOf()).steps;
		assert.ok(step?.action.kind === 'etcd' && step.action.call.name === 'move-leader');
		assert.equal(step.action.call.targetId, '1a');
		assert.equal(step.action.endpoint, 'https://10.0.0.0:2379');
		refused(() => moveLeaderPlan(stateOf(), 'm0'), /already the leader/);
		const members = [memberOf(0), memberOf(1), memberOf(3, { isLearner: true })];
		refused(() => moveLeaderPlan(stateOf({ members }), 'm3'), /only to another voter/);
	});

	it('never send a downgrade request if an old member could be in the cluster', () => {
		for (const version of ['3.4.0', undefined]) {
			const { version: _, ...rest } = stateOf();
			const state = { ...rest, ...(version !== undefined && { version }) };
			refused(() => validateDowngradePlan(state, '3.4'), /3\.5 or later/);
			refused(() => cancelDowngradePlan(state), /3\.5 or later/);
		}
		refused(() => cancelDowngradePlan(stateOf()), /No downgrade is in progress/);
		refused(() => validateDowngradePlan(stateOf(), 'old'), /is not a version/);
	});

	it('save a snapshot from the most advanced follower or the selected member', () => {
		const from = (plan: Plan) => (plan.steps[0]?.action.kind === 'etcd' ? plan.steps[0].action.endpoint : '');
		assert.equal(from(snapshotPlan(stateOf(), { path: snapshotPath })), 'https://10.0.0.1:2379');
		assert.equal(from(snapshotPlan(stateOf(), { path: snapshotPath, member: '0a' })), 'https://10.0.0.0:2379');
		refused(() => snapshotPlan(stateOf({ members: [deadMember(0)] }), { path: snapshotPath }), /No member responds/);
		const learning = stateOf({ members: [memberOf(0), memberOf(1, { isLearner: true })] });
		assert.equal(from(snapshotPlan(learning, { path: snapshotPath })), 'https://10.0.0.0:2379');
	});

	it('save a snapshot from a member reported as corrupt only if it is selected or there is no other', () => {
		const corrupt = (...ids: string[]) => ids.map(memberId => ({ memberId, alarm: 'CORRUPT' }) as const);
		const state = stateOf({ alarms: corrupt('1a') });
		assert.match(snapshotPlan(state, { path: snapshotPath }).title, /of m2$/);
		assert.match(
			snapshotPlan(state, { path: snapshotPath, member: 'm1' }).notes.join(),
			/MiB\.,The member has an active CORRUPT alarm/,
		);
		assert.match(snapshotPlan(state, { path: snapshotPath }).notes.join(), /can also be that of this member/);
		const all = stateOf({ alarms: corrupt('0a', '1a', '2a') });
		const { notes, steps, losses } = snapshotPlan(all, {
			path: snapshotPath,
			retention: { folder: '/backups', keep: 1 },
		});
		assert.deepEqual(losses, []);
		const pruning = snapshotPlan(stateOf(), { path: snapshotPath, retention: { folder: '/backups', keep: 1 } });
		assert.match(pruning.losses.join(), /\/backups/);
		assert.match(notes.join(), /has an active CORRUPT alarm.*No older snapshot is deleted/);
		assert.deepEqual(
			steps.map(({ id }) => id),
			['snapshot', 'verify-snapshot'],
		);
	});

	it('contain the member ID if a call is for a single member', () => {
		const actions = [...defragmentPlan(stateOf()).steps, ...snapshotPlan(stateOf(), { path: snapshotPath }).steps];
		const named = actions.flatMap(({ action }) => (action.kind === 'etcd' ? [action] : []));
		assert.deepEqual(
			named.map(({ call, memberId }) => `${call.name} ${memberId}`),
			['defragment 1a', 'defragment 2a', 'move-leader 0a', 'defragment 0a', 'snapshot 1a'],
		);
	});
});
