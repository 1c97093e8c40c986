import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MiB } from '../../src/base/bytes.ts';
import type { Connection } from '../../src/etcd/connection/connection.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { until } from '../support/operations.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import { assertAccessible, notification, openView, startWindow, webviewOf } from './workbench.ts';

/** A healthy cluster with four connections: locked, unlocked, production with a snapshot schedule, and of the workspace. */
describe('A window with locked and unlocked connections', function () {
	this.timeout(180_000);
	let dir: string;
	let state: string;
	let cluster: Cluster | undefined;
	let server: KubeApiServer | undefined;
	let kubelet: KubeletDouble | undefined;
	let window: BrowserWindow;
	const connectionsFile = () => join(dir, 'config', 'quorum', 'connections.json');

	before(async () => {
		dir = makeTempDir('e2e-operations');
		state = join(dir, 'state', 'quorum');
		cluster = await startCluster();
		const kubeconfig = await startKubernetes();
		await cluster.etcdctl(['put', 'kept', 'value']);
		const { endpoints } = cluster;
		const workspace = join(dir, 'operated');
		const config = join(dir, 'config', 'quorum');
		[join(workspace, '.vscode'), config].forEach(each => mkdirSync(each, { recursive: true }));
		const team = { 'quorum.connections': [{ name: 'team', endpoints, access: 'operations' }] };
		writeFileSync(join(workspace, '.vscode', 'settings.json'), JSON.stringify(team));
		const connections = [
			{ name: 'locked', endpoints },
			{ name: 'open', endpoints, access: 'operations' },
			{ name: 'nightly', endpoints, access: 'operations', isProduction: true },
		];
		writeFileSync(connectionsFile(), JSON.stringify(connections));
		window = await startWindow({
			workspace,
			settings: {
				'git.enabled': false,
				'window.title': '${rootName}',
				'remote.autoForwardPorts': false,
				'quorum.route': 'exec',
				'quorum.metricsWindow': '0',
				'quorum.parameters': { 'etcd/database-fragmented.minSizeBytes': MiB },
				'quorum.snapshotSchedule': { nightly: '12h', gone: '12h' },
			},
			env: { XDG_CONFIG_HOME: join(dir, 'config'), XDG_STATE_HOME: join(dir, 'state'), KUBECONFIG: kubeconfig },
		});
	});

	/** A control plane whose etcd pod allows exec and port-forward. */
	async function startKubernetes(): Promise<string> {
		server = await startKubeApiServer({ etcd: { names: ['cp-1'], tls: true } });
		kubelet = await startKubelet(server.pki);
		const { clientUrl, binaries } = server.etcd.member(0);
		const { server: files, ca } = server.etcd.pki ?? assert.fail();
		const etcdFlags = [
			...[`--advertise-client-urls=${clientUrl}`, `--listen-client-urls=${clientUrl}`],
			...[`--cert-file=${files.cert}`, `--key-file=${files.key}`, `--trusted-ca-file=${ca.cert}`],
		];
		await server.createAll(controlPlaneOf('cp-1', { kubeletPort: kubelet.port, etcdFlags }));
		const port = Number(new URL(clientUrl).port);
		kubelet.pods.set('etcd-cp-1', { ports: { [port]: port }, commands: { etcdctl: binaries.etcdctl } });
		return server.kubeconfig({ name: 'staging' });
	}

	async function fragment(etcd: Cluster): Promise<void> {
		await etcd.fill({ bytes: 12 * MiB, keys: 1, valueBytes: 256 * 1024 });
		await etcd.etcdctl(['compact', '--physical', await etcd.revision()]);
		// Each member counts its free pages at a commit after its own compaction.
		const isCounted = async () => {
			await etcd.etcdctl(['put', 'commit', 'now']);
			const status = await etcd.etcdctl(['endpoint', 'status', '--cluster'], { json: true });
			const all = JSON.parse(status) as { Status: { dbSize: number; dbSizeInUse: number } }[];
			return all.every(({ Status }) => Status.dbSize > 12 * MiB && Status.dbSizeInUse < 2 * MiB);
		};
		await until(isCounted, 'the free pages');
	}

	after(async () => {
		await window?.close();
		await kubelet?.close();
		await Promise.all([cluster?.close(), server?.close()]);
		removeTempDir(dir);
	});

	const namesIn = (folder: string) => (existsSync(join(state, folder)) ? readdirSync(join(state, folder)) : []);
	/** The connections of the saved snapshots. */
	const catalogued = () =>
		namesIn('catalogue')
			.filter(name => name.endsWith('.json'))
			.map(name => (JSON.parse(readFileSync(join(state, 'catalogue', name), 'utf8')) as { cluster: string }).cluster);

	async function choose(command: string, connection: string): Promise<void> {
		await window.runCommand(command);
		const rows = window.page.locator('.quick-input-list .monaco-list-row');
		await rows.filter({ hasText: connection }).first().click({ timeout: 30_000 });
	}

	it('saves scheduled snapshots without approval, and reports a missing connection once', async () => {
		await openView(window);
		await until(async () => catalogued().includes('nightly'), 'the scheduled snapshot');
		assert.equal(namesIn(join('snapshots', 'nightly', 'scheduled')).length, 1);
		await notification(window, 'Could not save the scheduled snapshot of gone');
		await window.runCommand('Notifications: Clear All Notifications');
		assert.deepEqual(catalogued(), ['nightly']);
	});

	const own = () => JSON.parse(readFileSync(connectionsFile(), 'utf8')) as Connection[];
	const change = (name: string, more: Partial<Connection>) =>
		writeFileSync(
			connectionsFile(),
			JSON.stringify(own().map(each => (each.name === name ? { ...each, ...more } : each))),
		);
	const started = (kind: string) => namesIn('plans').filter(name => name.endsWith(`${kind}.jsonl`)).length;

	/** The card of an improvement is closed if a busy machine adds a cause, such as a slow disk. */
	async function defragmentButton(index: number) {
		const button = webviewOf(window).locator('main a', { hasText: 'Defragment…' }).nth(index);
		await button.waitFor({ state: 'attached', timeout: 60_000 });
		await button.evaluate(link => link.closest('details')?.setAttribute('open', ''));
		return button;
	}

	async function planDefragmentation(connection: string): Promise<void> {
		await choose('Quorum: Run Maintenance', connection);
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'Defragment all members' }).click();
	}

	it('saves a snapshot of a locked connection after approval, because it only reads', async () => {
		await choose('Quorum: Save Snapshot', 'locked');
		await buttonOfPlan(window, 'Run Plan');
		assert.match(
			await planOf(window).innerText(),
			/The file contains all data of the cluster[^]*Save the database of m\d[^]*snapshot save[^]*on cluster locked\?/,
		);
		assert.deepEqual(catalogued(), ['nightly'], 'nothing is saved before approval');
		await pressInPlan(window, 'Run Plan');
		await planOf(window, /completed[^]*Saved .*iB/).waitFor();
		assert.ok(catalogued().includes('locked'));
	});

	it('keeps a list open when the page takes the focus', async () => {
		await window.runCommand('Quorum: Run Maintenance');
		const rows = window.page.locator('.quick-input-list .monaco-list-row');
		await rows.filter({ hasText: 'nightly' }).waitFor();
		await (await buttonOfPlan(window, 'Close')).focus();
		assert.equal(await window.page.evaluate('document.activeElement.tagName'), 'IFRAME');
		await rows.filter({ hasText: 'nightly' }).click();
		await rows.filter({ hasText: 'Defragment all members' }).waitFor();
		await window.page.locator('.quick-input-widget input:visible').press('Escape');
	});

	it('continues after unlocking, but does not take a double click for the approval', async () => {
		await planDefragmentation('locked');
		const unlock = await buttonOfPlan(window, 'Unlock for Operations');
		await window.screenshot('plan-unlock');
		await assertAccessible(window);
		await unlock.dblclick({ delay: 150 });
		await buttonOfPlan(window, 'Run Plan');
		assert.equal(own().find(({ name }) => name === 'locked')?.access, 'operations');
		assert.equal(await window.page.locator('.monaco-dialog-box').count(), 0);
		assert.equal(started('defragment'), 0);
	});

	it('refuses the plan if the connection was locked while it was shown', async () => {
		change('locked', { access: 'read-only' });
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'Connection "locked" has changed in the meantime').waitFor();
		assert.equal(started('defragment'), 0);
	});

	it('shows which step failed and why, and resumes there', async () => {
		await planDefragmentation('open');
		await buttonOfPlan(window, 'Run Plan');
		// With another leader, the order of the plan would no longer be safe.
		const isFollower = (await cluster?.member(2).get('/metrics'))?.body.includes('\netcd_server_is_leader 0');
		const follower = cluster?.member(isFollower ? 2 : 1);
		await follower?.kill();
		await pressInPlan(window, 'Run Plan');
		await buttonOfPlan(window, 'Resume…');
		assert.match(await planOf(window).innerText(), /Step 1 of 4 failed: Defragment m\d\s+.*precondition[^]*resume/);
		await buttonOfPlan(window, 'Create New Plan');
		await window.screenshot('plan-failed');
		await follower?.restart();
		await follower?.ready();
		await pressInPlan(window, 'Resume…');
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'Defragment 3 members: completed').waitFor({ timeout: 60_000 });
		assert.equal(started('defragment'), 1);
	});

	it('goes from the finding of a workspace connection to its end: copy, typed name, figure, new diagnosis', async () => {
		await fragment(cluster ?? assert.fail());
		await choose('Quorum: Diagnose etcd', 'team');
		// Until then, the page of another connection to these members has the same buttons.
		await window.page.locator('.tab.active', { hasText: 'team' }).waitFor({ timeout: 60_000 });
		const defragment = await defragmentButton(2);
		await defragment.dblclick();
		await buttonOfPlan(window, 'Copy Connection and Unlock');
		await window.screenshot('plan-copy');
		assert.ok(own().every(({ name }) => name !== 'team'));
		await pressInPlan(window, 'Copy Connection and Unlock');
		// The connection "nightly" marks the same members as production.
		await pressInPlan(window, 'Run Plan…');
		await window.page.locator('.quick-input-widget', { hasText: 'Type the cluster name' }).waitFor();
		const input = window.page.locator('.quick-input-widget input:visible');
		await input.fill('nightly');
		await input.press('Enter');
		await window.page.getByText('Type team to confirm').first().waitFor();
		await window.screenshot('plan-typed-name');
		assert.equal(started('defragment'), 1);
		await input.fill('team');
		await window.page.getByText('Type team to confirm').first().waitFor({ state: 'hidden' });
		await input.press('Enter');
		await planOf(window, /completed\s*Freed 1\d(\.\d)? MiB/).waitFor({ timeout: 60_000 });
		await defragment.waitFor({ state: 'detached', timeout: 60_000 });
		await window.screenshot('plan-completed');
		assert.equal(started('defragment'), 2);
		assert.equal(own().find(({ name }) => name === 'team')?.access, 'operations');
	});

	it('runs the plan of a context with etcdctl in its pod, or through a port-forward once it has a certificate', async () => {
		const etcd = server?.etcd ?? assert.fail();
		await fragment(etcd);
		await choose('Quorum: Diagnose etcd', 'staging');
		await window.page.locator('.tab.active', { hasText: 'staging' }).waitFor({ timeout: 60_000 });
		const defragment = await defragmentButton(0);
		await defragment.click();
		const defragmentations = () => kubelet?.ran.filter(argv => argv.includes('defrag')).length;
		await planOf(window, 'make changes with etcdctl in its etcd pods').waitFor({ timeout: 60_000 });
		await window.screenshot('plan-context');
		await pressInPlan(window, 'Unlock for This Plan');
		await buttonOfPlan(window, 'Run Plan');
		assert.equal(defragmentations(), 0);
		await pressInPlan(window, 'Run Plan');
		await planOf(window, /Defragment cp-1: completed\s*Freed 1\d(\.\d)? MiB/).waitFor({ timeout: 60_000 });
		await defragment.waitFor({ state: 'detached', timeout: 60_000 });
		assert.equal(defragmentations(), 1);

		// This pod has no volume, so a snapshot needs the certificate.
		await choose('Quorum: Save Snapshot', 'staging');
		await pressInPlan(window, 'Set etcd Client Certificates…');
		const { cert = '', key = '', ca = '' } = etcd.tls ?? {};
		for (const [index, path] of [cert, key, ca].entries()) {
			await window.page.locator('.quick-input-title', { hasText: `(${index + 1}/3)` }).waitFor();
			await window.page.locator('.quick-input-widget input:visible').fill(path);
			await window.page.locator('.quick-input-widget input:visible').press('Enter');
		}
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'Save a snapshot of cp-1: completed').waitFor({ timeout: 60_000 });
		assert.ok(catalogued().includes('staging'));
	});
});
