import assert from 'node:assert/strict';
import { cpSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { splitWords } from '../../src/base/shell/shell-words.ts';
import { compactPlan } from '../../src/operations/maintenance/compact.ts';
import { removeMemberPlan } from '../../src/operations/maintenance/members.ts';
import { readClusterState } from '../../src/operations/run/cluster-state.ts';
import { etcdExecutor } from '../../src/operations/run/etcd/executor.ts';
import { executePlan } from '../../src/operations/run/execute-plan.ts';
import { planOf, readHosts, survey } from '../../src/operations/run/recover/recover.ts';
import { run } from '../../scripts/setup/exec.mjs';
import { quorum } from '../support/command-line.ts';
import { etcdBinaries } from '../support/etcd-binaries.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { clusterIdOf, planIds, until } from '../support/operations.ts';
import { yesHost } from '../support/plans.ts';
import { startQuorum, type Started } from '../support/started-command.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';

const late = Array.from({ length: 20 }, (_, index) => `late${String(index).padStart(2, '0')}`);

describe('A recovery or restore whose cluster has changed since it was created', function () {
	this.timeout(480_000);
	let cluster: StaticPodCluster;
	let env: { readonly XDG_STATE_HOME: string };
	let onHosts: string[];
	let consent: string[];
	afterEach(() => cluster.close());

	async function start(options: Parameters<typeof startStaticPodCluster>[0]): Promise<void> {
		cluster = await startStaticPodCluster(options);
		const { dir, configFile, hosts } = cluster.hosts;
		writeFileSync(join(dir, 'hosts.json'), JSON.stringify(hosts.map(({ name }) => ({ host: name }))));
		env = { XDG_STATE_HOME: makeTempDir('s') };
		onHosts = ['--hosts', join(dir, 'hosts.json'), '--ssh-config', configFile];
		const list = await cluster.etcdctl(['member', 'list', '--write-out=json']);
		consent = ['--unlock', '--yes', '--cluster', BigInt(/"cluster_id":(\d+)/.exec(list)?.[1] ?? 0).toString(16)];
		await cluster.etcdctl(['put', 'early', 'value']);
	}

	const startAgain = (host: string): Promise<string> =>
		cluster.hosts.run(host, 'mv /etc/kubernetes/etcd.yaml /etc/kubernetes/manifests/');
	const processOn = (host: string): Promise<string> => cluster.hosts.run(host, 'pgrep -x etcd');
	const keys = async (): Promise<string[]> =>
		(await cluster.etcdctl(['get', '', '--prefix', '--keys-only'])).split('\n').filter(Boolean);
	const resume = (): ReturnType<typeof quorum> =>
		quorum(['plan', 'resume', planIds(env.XDG_STATE_HOME)[0] ?? '', ...consent], env);

	async function writeLate(on?: readonly string[]): Promise<void> {
		for (const key of late) await cluster.etcdctl(['put', key, 'value'], on);
	}

	/** Starts a command, and sends it the signal as soon as it has printed the words. */
	function signalAt(args: readonly string[], words: RegExp, signal: NodeJS.Signals): Promise<Started> {
		const started = startQuorum([...args, ...onHosts, ...consent], env);
		return new Promise((resolve, reject) => {
			let printed = '';
			started.child.stderr?.on('data', function watch(data) {
				if (!words.test((printed += data))) return;
				started.child.stderr?.off('data', watch);
				started.child.kill(signal);
				resolve(started);
			});
			started.ended.then(({ stderr }) => reject(new Error(stderr)), reject);
		});
	}

	async function goOn(stderr: string): Promise<string> {
		const [, printed = ''] = /To continue with a new plan, run: quorum (.*)/.exec(stderr) ?? assert.fail(stderr);
		const next = await quorum(
			splitWords(printed).map(({ text }) => text),
			env,
		);
		assert.equal(next.code, 0, next.stderr);
		return next.stdout;
	}

	async function goBack(stderr: string): Promise<void> {
		const [, printed = ''] = /To go back instead.*\n([^]*)/.exec(stderr) ?? assert.fail(stderr);
		for (const [, host = '', command = ''] of printed.matchAll(/On (\S+): (.*)/g))
			await cluster.hosts.run(host, command);
	}

	async function assertUndoHasLate(stdout: string): Promise<void> {
		const [, path = ''] = /To undo the restore, restore (\S+)\./.exec(stdout) ?? assert.fail(stdout);
		const listed = (await quorum(['inspect', path, 'keys'], env)).stdout;
		assert.deepEqual(
			late.filter(key => !listed.includes(key)),
			[],
		);
	}

	/** cp-1 has the latest data and runs alone. Without a pre-vote, its term rises with each election. */
	async function loseQuorum(): Promise<void> {
		await start({});
		await cluster.crash('cp-3');
		await cluster.etcdctl(['put', 'early', 'again'], ['cp-1', 'cp-2']);
		await Promise.all(['cp-1', 'cp-2'].map(host => cluster.stop(host)));
		await cluster.hosts.run('cp-1', "sed -i 's/^    - etcd$/&\\n    - --pre-vote=false/' /etc/kubernetes/etcd.yaml");
		await startAgain('cp-1');
		await until(() => processOn('cp-1').then(Boolean, () => false), 'cp-1');
	}

	it('stops nothing at a resume if other members took writes, and the new plan keeps them while a term rises', async () => {
		await loseQuorum();
		await (
			await signalAt(['recover', 'run', '--way', 'force-new-cluster'], /permissions on cp-1: done/, 'SIGINT')
		).ended;
		await cluster.crash('cp-1');
		await Promise.all(['cp-2', 'cp-3'].map(startAgain));
		await writeLate(['cp-2', 'cp-3']);
		await Promise.all(['cp-2', 'cp-3'].map(host => cluster.crash(host)));
		await startAgain('cp-1');
		await until(() => processOn('cp-1').then(Boolean, () => false), 'cp-1');
		const before = await processOn('cp-1');

		const { code, stderr } = await resume();
		assert.equal(code, 1, stderr);
		assert.match(stderr, /The plan is outdated\..*cp-2.*New writes to 20 keys, such as: late00/);
		assert.doesNotMatch(stderr, /To go back|plan resume/);
		assert.equal(await processOn('cp-1'), before);
		assert.match(await goOn(stderr), /cp-[23] has the latest data/);
		assert.deepEqual(await keys(), ['early', ...late]);
	});

	it('stops nothing if the cluster healed while the question was open @release', async () => {
		await loseQuorum();
		const folder = join(env.XDG_STATE_HOME, 'quorum');
		const signal = AbortSignal.timeout(120_000);
		const hosts = await readHosts(onHosts[1] ?? '', cluster.hosts.configFile);
		const plan = await planOf(
			await survey(hosts, { signal, progress: () => undefined }, folder),
			{ kind: 'force-new-cluster' },
			signal,
		);
		const approve = async () => {
			await Promise.all(['cp-2', 'cp-3'].map(startAgain));
			await writeLate();
			return { approved: true };
		};
		const runner = { connection: { name: '', endpoints: [], access: 'operations' }, secrets: {}, folder } as const;
		const end = await executePlan(plan, runner, yesHost({ approve }));
		assert.ok(end.outcome === 'failed' && end.isOutdated && !end.wayBack, JSON.stringify(end));
		await cluster.etcdctl(['endpoint', 'health']);
	});

	it('does not force a cluster if members took writes after it had stopped them, and prints the way back @release', async () => {
		await loseQuorum();
		const paused = await signalAt(
			['recover', 'run', '--way', 'force-new-cluster'],
			/\d Copy the data of cp-1/,
			'SIGSTOP',
		);
		await Promise.all(['cp-2', 'cp-3'].map(startAgain));
		await writeLate(['cp-2', 'cp-3']);
		await Promise.all(['cp-2', 'cp-3'].map(host => cluster.crash(host)));
		paused.child.kill('SIGCONT');
		const { code, stderr } = await paused.ended;
		assert.equal(code, 1, stderr);
		assert.match(stderr, /Stopped at step "Start a new cluster from the data of cp-1": The plan is outdated/);
		await goBack(stderr);
		await startAgain('cp-2');
		assert.deepEqual(await keys(), ['early', ...late]);
	});

	async function startForRestore(supervisor: 'static-pod' | 'systemd'): Promise<string[]> {
		await start({ size: 2, hasTools: true, supervisor });
		const snapshot = join(cluster.hosts.dir, 'saved.db');
		await cluster.etcdctl(['snapshot', 'save', snapshot], ['cp-1']);
		return ['snapshot', 'restore', snapshot];
	}

	const saved = /add it to the catalog: done/;

	it('does not resume a restore after later writes, and the new plan lists and saves them', async () => {
		await (
			await signalAt(await startForRestore('static-pod'), saved, 'SIGKILL')
		).ended;
		await writeLate();
		const { code, stderr } = await resume();
		assert.equal(code, 1, stderr);
		assert.deepEqual(await keys(), ['early', ...late]);
		const stdout = await goOn(stderr);
		assert.match(stdout, /20 created \(they are lost\)/);
		await assertUndoHasLate(stdout);
		assert.deepEqual(await keys(), ['early']);
	});

	for (const way of ['on', 'back'] as const) {
		it(`replaces nothing if clients wrote until etcd stopped, and the way ${way} works @release`, async () => {
			const paused = await signalAt(await startForRestore(way === 'on' ? 'static-pod' : 'systemd'), saved, 'SIGSTOP');
			await writeLate();
			paused.child.kill('SIGCONT');
			const { code, stderr } = await paused.ended;
			assert.equal(code, 1, stderr);
			await (way === 'on' ? assertUndoHasLate(await goOn(stderr)) : goBack(stderr));
			assert.deepEqual(await keys(), way === 'on' ? ['early'] : ['early', ...late]);
		});
	}

	it('completes a restore while Kubernetes renews its leases @release', async () => {
		const paused = await signalAt(await startForRestore('static-pod'), saved, 'SIGSTOP');
		await cluster.etcdctl(['put', '/registry/leases/kube-node-lease/cp-1', 'renewed']);
		await cluster.etcdctl(['put', '/registry/peerserverleases/apiserver-1', 'renewed']);
		await cluster.etcdctl(['lease', 'grant', '1']);
		paused.child.kill('SIGCONT');
		const { code, stderr } = await paused.ended;
		assert.equal(code, 0, stderr);
	});
});

describe('A step on a running cluster that has changed since its plan was created', function () {
	this.timeout(60_000);
	let cluster: Cluster;
	afterEach(() => cluster.close());

	it('does not remove a member that came back while the question was open', async () => {
		cluster = await startCluster({ size: 3 });
		const member = cluster.member(2);
		await member.stop();
		await until(() => cluster.etcdctl(['put', 'a', 'b']).then(Boolean, () => false), 'a leader');
		const connection = { name: '', endpoints: cluster.endpoints, access: 'operations' } as const;
		const plan = removeMemberPlan(
			await readClusterState(connection, {}, 3000, AbortSignal.timeout(30_000)),
			member.name,
		);
		const approve = async () => {
			await member.restart();
			await cluster.etcdctl(['put', 'a', 'c'], { endpoint: member.clientUrl });
			return { approved: true };
		};
		const end = await executePlan(plan, { connection, secrets: {}, folder: makeTempDir('s') }, yesHost({ approve }));
		assert.match('reported' in end ? end.reported : end.outcome, /outdated.*takes part in the quorum again/);
		assert.match(await cluster.etcdctl(['member', 'list']), new RegExp(member.name));
	});

	it('does not compact a cluster that came back without its data while the question was open', async () => {
		cluster = await startCluster({ size: 1 });
		const member = cluster.member(0);
		for (const key of ['a', 'b', 'c']) await cluster.etcdctl(['put', key, 'old']);
		const connection = { name: '', endpoints: cluster.endpoints, access: 'operations' } as const;
		const plan = compactPlan(await readClusterState(connection, {}, 3000, AbortSignal.timeout(30_000)), 2);
		const approve = async () => {
			await member.stop();
			rmSync(join(member.dataDir, 'member'), { recursive: true });
			await member.restart();
			await cluster.etcdctl(['put', 'a', 'new']);
			return { approved: true };
		};
		const runner = { connection, secrets: {}, folder: makeTempDir('s') };
		await assert.rejects(executePlan(plan, runner, yesHost({ approve })), /The plan is for another cluster/);
	});

	it('does not send a logged transaction or deletion again over newer values', async () => {
		cluster = await startCluster({ size: 1 });
		const { etcdctl } = await etcdBinaries('3.6');
		const transaction = (key: string): Promise<string> =>
			run('sh', ['-c', `printf '\\nput ${key} logged\\n\\n\\n' | "$0" --endpoints=${cluster.endpoints} txn`, etcdctl]);
		await cluster.etcdctl(['del', 'range/', '--prefix']);
		await transaction('newer');
		await transaction('dropped');
		const path = join(cluster.dir, 'copy');
		cpSync(cluster.member(0).dataDir, path, { recursive: true });
		await cluster.etcdctl(['del', 'dropped']);
		for (const key of ['newer', 'range/a']) await cluster.etcdctl(['put', key, 'late']);

		const deadline = AbortSignal.timeout(30_000);
		await etcdExecutor({}, await clusterIdOf(cluster)).act(
			{ kind: 'etcd', endpoint: cluster.member(0).clientUrl, call: { name: 'reapply', path, after: 0, revision: 4 } },
			{ deadline, timeoutMs: 30_000, cancelled: deadline, tell: () => undefined },
		);
		const values = await cluster.etcdctl(['get', '', '--prefix']);
		assert.equal(values.trim().replaceAll('\n', ' '), 'dropped logged newer late range/a late');
	});
});
