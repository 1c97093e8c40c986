import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeDemoWorkspace } from '../../scripts/demo/workspace.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { planOf } from './plan.ts';
import { startWindow } from './workbench.ts';

/** Each interaction is one command, choice or key chord. */
describe('A window that is used by keyboard only @release', function () {
	this.timeout(120_000);
	let dir: string;
	let cluster: Cluster;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'shop');
		mkdirSync(workspace);
		cluster = await startCluster({ size: 1, names: ['cp-1'], metricsUrls: true });
		await cluster.addLearner({ name: 'cp-2' });
		writeDemoWorkspace(workspace, cluster);
		// Only the manifests describe the cluster.
		rmSync(join(workspace, '.vscode'), { recursive: true });
		window = await startWindow({
			workspace,
			settings: { 'quorum.metricsWindow': '0', 'git.enabled': false },
			env: { XDG_CONFIG_HOME: join(dir, 'config'), XDG_STATE_HOME: join(dir, 'state') },
		});
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	it('needs three interactions from the manifests to the line of the first finding', async () => {
		const { page } = window;
		await window.runCommand('Quorum: Diagnose etcd');
		await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: 'Diagnose etcd in' }).waitFor();
		await page.keyboard.press('Enter');
		await page.locator('.statusbar', { hasText: /127\.0\.0\.1: .*1 warning/ }).waitFor({ timeout: 60_000 });
		const connections = join(dir, 'config', 'quorum', 'connections.json');
		const [saved] = JSON.parse(readFileSync(connections, 'utf8')) as object[];
		writeFileSync(connections, JSON.stringify([{ ...saved, access: 'operations' }]));
		await window.runCommand('Quorum: Show Most Urgent Finding');
		await page.locator('.editor-instance .view-line', { hasText: '--initial-cluster' }).first().waitFor();
		// Name and extension are in separate elements.
		assert.equal(
			(await page.locator('.tab.active .monaco-icon-label').innerText()).replace(/\s/g, ''),
			'etcd-cp-2.yaml',
		);
		await window.screenshot('finding');
	});

	it('needs three interactions from there to an approved plan', async () => {
		const { page } = window;
		// VS Code drops the request for the menu if the markers change before the answer.
		await page
			.locator('.editor-instance [class*="light-bulb"], .editor-instance [class*="lightbulb"]')
			.first()
			.waitFor();
		await page.keyboard.press('Control+.');
		await page.locator('.action-widget .monaco-list-row', { hasText: 'Promote to Voter' }).waitFor();
		await page.keyboard.press('Enter');
		await planOf(window, 'cp-2').locator('a:focus', { hasText: 'Run Plan' }).waitFor({ timeout: 60_000 });
		await page.keyboard.press('Enter');
		await planOf(window, /completed/).waitFor();
		assert.doesNotMatch(await cluster.etcdctl(['member', 'list']), /, true$/m);
	});
});
