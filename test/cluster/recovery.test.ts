import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { ActionStep } from '../../src/model/action.ts';
import { allJournals } from '../../src/operations/run/plans.ts';
import { installQuorum } from './lab-node.ts';
import { cluster } from './shared-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';
import { configMaps, createConfigMap, cutPower, putKey, runPlan, saveSnapshot, WritingClient } from './outages.ts';
import { recordScenario, type Scenario } from './scenarios.ts';

interface Loss {
	readonly scenario: Scenario;
	readonly name: string;
	/** Causes it while a client writes. */
	make(): Promise<unknown>;
	/** A second fault after the recording, for which only the recovery is tested. */
	worsen?(): Promise<unknown>;
	/** The hosts that the user has to declare lost. */
	readonly lost?: readonly string[];
	/** The plans that recover from it. */
	readonly plan: RegExp;
}

/** Like an administrator who stops a static pod. */
const remove = 'mv /etc/kubernetes/manifests/etcd.yaml /root/; while pgrep -x etcd; do sleep 0.5; done';

/** A replacement or recovery of cp1 has changed the flags of `kubeadm init`, with which an empty member starts its own cluster. */
const restoreInitFlags = `cd /etc/kubernetes/manifests; own=--initial-cluster=cp1=https://10.77.0.11:2380
sed -e '/--initial-cluster-state=/d' -e "s|- .*--initial-cluster=.*|- $own|" etcd.yaml >/root/new && cp /root/new etcd.yaml
until pgrep -ax etcd | grep -v initial-cluster-state | grep -qE -- "$own( |$)"; do sleep 1; done`;

/** Otherwise, the last member could lead the empty one, which then gets the data again. */
async function startEmptyCluster(): Promise<void> {
	await cluster.on('cp3', 'pkill -STOP -x etcd');
	await cluster.on(
		'cp1',
		'rm -rf /var/lib/etcd/member; pkill -9 -x etcd; until [ -e /var/lib/etcd/member/snap/db ]; do sleep 1; done; sleep 5',
	);
	await cluster.on('cp3', 'pkill -CONT -x etcd');
}

const losses: readonly Loss[] = [
	{
		scenario: 'majority-stopped',
		name: 'two of three members stopped, with their data',
		make: () => Promise.all([cluster.on('cp2', remove), cluster.on('cp3', remove)]),
		plan: /Start the members that are down/,
	},
	{
		scenario: 'majority-wiped',
		name: 'two of three members without data',
		make: () =>
			Promise.all((['cp1', 'cp2'] as const).map(node => cluster.on(node, `${remove}; rm -rf /var/lib/etcd/member`))),
		lost: ['cp1', 'cp2'],
		plan: /Start a new cluster from cp3/,
	},
	{
		scenario: 'node-off',
		name: 'the first node without data while the second is off',
		async make() {
			await cluster.on('cp1', restoreInitFlags);
			await cluster.healthy();
			await cluster.halt('cp2');
		},
		worsen: startEmptyCluster,
		// The network of a halted node still refuses connections.
		lost: ['cp2'],
		plan: /Start a new cluster from cp3/,
	},
];

describe('The recovery of a real kubeadm cluster while a client writes', function () {
	// Each of the many waits for a kubelet without an API server can take more than a minute.
	this.timeout(720_000);
	before(() => cluster.start());

	for (const { scenario, name, make, worsen, lost = [], plan } of losses) {
		it(`keeps or lists every acknowledged write: ${name} (${scenario})`, async () => {
			const id = await cluster.id();
			await using client = new WritingClient(putKey);
			await client.hasWritten(20);
			await make();
			// The last member knows that it has no leader after an election timeout.
			await setTimeout(3000);
			await recordScenario(scenario, record =>
				cluster.quorum({}, 'diagnose', ...cluster.endpoints, ...cluster.certificates, '--window', '0', ...record),
			);
			await worsen?.().then(() => setTimeout(3000));
			const onDisk = await cluster.on('cp3', `grep -haoE '${client.prefix}[0-9]+' /var/lib/etcd/member/wal/*.wal`);
			const options = [
				'--yes',
				'--cluster',
				id,
				'--unlock',
				'--by-hand-done',
				...lost.flatMap(node => ['--lost', node]),
			];
			const { code, stdout, stderr } = await cluster.quorum(
				{ XDG_STATE_HOME: makeTempDir('r') },
				...['recover', 'run', '--hosts', cluster.hosts, ...cluster.certificates, ...options],
			);
			const acknowledged = await client.stop();
			assert.equal(code, 0, `${stdout}\n${stderr}`);
			assert.match(stdout, plan);
			const plans = [...stdout.matchAll(/details: (\S+)/g)]
				.map(([, file = '']) => readFileSync(file, 'utf8'))
				.join('\n');
			const kept = (await cluster.etcdctl('get', '--prefix', client.prefix, '--keys-only')).split('\n');
			const isListed = (key: string) =>
				new RegExp(`${key}\\b`).test(plans) ||
				(!onDisk.split('\n').includes(key) && /Writes that exist only on/.test(plans));
			assert.deepEqual(
				acknowledged.filter(key => !kept.includes(key) && !isListed(key)),
				[],
				stdout,
			);
		});
	}

	it('keeps every acknowledged write: two nodes rebooted with damaged data, and a copy of a manifest (power-loss)', async () => {
		await cluster.on('cp3', 'cp /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/manifests/etcd.yaml.bak');
		await using client = new WritingClient(putKey);
		await client.hasWritten(20);
		const id = await cluster.id();
		await cutPower();
		const { stdout } = await runPlan(id, 'recover', 'run');
		assert.match(stdout, /Start a new cluster from cp3/);
		const acknowledged = await client.stop();
		const kept = (await cluster.etcdctl('get', '--prefix', client.prefix, '--keys-only')).split('\n');
		assert.deepEqual(
			acknowledged.filter(key => !kept.includes(key)),
			[],
		);
		assert.doesNotMatch(await cluster.on('cp3', 'ls /etc/kubernetes/manifests'), /bak/);
	});

	it('stops once for two lost nodes while etcd hangs, and then says to reset and join them (given-up)', async () => {
		const lost = ['cp1', 'cp2'] as const;
		const id = await cluster.id();
		await installQuorum('cp3');
		await Promise.all(lost.map(node => cluster.halt(node)));
		await cluster.on('cp3', 'pkill -STOP -x etcd');
		const env = { XDG_STATE_HOME: makeTempDir('r') };
		const options = ['--lost', 'cp1', '--lost', 'cp2', '--yes', '--cluster', id, '--unlock'];
		const first = await cluster.quorum(
			env,
			'recover',
			'run',
			'--hosts',
			cluster.hosts,
			...cluster.certificates,
			...options,
		);
		const [, printed = ''] = /To continue, run: quorum (.*)/.exec(first.stderr) ?? assert.fail(first.stderr);
		const { code, stdout, stderr } = await cluster.quorum(env, ...printed.split(' '));
		assert.equal(code, 0, stderr);
		assert.match(stdout, /After the plan[^]*kubeadm reset[^]*--print-join-command/);

		const diagnosis = await cluster.on('cp3', 'quorum diagnose --format json || true');
		const causes: { because: string; action: string; steps: ActionStep[] }[] = JSON.parse(diagnosis).causes;
		const cause = causes.find(({ because }) => /^cp1 and cp2 .* no longer members/.test(because));
		assert.ok(cause, JSON.stringify(causes));
		assert.doesNotMatch(causes.map(({ action }) => action).join('\n'), /systemctl (re)?start|Start .*cp[12]/);

		const commandWith = (word: string, node?: string) =>
			cause.steps
				.filter(({ host }) => node === undefined || host === node)
				.flatMap(({ commands = [] }) => commands)
				.find(command => command.includes(word)) ?? assert.fail(cause.action);
		for (const node of lost) {
			await cluster.boot(node);
			await cluster.on(node, `${commandWith('stop kubelet', node)}; ${commandWith('pkill', node)} || true`);
			await cluster.on(node, `echo y | ${commandWith('kubeadm reset', node)}; ls /var/lib/etcd-member-*/snap/db`);
		}
		await cluster.on('cp3', commandWith('delete node'));
		const join = (await cluster.on('cp3', commandWith('--print-join-command'))).trim();
		for (const [index, node] of lost.entries()) {
			const ofLab = `--apiserver-advertise-address 10.77.0.1${index + 1} --node-name ${node} --ignore-preflight-errors=all`;
			await cluster.on(node, `${join} ${ofLab}`);
		}
		await cluster.healthy();
		assert.equal((await cluster.etcdctl('member', 'list')).match(/started/g)?.length, 3);
	});

	it('restores a snapshot on a cluster with a leader, and every API server serves it (deliberate-restore)', async () => {
		await createConfigMap('deleted-later');
		const snapshot = await saveSnapshot();
		await createConfigMap('created-later');
		await cluster.on('cp1', 'kubectl --kubeconfig /etc/kubernetes/admin.conf delete configmap deleted-later');
		const env = { XDG_STATE_HOME: makeTempDir('r') };
		const options = [
			'--hosts',
			cluster.hosts,
			...cluster.certificates,
			'--yes',
			'--cluster',
			await cluster.id(),
			'--unlock',
		];
		const first = await cluster.quorum(env, 'snapshot', 'restore', snapshot, ...options);
		const { stdout } = first;
		assert.doesNotMatch(stdout + first.stderr, /\/registry\/\w*leases\//);
		// A kubelet can update its Node or a pod at any time. The plan then ends before it replaces anything.
		const [, printed] = /To continue with a new plan, run: quorum (.*)/.exec(first.stderr) ?? [];
		const last = printed === undefined ? first : await cluster.quorum(env, ...printed.split(' '));
		assert.equal(last.code, 0, last.stderr);
		assert.equal((await allJournals(join(env.XDG_STATE_HOME, 'quorum'))).length, last === first ? 1 : 2);
		assert.doesNotMatch(stdout, /No readable database|Stop etcd first/);
		assert.match(stdout, /Lost: \/registry\/configmaps\/default\/created-later/);
		assert.match(stdout, /quorum undelete /);
		for (const node of ['cp1', 'cp2', 'cp3'] as const) {
			const names = await configMaps(node);
			assert.deepEqual([names.includes('deleted-later'), names.includes('created-later')], [true, false], node);
		}
		await createConfigMap('created-after-the-restore');
	});
});
