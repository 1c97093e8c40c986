import assert from 'node:assert/strict';
import { mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isFinished } from '../../src/operations/journal.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { clusterIdOf, contents, planIds, raiseQuota, readPlan, until } from '../support/operations.ts';
import { startQuorum } from '../support/started-command.ts';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

const MiB = 1024 * 1024;
const quotaBytes = 16 * MiB;

const killer = `--import=${new URL('../support/kill-at-journal.ts', import.meta.url).href}`;
const moments = ['after its start is recorded', 'before its end is recorded', 'after its end is recorded'];

/** Kills the command line at each step and during a snapshot, and a member during a snapshot. */
describe('interrupted operations', function () {
	this.timeout(180_000);
	let cluster: Cluster;
	let proxy: TcpProxy;
	let state: string;
	let flags: readonly string[];

	beforeEach(async () => {
		state = makeTempDir('state');
		cluster = await startCluster({ version: '3.6', size: 1, quotaBytes });
		proxy = await startTcpProxy({ port: Number(new URL(cluster.member(0).clientUrl).port) });
		const endpoint = `http://127.0.0.1:${proxy.port}`;
		flags = ['--endpoints', endpoint, '--yes', '--cluster', await clusterIdOf(cluster), '--unlock'];
	});
	afterEach(async () => {
		await proxy.close();
		await cluster.close();
		removeTempDir(state);
	});

	const start = (args: readonly string[], env = {}) =>
		startQuorum([...args, ...flags], { XDG_STATE_HOME: state, ...env });
	const resume = () => ['plan', 'resume', planIds(state)[0] ?? ''];

	/** Kills and resumes the plan at each moment of each step. Returns the result of the process that was not killed. */
	async function killAtEachMoment(first: readonly string[]) {
		for (let kills = 0; ; kills++) {
			const env = { NODE_OPTIONS: killer, QUORUM_TEST_KILL: moments[kills % moments.length] };
			const ended = await start(kills === 0 ? first : resume(), env).ended;
			if (ended.code !== -1) {
				return { ...ended, kills };
			}
		}
	}

	/** Starts a snapshot, and holds back its data as soon as its partial file exists. */
	async function startStalledSnapshot() {
		const folder = join(state, 'backups');
		mkdirSync(folder);
		// Longer than the pause of `until`, whose timer therefore fires first.
		proxy.delayMs = 50;
		const running = start(['snapshot', 'save', join(folder, 'cut.db')]);
		await until(async () => readdirSync(folder).length > 0, 'the partial file');
		proxy.stalled = true;
		return { folder, running };
	}

	async function onlySnapshot(): Promise<{ readonly path: string; readonly state: string }> {
		return JSON.parse((await quorum(['snapshot', 'list', '--format', 'json'], { XDG_STATE_HOME: state })).stdout);
	}

	it('have the same result after they are resumed', async () => {
		await assert.rejects(cluster.fill({ bytes: 2 * quotaBytes, keys: 8 }));
		await until(async () => (await cluster.etcdctl(['alarm', 'list'])).includes('NOSPACE'), 'the alarm');
		const before = await contents(cluster);
		const begun = await killAtEachMoment(['alarm', 'resolve', '--quota', String(4 * quotaBytes)]);
		// Only the quota requires a manual step.
		assert.equal(begun.code, 1, begun.stderr);
		assert.match(begun.stderr, /Raise the space quota of m0/);
		await raiseQuota(cluster, 4 * quotaBytes);
		const ended = await killAtEachMoment(resume());
		assert.equal(ended.code, 0, ended.stderr);
		const journal = readPlan(state, planIds(state)[0] ?? '');
		assert.ok(journal && isFinished(journal));
		// The manual step starts twice.
		assert.equal(begun.kills + ended.kills, moments.length * journal.plan.steps.length + 1);
		assert.equal((await cluster.etcdctl(['alarm', 'list'])).trim(), '');
		assert.deepEqual(await contents(cluster), before, 'the data is unchanged');
		const snapshot = await onlySnapshot();
		assert.equal(snapshot.state, 'good');
		assert.equal(readdirSync(join(snapshot.path, '..')).length, 1, 'no partial file is left');
	});

	it('delete the partial snapshot of a killed process when they are resumed', async () => {
		const { folder, running } = await startStalledSnapshot();
		running.child.kill('SIGKILL');
		await running.ended;
		assert.match(readdirSync(folder).join(), /^\.cut\.db\.[^,]+$/);
		proxy.stalled = false;
		const { code, stderr } = await start(resume()).ended;
		assert.equal(code, 0, stderr);
		assert.deepEqual(readdirSync(folder), ['cut.db']);
		assert.equal((await onlySnapshot()).state, 'good');
	});

	it('leave no partial snapshot if the member fails', async () => {
		const { folder, running } = await startStalledSnapshot();
		await cluster.member(0).kill();
		proxy.stalled = false;
		const { code, stderr } = await running.ended;
		assert.notEqual(code, 0, stderr);
		assert.deepEqual(readdirSync(folder), []);
	});
});
