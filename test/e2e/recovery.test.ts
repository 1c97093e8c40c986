import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { quorum } from '../support/command-line.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import { startWindow, webviewOf } from './workbench.ts';

/** Runs the wizard by keyboard for three hosts, of which two have lost etcd and its data. */
describe('A window with a cluster that has lost quorum @release', function () {
	this.timeout(240_000);
	let dir: string;
	let cluster: StaticPodCluster | undefined;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e-recovery');
		cluster = await startStaticPodCluster();
		await cluster.etcdctl(['put', 'kept', 'value']);
		for (const host of ['cp-2', 'cp-3']) {
			await cluster.crash(host);
			await cluster.wipe(host);
		}
		const workspace = join(dir, 'recovery');
		mkdirSync(workspace);
		const hosts = cluster.members.map(({ host }) => ({
			name: host,
			host,
			username: 'root',
			ssh_config: cluster?.hosts.configFile,
			backedup_manifest: '/etc/kubernetes/etcd.yaml',
			lost: host !== 'cp-1',
		}));
		writeFileSync(join(workspace, 'hosts.json'), JSON.stringify(hosts, undefined, 2));
		writeFileSync(join(workspace, 'guests.json'), JSON.stringify(hosts.map(host => ({ ...host, username: 'guest' }))));
		const config = join(dir, 'config');
		mkdirSync(join(config, 'quorum'), { recursive: true });
		const connection = { name: 'prod-1', endpoints: [cluster.member('cp-1').clientUrl], access: 'operations' };
		writeFileSync(join(config, 'quorum', 'connections.json'), JSON.stringify([connection]));
		window = await startWindow({
			workspace,
			settings: { 'git.enabled': false, 'window.title': '${rootName}', 'remote.autoForwardPorts': false },
			env: { XDG_CONFIG_HOME: config, XDG_STATE_HOME: join(dir, 'state') },
		});
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	it('offers manual steps and another login if it cannot read the hosts, and declares none lost', async () => {
		const { page } = window;
		const input = page.locator('.quick-input-widget input[type=text]').first();
		const type = async (prompt: string, text: string) => {
			await page.locator('.quick-input-widget:visible', { hasText: prompt }).waitFor();
			await input.fill(text);
			await input.press('Enter');
		};
		const recoverAsGuest = async () => {
			await window.runCommand('Quorum: Recover from Quorum Loss…');
			await choose('Other hosts…');
			await type('path of a hosts file', 'guests.json');
			// sudo also asks a user for a password whom it would refuse.
			await page.locator('.quick-input-box input[type=password]').press('Escape');
			await page.locator('.quick-input-title', { hasText: 'Could not read the data of cp-1' }).waitFor();
		};
		await window.runCommand('Quorum: Diagnose etcd');
		await webviewOf(window).locator('header', { hasText: 'diagnosed at' }).waitFor();
		await recoverAsGuest();
		await webviewOf(window).getByText('cp-1: permission denied').waitFor();
		await window.screenshot('recovery-unread');
		assert.doesNotMatch(await page.locator('.quick-input-list').innerText(), /Lost|Continue/);
		await choose('For cp-1, without SSH');
		await webviewOf(window).getByText('Still responding, without a leader: cp-1.').waitFor();
		await window.screenshot('recovery-manual');
		await recoverAsGuest();
		await choose('Enter SSH User and Port…');
		await type('SSH user', 'ops');
		await type('SSH port', '70000');
		await type('Enter a port from 1 to 65535', '');
		await page.locator('.quick-input-list', { hasText: 'force-new-cluster' }).waitFor({ timeout: 60_000 });
		await input.press('Escape');
	});

	it('checks the hosts, and offers the best recovery method first', async () => {
		await window.runCommand('Quorum: Recover from Quorum Loss…');
		const rows = window.page.locator('.quick-input-list .monaco-list-row');
		await rows.filter({ hasText: 'hosts.json' }).first().waitFor();
		await window.page.keyboard.press('Enter');
		await rows.filter({ hasText: 'force-new-cluster' }).first().waitFor({ timeout: 60_000 });
		assert.match(await rows.first().innerText(), /force-new-cluster/);
		await window.screenshot('recovery-ways');
	});

	it('shows the plan and the possible data loss before it changes anything', async () => {
		await window.page.keyboard.press('Enter');
		await buttonOfPlan(window, 'Run Plan');
		const text = await planOf(window).innerText();
		assert.match(text, /Stop etcd on cp-1[^]*acknowledged writes may be missing[^]*on cluster prod-1\?/);
		assert.equal(await planOf(window).locator('a:focus').count(), 0, 'Enter does not confirm a loss of data');
		await window.screenshot('recovery-plan');
		assert.ok(cluster);
		assert.match(await cluster.hosts.run('cp-1', 'ls /etc/kubernetes/manifests'), /etcd\.yaml/);
	});

	it('stops nothing if the data has changed while the question was open, and offers a new plan', async () => {
		assert.ok(cluster);
		await cluster.hosts.run('cp-1', 'cd /var/lib/etcd/member/snap && mv db moved');
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'The plan is outdated. The database or the WAL of cp-1 is gone.').waitFor({ timeout: 60_000 });
		assert.doesNotMatch(await planOf(window).innerText(), /Resume…/);
		await cluster.hosts.run('cp-1', 'pgrep -x etcd && cd /var/lib/etcd/member/snap && mv moved db');
		await pressInPlan(window, 'Create New Plan');
		await choose('hosts.json');
		await choose('force-new-cluster');
		await buttonOfPlan(window, 'Run Plan');
	});

	it('completes the plan after approval', async () => {
		await pressInPlan(window, 'Run Plan');
		assert.ok(cluster);
		await planOf(window, /Step \d\d of/).waitFor({ timeout: 120_000 });
		await window.screenshot('recovery-running');
		await planOf(window, 'from cp-1 and rejoin the other members: completed').waitFor({ timeout: 180_000 });
		assert.match(await cluster.etcdctl(['member', 'list'], ['cp-1']), /cp-3.*false/);
		assert.match(await cluster.etcdctl(['get', 'kept']), /value/);
		await window.screenshot('recovered');
	});

	it('shows what the restore of a snapshot would lose', async () => {
		assert.ok(cluster);
		const save = ['snapshot', 'save', `--endpoints=${cluster.member('cp-1').clientUrl}`];
		const env = { XDG_STATE_HOME: join(dir, 'state') };
		const id = /Cluster ID: `(\w+)`/.exec((await quorum([...save, '--dry-run'], env)).stdout)?.[1] ?? '';
		assert.equal((await quorum([...save, '--yes', '--cluster', id], env)).code, 0);
		await cluster.etcdctl(['put', 'later', 'value']);
		await window.runCommand('Quorum: Restore Snapshot…');
		await choose('hosts.json');
		await choose('revision');
		await buttonOfPlan(window, 'Run Plan');
		assert.match(await planOf(window).innerText(), /Save a snapshot of the present state[^]*Lost: later/);
		await pressInPlan(window, 'Cancel');
		await planOf(window).waitFor({ state: 'detached' });
	});

	it('offers a restore only after the user has declared an unreadable host lost', async () => {
		assert.ok(cluster);
		const file = join(dir, 'recovery', 'hosts.json');
		writeFileSync(file, readFileSync(file, 'utf8').replaceAll('"lost": true', '"lost": false'));
		await Promise.all([cluster.crash('cp-1'), cluster.crash('cp-2'), cluster.host('cp-3').kill()]);
		await window.runCommand('Quorum: Recover from Quorum Loss…');
		await choose('hosts.json');
		const rows = window.page.locator('.quick-input-list .monaco-list-row');
		await choose('Declare Hosts Lost…');
		await rows.filter({ hasText: 'cp-3' }).getByRole('checkbox').click();
		assert.equal(await rows.count(), 1);
		await window.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
		await rows.filter({ hasText: 'restore-snapshot' }).waitFor({ timeout: 60_000 });
		await window.page.keyboard.press('Escape');
	});

	function choose(hasText: string): Promise<void> {
		return window.page.locator('.quick-input-list .monaco-list-row', { hasText }).first().click({ timeout: 60_000 });
	}
});
