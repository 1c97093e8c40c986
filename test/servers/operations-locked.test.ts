import assert from 'node:assert/strict';
import { join } from 'node:path';
import type { Command } from 'commander';
import { calls } from '../../src/etcd/client/calls.ts';
import { livePaths } from '../../src/etcd/client/live-paths.ts';
import { changingPaths, snapshotPath } from '../../src/operations/run/etcd/changing-calls.ts';
import { allCommands } from '../../src/cli/main.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { recordRpcs, type RpcRecorder } from '../support/rpc-recorder.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

/** The arguments of each command. A command that is missing here fails the test. */
const argumentsOf: Readonly<Record<string, readonly string[]>> = {
	diagnose: ['--deep', '--discover', '--window', '0'],
	collect: [join(makeTempDir('collected'), 'run.json'), '--window', '0'],
	events: ['--kubeconfig', '/dev/null'],
	logs: ['--kubeconfig', '/dev/null'],
	'capi describe': ['c', '--kubeconfig', '/dev/null'],
	lint: ['/dev/null'],
	'upgrade-check': ['--to', '1.36', '/dev/null'],
	inspect: ['/dev/null'],
	'live-stats': [],
	completion: ['bash'],
	'export alerts': [],
	'export cronjob': ['--image', 'quorum'],
	history: ['/dev/null', 'pod', 'a/b'],
	serve: ['/dev/null'],
	undelete: ['/dev/null'],
	'snapshot save': [],
	'snapshot restore': ['/dev/null', '--hosts', '/dev/null'],
	'snapshot list': [],
	'snapshot rehearse': ['/dev/null'],
	'snapshot cronjob': [],
	'snapshot timer': [],
	grant: ['/dev/null'],
	guide: ['rke2'],
	defrag: [],
	compact: [],
	'alarm list': [],
	'alarm disarm': [],
	'alarm resolve': ['--quota', '1GiB'],
	'member list': [],
	'member add': ['m9', 'http://127.0.0.1:9'],
	'member promote': ['m0'],
	'member update': ['m1', 'http://127.0.0.1:9'],
	'member remove': ['m1'],
	'member replace': ['m1'],
	'move-leader': [],
	'downgrade status': [],
	'downgrade validate': ['3.5'],
	'downgrade cancel': [],
	'keys list': [],
	'keys get': ['k'],
	'keys put': ['k', 'w'],
	'keys delete': ['k'],
	'keys undo': ['none'],
	auth: [],
	lease: [],
	'certs renew': ['--hosts', '/dev/null'],
	'recover assess': ['--hosts', '/dev/null'],
	'recover run': ['--hosts', '/dev/null'],
	'plan list': [],
	'plan show': ['none'],
	'plan resume': ['none'],
	'plan undo': ['none'],
	fix: [],
	apply: ['/dev/null'],
};

/** Commands that do not connect to etcd. */
const isLocal = (name: string) =>
	[
		...[
			'snapshot cronjob',
			'snapshot timer',
			'grant',
			'guide',
			'snapshot list',
			'snapshot rehearse',
			'certs renew',
			'recover assess',
			'plan list',
			'plan show',
		],
		...['events', 'logs', 'capi describe', 'lint', 'upgrade-check', 'inspect', 'apply'],
		...['completion', 'export alerts', 'export cronjob', 'history', 'serve', 'undelete'],
	].includes(name);

/** These commands run until they are stopped, and make the same calls as `diagnose`. */
const endless = ['mcp', 'watch', 'keys watch'];

/** Commands without approval. */
const isReading = (name: string) =>
	['auth', 'lease', 'keys list', 'keys get', 'diagnose', 'collect', 'live-stats'].includes(name);

describe('a locked connection', function () {
	this.timeout(90_000);
	let cluster: Cluster;
	let recorders: RpcRecorder[];
	let clusterId: string;
	let state: string;

	before(async () => {
		cluster = await startCluster({ version: '3.6' });
		await cluster.etcdctl(['put', 'k', 'v']);
		recorders = await Promise.all(cluster.endpoints.map(recordRpcs));
		const [, id = ''] = /"cluster_id":(\d+)/.exec(await cluster.etcdctl(['member', 'list'], { json: true })) ?? [];
		clusterId = BigInt(id).toString(16);
		state = makeTempDir('state');
	});
	after(async () => {
		recorders.forEach(recorder => recorder.close());
		await cluster.close();
		removeTempDir(state);
	});

	const allowed = new Set([
		...livePaths,
		snapshotPath,
		...Object.values(calls).map(call =>
			// Each builder has at most two parameters, for which these arguments are valid.
			typeof call === 'function' ? (call as (...args: unknown[]) => { path: string })('1', '1').path : call.path,
		),
	]);
	const run = (name: string, more: readonly string[] = []) =>
		quorum(
			[
				...name.split(' '),
				...(argumentsOf[name] ?? []),
				...(isLocal(name) ? [] : ['--endpoints', recorders.map(({ url }) => url).join(), ...more]),
			],
			{ XDG_STATE_HOME: state },
		);
	const sent = () => recorders.flatMap(recorder => recorder.calls);

	it('receives only read-only calls from every command', async () => {
		const names = leavesOf(allCommands.map(make => make(() => undefined))).filter(name => !endless.includes(name));
		assert.deepEqual(names.toSorted(), Object.keys(argumentsOf).toSorted());
		const dry = ['--yes', '--cluster', clusterId];
		for (let at = 0; at < names.length; at += 4) {
			await Promise.all(names.slice(at, at + 4).map(name => run(name, isReading(name) ? [] : dry)));
		}
		const unexpected = sent().filter(({ path }) => !allowed.has(path));
		assert.deepEqual(
			unexpected.map(({ path }) => path),
			[],
		);
		const alarms = sent().filter(({ path, request }) => path.endsWith('/Alarm') && request.length > 0);
		assert.deepEqual(alarms, [], 'alarms are requested with the action GET');
		assert.ok(sent().length > 40, `only ${sent().length} calls were recorded`);
	});

	it('rejects changes with exit code 2, and writes no journal', async () => {
		const ran = await run('defrag', ['--yes', '--cluster', clusterId]);
		assert.equal(ran.code, 2);
		assert.match(ran.stderr, /is read-only/);
		assert.doesNotMatch((await run('plan list')).stdout, /Defragment/);
	});

	it('rejects --yes without the correct cluster ID', async () => {
		for (const flags of [['--yes', '--cluster', 'other'], ['--yes', '--cluster', ''], ['--yes'], []]) {
			const ran = await run('compact', [...flags, '--unlock']);
			assert.equal(ran.code, 2, flags.join(' '));
		}
		assert.ok(sent().every(({ path }) => allowed.has(path)));
	});

	it('prints the plan of a dry run', async () => {
		const ran = await run('member remove', ['--dry-run', '--unlock']);
		assert.equal(ran.code, 0, ran.stderr);
		assert.match(ran.stdout, /3 voters, quorum 2, tolerates 1 failure\. Without m1: 2 voters, quorum 2/);
		assert.ok(sent().every(({ path }) => allowed.has(path)));
	});

	it('receives changing calls once it is unlocked', async () => {
		const ran = await run('defrag', ['--yes', '--cluster', clusterId, '--unlock']);
		assert.equal(ran.code, 0, ran.stderr);
		const changing = new Set<string>([...Object.values(changingPaths), snapshotPath]);
		const seen = sent().filter(({ path }) => changing.has(path) && !allowed.has(path));
		assert.equal(seen.filter(({ path }) => path.endsWith('/Defragment')).length, 3);
		assert.equal(seen.filter(({ path }) => path.endsWith('/MoveLeader')).length, 1);
	});
});

/** The names of all commands without subcommands. */
function leavesOf(commands: readonly Command[], before = ''): string[] {
	return commands.flatMap(command => {
		const name = `${before}${command.name()}`;
		return command.commands.length === 0 ? [name] : leavesOf(command.commands, `${name} `);
	});
}
