import assert from 'node:assert/strict';
import type { ClusterState } from '../../../src/operations/cluster-state.ts';
import { assertRunnable, CertificateRequired, withRouteOfPlan } from '../../../src/operations/in-pods.ts';
import { lineOf, parseJournal } from '../../../src/operations/journal.ts';
import { disarmPlan, nospacePlan } from '../../../src/operations/maintenance/alarms.ts';
import { defragmentPlan } from '../../../src/operations/maintenance/defragment.ts';
import { removeMemberPlan } from '../../../src/operations/maintenance/members.ts';
import { snapshotPlan } from '../../../src/operations/maintenance/snapshot.ts';
import { changesCluster } from '../../../src/operations/plan.ts';
import { runbook } from '../../../src/operations/runbook.ts';
import { stateOf } from '../../support/cluster-state.ts';

function inPods(more: Partial<ClusterState> = {}, hasVolume = true): ClusterState {
	const state = stateOf(more);
	const pods = state.members.map(({ name, endpoint = '' }) => ({
		endpoint,
		node: `node-${name}`,
		kubectl: ['kubectl', '--context=my prod'],
		exec: ['exec', `etcd-${name}`, '--'],
		etcdctl: ['etcdctl', '--cert=/pod.crt'],
		dataDir: hasVolume ? { path: '/data', hostPath: '/srv/etcd' } : undefined,
	}));
	return { ...state, exec: { context: 'my prod', pods } };
}

const nospace = { memberId: '0a', alarm: 'NOSPACE' } as const;
const corrupt = { memberId: '1a', alarm: 'CORRUPT' } as const;

describe('A plan that runs etcdctl in the pods', () => {
	it('has the steps and guards of a direct one, with commands for kubectl', () => {
		const [direct, plan] = [defragmentPlan(stateOf()), defragmentPlan(inPods())];
		const guards = ({ steps }) => steps.map(({ command: _, undo: __, ...step }) => step);
		assert.deepEqual(guards(plan), guards(direct));
		assert.equal(
			plan.steps[0].command,
			"kubectl '--context=my prod' exec etcd-m1 -- etcdctl --cert=/pod.crt defrag --command-timeout=10m",
		);
		assert.match(plan.notes[0], /make changes in the etcd pods of my prod/);
	});

	it('does not disarm an alarm that was not approved, because etcdctl disarms all', () => {
		assert.throws(() => disarmPlan(inPods({ alarms: [nospace, corrupt] }), 'NOSPACE'), CertificateRequired);
		const twice = inPods({ alarms: [nospace, { ...nospace, memberId: '1a' }] });
		assert.throws(() => disarmPlan(twice, 'NOSPACE', 'm0'), /NOSPACE 1a/);
		assert.match(runbook(disarmPlan(twice, 'NOSPACE')), /Precondition: no member has an active CORRUPT alarm/);
		assert.match(
			runbook(disarmPlan(inPods({ alarms: [corrupt] }), 'CORRUPT')),
			/Precondition: no member has an active NOSPACE alarm; member 0a has no active CORRUPT alarm; member 2a has no/,
		);
	});

	it('asks for free space before a snapshot, counts it as a change, and adds nothing to the catalog', () => {
		const state = inPods({ alarms: [nospace] });
		const plans = [
			snapshotPlan(state, { path: '/here.db' }),
			nospacePlan(state, { snapshotPath: '/here.db', placeOf: () => undefined }),
		];
		for (const plan of plans) {
			assert.equal(plan.steps[0].title, 'Check that /srv/etcd on node node-m1 has 396 MiB free');
			assert.ok(changesCluster(plan) && plan.steps.every(({ action }) => action.kind !== 'file'));
			assert.match(
				runbook(plan),
				/After the plan.*\/srv\/etcd\/quorum-snapshot-20260102T030405678Z\.db on node node-m1/s,
			);
			assert.doesNotMatch(runbook(plan), /here\.db/);
			assert.deepEqual(parseJournal(lineOf({ kind: 'plan', at: 1, plan }))?.plan, plan);
		}
	});

	it('downloads the snapshot from a node with SSH, also that of the leader, and compacts only with the copy', () => {
		const state = inPods({ alarms: [nospace] });
		const host = { name: 'cp', destination: 'cp', sudo: true };
		const pods = state.exec?.pods.map(pod => (pod.node === 'node-m0' ? { ...pod, host } : pod)) ?? [];
		const members = state.members.map(member => ({ ...member, quotaBytes: member.status?.dbSizeInUseBytes }));
		const withHost = { ...state, members, exec: { context: 'my prod', pods } };
		const plan = nospacePlan(withHost, { snapshotPath: '/here.db', placeOf: () => undefined });
		assert.deepEqual(
			plan.steps.slice(0, 5).map(({ id }) => id),
			['snapshot', 'download-snapshot', 'verify-snapshot', 'remove-snapshot', 'compact'],
		);
		const isVerified = { kind: 'file', question: 'snapshot-verified', path: '/here.db' };
		assert.deepEqual([plan.steps[3].precheck, plan.steps[4].reliesOn?.[0].condition], [isVerified, isVerified]);
		// With `hosts`, a resumed plan would not compare the identity of the cluster.
		assert.deepEqual([plan.snapshotHost, plan.hosts], [host, undefined]);
		assert.match(runbook(plan), /Precondition: .*\/srv\/etcd on cp has at least 396 MiB free/);
		assert.doesNotMatch(runbook(plan), /After the plan/);
		assert.deepEqual(parseJournal(lineOf({ kind: 'plan', at: 1, plan }))?.plan, plan);
	});

	it('gives the commands that copy a snapshot which stays on its node', () => {
		const text = runbook(snapshotPlan(inPods(), { path: '/here.db' }));
		assert.match(text, /umask 077 && set -C && ssh -- node-m1 'sudo cat \/srv\/etcd\/(\S+)' >\1\).*inspect \1 check/s);
	});

	it('saves no snapshot that would be lost with its container', () => {
		assert.throws(() => snapshotPlan(inPods({}, false), { path: '/here.db' }), /no folder of its node/);
	});

	it('keeps its route when it is resumed, and no other plan gets it', () => {
		const connection = { name: '', endpoints: [] };
		assert.equal(withRouteOfPlan({ ...connection, usesExec: true }, defragmentPlan(stateOf())).usesExec, false);
		assert.deepEqual(withRouteOfPlan(connection, defragmentPlan(inPods())), {
			...connection,
			usesExec: true,
			through: { context: 'my prod' },
		});
	});

	it('changes no members', () => {
		assert.throws(() => assertRunnable(removeMemberPlan(inPods(), 'm2')), CertificateRequired);
		assertRunnable(removeMemberPlan(stateOf(), 'm2'));
	});
});
