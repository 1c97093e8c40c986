import assert from 'node:assert/strict';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { basename, delimiter, dirname, join } from 'node:path';
import { ensureKubernetes } from '../../scripts/setup/kubernetes.mjs';
import { MiB } from '../../src/base/bytes.ts';
import { buttonOfPlan, planOf, pressInPlan } from '../e2e/plan.ts';
import { assertAccessible, runAndPick, photographInBothThemes, startWindow } from '../e2e/workbench.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import { quorum } from '../support/command-line.ts';
import { until } from '../support/operations.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { labScript } from './lab-node.ts';
import { cluster, type NodeName } from './shared-cluster.ts';

describe('An administrator with only admin.conf, who reaches only the API servers', function () {
	this.timeout(400_000);
	let dir: string;
	let window: BrowserWindow | undefined;
	before(async () => {
		dir = makeTempDir('only-kubeconfig');
		await cluster.start();
	});
	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	async function operate(...args: string[]) {
		const options = ['--kubeconfig', cluster.kubeconfig, '--unlock', '--yes', '--cluster', await cluster.id()];
		const ran = await quorum([...args, ...options], { XDG_STATE_HOME: dir }, cluster.laptop);
		assert.equal(ran.code, 0, `${args[0]}\n${ran.stdout}\n${ran.stderr}`);
		return ran;
	}

	async function shell(command: string): Promise<string> {
		const { file } = await ensureKubernetes('kubectl', '1.36');
		return cluster.onLaptop(command, { HOME: dir, PATH: [dirname(file), process.env.PATH].join(delimiter) });
	}

	const statuses = async () =>
		JSON.parse(await cluster.etcdctl('endpoint', 'status', '--write-out=json')).map(({ Status }) => Status);
	const leader = async () => (await statuses()).findIndex(({ header, leader: id }) => header.member_id === id) + 1;

	/** Returns a check that each member has given back the space of these revisions. */
	async function writeHistory(): Promise<() => Promise<void>> {
		for (let count = 0; count < 40; count++) await cluster.etcdctl('put', 'history', 'x'.repeat(100_000));
		await cluster.etcdctl('del', 'history');
		const before = await statuses();
		return async () =>
			(await statuses()).forEach(({ dbSize }, index) =>
				assert.ok(dbSize < before[index].dbSize - 2 * MiB, `${dbSize}`),
			);
	}

	async function fragment(): Promise<() => Promise<void>> {
		const assertShrunk = await writeHistory();
		await cluster.etcdctl('compact', '--physical', String((await statuses())[0].header.revision));
		// Each member counts its free pages at a commit after its own compaction.
		const isCounted = async () => (await statuses()).every(({ dbSize, dbSizeInUse }) => dbSizeInUse < dbSize - 3 * MiB);
		await until(isCounted, 'the free pages');
		return assertShrunk;
	}

	/** Finds the snapshot where the text says, and removes it. */
	async function takeSnapshot(text: string): Promise<void> {
		const [, path, node] = /The snapshot is (\S+) on node (cp\d)\./.exec(text) ?? assert.fail(text);
		assert.equal((await cluster.on(node as NodeName, `stat -c %a ${path}`)).trim(), '600');
		const file = join(cluster.dataDir(node as NodeName), basename(path));
		assert.equal((await quorum(['inspect', file, 'check'])).code, 0);
		assert.ok(!existsSync(`${file}.part`));
		rmSync(file);
	}

	it('compacts, defragments, moves the leader and saves a snapshot', async () => {
		const assertShrunk = await writeHistory();
		await operate('compact');
		await operate('defrag');
		await assertShrunk();
		const successor = ((await leader()) % 3) + 1;
		await operate('move-leader', `cp${successor}`);
		assert.equal(await leader(), successor);
		const { stdout, stderr } = await operate('snapshot', 'save', '--by-hand-done');
		assert.match(stderr, /The structure is valid/);
		await takeSnapshot(stdout);
	});

	it('resolves NOSPACE with the plan, and with the commands that it prints', async () => {
		const write = `kubectl --kubeconfig=${cluster.kubeconfig} annotate --overwrite namespace default written=$$`;
		const byPlan = async () => (await operate('alarm', 'resolve', '--by-hand-done')).stdout;
		const byHand = async () => {
			const { stdout } = await operate('alarm', 'resolve', '--dry-run');
			const summary = /kubectl .*stats\/summary/.exec(stdout)?.[0] ?? assert.fail(stdout);
			assert.ok(JSON.parse(await shell(summary)).node.fs.availableBytes > 0);
			for (const [command] of stdout.matchAll(/^kubectl .*/gm)) await shell(command);
			return stdout;
		};
		for (const resolve of [byPlan, byHand]) {
			const assertShrunk = await fragment();
			await cluster.raiseNospace();
			await assert.rejects(shell(write), /space exceeded/);
			await takeSnapshot(await resolve());
			await assertShrunk();
			await shell(write);
		}
	});

	it('defragments in a window', async () => {
		const assertShrunk = await fragment();
		const workspace = join(dir, 'work');
		mkdirSync(workspace);
		const launcher = [
			process.execPath,
			join(import.meta.dirname, 'lab', 'code-on-laptop.ts'),
			join(dir, 'code.sock'),
			labScript,
			'laptop',
		];
		const settings = { 'git.enabled': false, 'window.title': '${rootName}' };
		const opened = await startWindow(
			{ workspace, launcher, settings, env: { KUBECONFIG: cluster.kubeconfig } },
			{ width: 1400, height: 900 },
		);
		window = opened;
		const photograph = (step: string) => photographInBothThemes(opened, `only-kubeconfig-${step}`);
		try {
			await runAndPick(opened, 'Quorum: Run Maintenance', 'kubernetes-admin@lab', 'Defragment all members');
			for (const [step, button] of [
				['consent', 'Allow for This Plan'],
				['unlock', 'Unlock for This Plan'],
				['approval', 'Run Plan'],
			]) {
				await buttonOfPlan(opened, button);
				await photograph(step);
				if (step === 'approval') {
					await planOf(opened, /make changes in the etcd pods.*kubectl .*exec etcd-cp/s).waitFor();
					await assertAccessible(opened);
				}
				await pressInPlan(opened, button);
			}
			await planOf(opened, /Defragment 3 members: completed\s*Freed/).waitFor({ timeout: 120_000 });
			await photograph('completed');
		} catch (error) {
			await opened.screenshot('only-kubeconfig-failed');
			throw error;
		}
		await assertShrunk();
	});
});
