import assert from 'node:assert/strict';
import { join } from 'node:path';
import { StartRefused, VotesMissing } from '../../src/operations/guard/member-start.ts';
import { nodeExecutor } from '../../src/operations/run/ssh/node-executor.ts';
import { Administrator } from '../drills/history/administrator.ts';
import { misspellPeerUrl } from '../drills/history/faults.ts';
import { HistoryLab } from '../drills/history/lab.ts';
import { damageData } from '../drills/history/past.ts';
import { openChanges, runPlan, until } from '../support/node-changes.ts';

const path = '/etc/default/etcd';
const harmless = (text: string) => `${text}ETCD_MAX_WALS=7\n`;

describe('The guard of a start of etcd', function () {
	this.timeout(240_000);
	const shape = { size: 3, version: '3.6', style: 'variables', hasTls: true, hasPasswords: false, hasNames: false };
	let lab, changes, first, second, third;

	const pidOf = host => host.run('systemctl show -p MainPID etcd');
	const activityOf = async host => (await host.run('systemctl is-active etcd || true')).trim();
	const planEdit = async (host, edit = harmless) => {
		const run = await changes.diagnose();
		return changes.plan(run, [await changes.edit(run, host, path, edit)]);
	};
	const planStart = async ({ name }) =>
		changes.plan(await changes.diagnose(), [
			{ kind: 'run-service', host: name, components: ['etcd'], action: 'start' },
		]);
	/** Runs only the step that changes, as a plan does before it is killed. */
	async function change(plan) {
		const executor = nodeExecutor(plan, {});
		const signal = AbortSignal.timeout(200_000);
		const { action } = plan.steps.find(step => step.action.operation === 'change');
		await executor.act(action, { deadline: signal, cancelled: signal, timeoutMs: 200_000, tell: () => undefined });
		return executor;
	}
	/** The hash of a stopped member can no longer be compared after it. */
	async function compact() {
		await lab.awaitWrites();
		const [revision] = /(?<="Revision" : )\d+/.exec(await lab.etcdctl(second, 'endpoint status -w fields'));
		await lab.etcdctl(second, `compact --physical ${revision}`);
	}

	async function startLab(more = {}) {
		lab = await HistoryLab.start({ ...shape, ...more });
		[first, second, third] = lab.hosts;
		changes = await openChanges(lab.cluster.machines);
		// The command line of the administrator and this process then have the same states.
		process.env['XDG_STATE_HOME'] = lab.stateHome;
	}

	describe('in a sound cluster', () => {
		let original;
		before(async () => {
			await startLab();
			original = await lab.readSettings(first);
		});
		afterEach(async () => {
			const disarm = `systemctl stop 'quorum-put-back-*'; rm -f /var/lib/quorum/changes/*/timer.*`;
			await first.run(`${disarm}; cat >${path}`, original);
			await lab.start(lab.hosts);
			await lab.awaitReady();
		});
		after(() => lab?.close());

		it('does not count a member whose disk hangs, although it names its leader', async () => {
			const plan = await planEdit(first);
			const status = await lab.etcdctl(third, 'endpoint status -w fields');
			const isLeader = /"MemberID" : (\d+)/.exec(status)[1] === /"Leader" : (\d+)/.exec(status)[1];
			const follower = isLeader ? second : third;
			const pid = await pidOf(first);
			await follower.run(`systemd-run --quiet --unit=hang strace -f -qq -o /dev/null -e trace=fdatasync \\
				-e inject=fdatasync:delay_enter=120s -p "$(pidof etcd)"`);
			try {
				await until(
					lab.cluster.machines,
					`! ${lab.cluster.programs}/3.6/etcdctl ${lab.cluster.tlsFlags} --command-timeout=1s --endpoints=${lab.cluster.endpoints[lab.hosts.indexOf(follower)]} get x`,
				);
				assert.doesNotMatch(await lab.etcdctl(follower, 'endpoint status -w fields'), /"Leader" : 0\n/);
				const end = await changes.run(plan);
				assert.deepEqual([end.stopped?.id, end.restored, await pidOf(first)], ['change-etcd-1', 0, pid]);
				await assert.rejects(planEdit(first), VotesMissing);
			} finally {
				await follower.run('systemctl kill --signal=KILL hang');
			}
		});

		it('lets only one administrator restart a voter at a time', async () => {
			const [own, other] = [await planEdit(first), await planEdit(second)];
			const executor = await change(own);
			try {
				await lab.awaitReady([first]);
				const pid = await pidOf(second);
				const end = await runPlan(other, join(lab.stateHome, 'colleague'));
				assert.deepEqual([end.stopped?.id, end.restored, await pidOf(second)], ['change-etcd-2', 0, pid]);
				assert.ok(end.reported.includes(own.id), end.reported);
			} finally {
				await executor.close();
			}
			assert.equal((await lab.etcdctl(second, 'get quorum/member-change')).trim(), '');
		});

		it('does not start a member that someone has stopped since the plan was made', async () => {
			const plan = await planEdit(first);
			assert.equal(plan.warnings, undefined);
			await lab.stop([first]);
			assert.equal((await changes.run(plan)).stopped?.id, 'change-etcd-1');
			assert.deepEqual([await activityOf(first), await lab.readSettings(first)], ['inactive', original]);
		});

		it('changes no host that has another boot than in the diagnosis', async () => {
			const plan = await planEdit(first);
			const { work } = plan.steps.find(step => step.action.operation === 'change').action;
			assert.equal(work.bootId, (await first.run('cat /proc/sys/kernel/random/boot_id')).trim());
			work.bootId = '00000000-0000-0000-0000-000000000000';
			const end = await changes.run(plan);
			assert.deepEqual([end.stopped?.id, end.restored, await lab.readSettings(first)], ['change-etcd-1', 0, original]);
		});

		it('leaves a stopped member stopped when the timer puts its file back, and allows no other plan before', async () => {
			const administrator = new Administrator(lab);
			const plan = await planEdit(first);
			await (await change(plan)).close();
			await lab.awaitReady([first]);
			const { timers } = (await changes.diagnose()).collected.facts.hosts[0].state;
			assert.deepEqual(
				timers.map(({ planId }) => planId),
				[plan.id],
			);
			await assert.rejects(
				planEdit(first, text => `${text}ETCD_MAX_SNAPSHOTS=7\n`),
				error => error.message.includes(plan.id),
			);
			// This machine has no journal of that plan.
			assert.equal((await administrator.fix()).code, 1);
			await lab.stop([first]);
			await administrator.fireTimers();
			assert.deepEqual([await activityOf(first), await lab.readSettings(first)], ['inactive', original]);
		});

		it('leaves a stopped member stopped in an undo', async () => {
			const plan = await planEdit(first);
			await changes.complete(plan);
			await lab.stop([first]);
			assert.equal((await changes.undo(plan)).outcome, 'completed');
			assert.deepEqual([await activityOf(first), await lab.readSettings(first)], ['inactive', original]);
		});

		it('does not call a cluster well while a host is unread, and names that host as a loss without quorum', async () => {
			const administrator = new Administrator(lab);
			const read = [first.name, second.name];
			await third.run('systemctl stop ssh');
			assert.equal((await administrator.fix({ read })).code, 2, administrator.transcript);
			await lab.stop([third]);
			await misspellPeerUrl(lab, [first, second]);
			const broken = await lab.readSettings(first);
			assert.equal((await administrator.fix({ read })).code, 1, administrator.transcript);
			assert.equal(await lab.readSettings(first), broken);
			const run = await changes.diagnose();
			const edits = await Promise.all(
				[first, second].map(host => changes.edit(run, host, path, text => text.replace('htp', 'http'))),
			);
			const plan = await changes.plan(run, edits);
			assert.equal(plan.losses.filter(loss => loss.includes(third.name)).length, 1);
			await changes.complete(plan);
			await lab.awaitWrites();
		});
	});

	for (const hasTls of [false, true]) {
		describe(`in a cluster that requires a password, ${hasTls ? 'with' : 'without'} TLS`, () => {
			before(() => startLab({ hasTls, hasPasswords: true }));
			after(() => lab?.close());

			it('starts a sound member without naming a loss', async () => {
				await lab.stop([first]);
				const plan = await planEdit(first);
				assert.deepEqual(plan.losses, []);
				await changes.complete(plan);
				assert.equal(await activityOf(first), 'active');
			});

			it('restarts no member beside a damaged one, and does not start that one', async () => {
				await damageData(lab, first, 'values');
				await assert.rejects(planEdit(second), StartRefused);
				await lab.stop([first]);
				await assert.rejects(planStart(first), StartRefused);
			});

			it('stops it again if only its start shows the difference', async () => {
				await compact();
				const end = await changes.run(await planStart(first));
				assert.deepEqual([end.stopped?.id, end.failures, await activityOf(first)], ['await-etcd-1', [], 'inactive']);
			});
		});
	}

	describe('with a member whose data is damaged', () => {
		before(async () => {
			await startLab();
			await damageData(lab, first, 'values');
		});
		after(() => lab?.close());

		it('refuses an edit of another member, but not a larger quota', async () => {
			await assert.rejects(
				planEdit(second),
				error => error instanceof StartRefused && error.message.includes('quorum member replace etcd-1'),
			);
			await changes.complete(await planEdit(second, text => `${text}ETCD_QUOTA_BACKEND_BYTES=4294967296\n`));
		});

		it('does not start it, by the hash of its database', async () => {
			await lab.stop([first]);
			await assert.rejects(planStart(first), StartRefused);
		});

		it('stops it again if only its start shows the difference', async () => {
			await compact();
			const plan = await planStart(first);
			assert.equal(plan.warnings.length, 1);
			const end = await changes.run(plan);
			assert.deepEqual([end.stopped?.id, end.failures, await activityOf(first)], ['await-etcd-1', [], 'inactive']);
		});

		it('does not start it after a compaction if a diagnosis has seen the difference', async () => {
			const administrator = new Administrator(lab);
			await lab.start([first]);
			await lab.awaitReady([first]);
			await administrator.diagnose();
			await lab.stop([first]);
			await compact();
			await administrator.diagnose();
			await assert.rejects(planStart(first), StartRefused);
		});
	});
});
