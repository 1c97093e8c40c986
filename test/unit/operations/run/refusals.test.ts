import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { LiveKeys } from '../../../../src/keys/live-keys.ts';
import type { MemberClient } from '../../../../src/etcd/client/member-client.ts';
import type { EtcdCall } from '../../../../src/operations/etcd-call.ts';
import type { Plan } from '../../../../src/operations/plan.ts';
import { planEdit } from '../../../../src/operations/run/edit-keys.ts';
import { etcdExecutor } from '../../../../src/operations/run/etcd/executor.ts';
import { saveSnapshot } from '../../../../src/operations/run/etcd/snapshot.ts';
import { executePlan, resumePlan } from '../../../../src/operations/run/execute-plan.ts';
import { saveScheduled } from '../../../../src/operations/run/snapshots/save-scheduled.ts';
import { sshExecutor } from '../../../../src/operations/run/ssh/ssh-executor.ts';
import { stateOf } from '../../../support/cluster-state.ts';
import { newStepRun, useMemberDoubles } from '../../../support/member-double.ts';
import { conditionOf, notedExecutors, planOf, stepOf, unlocked, yesHost } from '../../../support/plans.ts';
import { makeTempDir, removeTempDir } from '../../../support/temp-dir.ts';

describe('The plan runner', () => {
	const start = useMemberDoubles();
	let folder: string;
	beforeEach(() => (folder = makeTempDir('refusals')));
	afterEach(() => removeTempDir(folder));
	const runnerAt = (url: string) => ({ connection: { ...unlocked, endpoints: [url] }, secrets: {}, folder });
	const declining = () => yesHost({ approve: async () => ({ approved: false }) });
	const act = (endpoint: string, call: EtcdCall) =>
		etcdExecutor({}, '1').act({ kind: 'etcd', endpoint, memberId: '1', call }, newStepRun());

	it('resumes only on the same cluster, unlocked and approved', async () => {
		const identity = { clusterId: '1', memberIds: ['1'], revision: 100 };
		const plan = planOf([stepOf(1)], { cluster: { name: 'test', id: '1', isProduction: false, identity } });
		const { did, executors } = notedExecutors();
		const runner = { ...runnerAt((await start()).url), executors };
		await executePlan(plan, runner, yesHost({ signal: AbortSignal.abort() }));
		for (const other of [{ cluster: 2 }, { id: 2 }, { revision: 99 }]) {
			const elsewhere = { ...runnerAt((await start(other)).url), executors };
			await assert.rejects(resumePlan(plan.id, elsewhere, yesHost()), /The plan is for another cluster/);
		}
		const connection = { ...runner.connection, access: 'read-only' } as const;
		await assert.rejects(resumePlan(plan.id, { ...runner, connection }, yesHost()), /read-only/);
		assert.equal((await resumePlan(plan.id, runner, declining())).outcome, 'refused');
		assert.deepEqual(did, []);
		await resumePlan(plan.id, runner, yesHost());
		assert.deepEqual(did, ['act 1']);
	});

	it('starts no recovery if the cluster has a leader, or could not be checked afterward', async () => {
		const recover = (url: string) => {
			const plan: Plan = planOf(
				[stepOf(1, { postcheck: { kind: 'all', conditions: [{ ...conditionOf(1), endpoints: [url] }] } })],
				{ hosts: [] },
			);
			return executePlan(plan, runnerAt(url), declining());
		};
		await assert.rejects(recover((await start()).url), /nothing to recover/);
		await assert.rejects(recover((await start({ id: 0 })).url), /requires access to etcd/);
		const leaderless = await start({ leader: 0 });
		assert.equal((await recover(leaderless.url)).outcome, 'refused');
		leaderless.close();
		await assert.rejects(recover(leaderless.url.replace('http:', 'https:')), /etcd uses TLS/);
	});

	it('runs no step if one of several preconditions is not met', async () => {
		const { did, executors } = notedExecutors(revision => revision !== 3);
		const plan = planOf([stepOf(1, { precheck: { kind: 'all', conditions: [2, 3, 4].map(conditionOf) } })]);
		const end = await executePlan(plan, { connection: unlocked, secrets: {}, folder, executors }, yesHost());
		assert.deepEqual([end.outcome, did], ['failed', ['ask 2', 'ask 3']]);
	});

	it('stops waiting for a result if the user cancels', async () => {
		const controller = new AbortController();
		const { executors } = notedExecutors(() => {
			controller.abort();
			return false;
		});
		const plan = planOf([stepOf(1, { postcheck: conditionOf(2) })]);
		const end = await executePlan(
			plan,
			{ connection: unlocked, secrets: {}, folder, executors },
			yesHost({ signal: controller.signal }),
		);
		assert.equal(end.outcome, 'cancelled');
	});

	it('sends no change to another cluster or member', async () => {
		for (const [other, reason] of [
			[{ cluster: 2 }, /belongs to cluster 2/],
			[{ id: 2 }, /member 2, not 1/],
		] as const) {
			const { url, called } = await start(other);
			await assert.rejects(act(url, { name: 'compact', revision: 5, physical: false }), reason);
			assert.deepEqual(called, ['Status']);
		}
	});

	it('promotes no member that is not listed', async () => {
		await assert.rejects(act((await start()).url, { name: 'member-promote', member: { id: '2' } }), /does not contain/);
	});

	it('saves no snapshot that would fill the disk', async () => {
		// A double of a client whose first piece announces 4 PiB.
		const client = {
			async stream(_call: unknown, stop: AbortSignal, take: (piece: object) => unknown) {
				await take({ bytes: Uint8Array.of(1), remainingBytes: 2 ** 52 });
				stop.throwIfAborted();
			},
		} as unknown as MemberClient;
		await assert.rejects(saveSnapshot(client, join(folder, 'a.db'), newStepRun()), /of free space/);
		assert.deepEqual(readdirSync(folder), []);
	});

	it('runs no command on a host that the plan does not name', async () => {
		await assert.rejects(
			async () => sshExecutor([], {}).act({ kind: 'ssh', host: 'other', argv: ['true'] }, newStepRun()),
			/does not define an SSH connection/,
		);
	});

	it('does not log in for a scheduled snapshot without the password', async () => {
		const { url, called } = await start();
		const connection = { ...unlocked, endpoints: [url], user: 'root' };
		const save = { connection, secrets: {}, timeoutMs: 5000, keep: 1, signal: yesHost().signal, log: assert.fail };
		await assert.rejects(saveScheduled(save), /No password is stored/);
		assert.deepEqual(called, []);
	});
});

describe('No plan is made', () => {
	/** A double of the keys of an API server that has only its address, because a real one cannot advertise 127.0.0.1. */
	function keysWithAddress(): LiveKeys {
		const name = '/registry/masterleases/10.0.0.1';
		// `planEdit` uses nothing else.
		return {
			count: async (prefix: string) => Number(name.startsWith(prefix)),
			countAt: async () => ({ count: 1, revision: 5 }),
			revisionAt: async () => 5,
			search: async () => ({ names: [] }),
			page: async () => ({ rows: [] }),
			all: () => [[{ name }]],
			value: async () => undefined,
		} as unknown as LiveKeys;
	}

	it('for the keys of a running API server', async () => {
		for (const edit of [
			{ key: '/registry/pods/a', value: 'b' },
			{ key: '/', isPrefix: true },
			{ key: '/registry', isPrefix: true },
		]) {
			await assert.rejects(planEdit(stateOf(), keysWithAddress(), edit), /an API server is running/);
		}
		const { steps } = await planEdit(stateOf(), keysWithAddress(), { key: '/app/a', value: 'b' });
		assert.match(JSON.stringify(steps), /"unless":\["\/masterleases\/","\/app\/masterleases\/"\]/);
	});

	it('for an empty prefix', async () => {
		await assert.rejects(planEdit(stateOf(), keysWithAddress(), { key: '', isPrefix: true }), /must not be empty/);
	});
});
