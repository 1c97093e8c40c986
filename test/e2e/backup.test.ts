import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { backupBytes } from '../support/kubernetes-backup.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { planOf, pressInPlan } from './plan.ts';
import { foldRow, pointInExplorerMenu, pointInMenu, rowOf, startWindow, widenSideBar } from './workbench.ts';

describe('A window with a backup in which objects were deleted @release', () => {
	let dir: string;
	let window: BrowserWindow;
	let server: KubeApiServer;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e-backup');
		const workspace = join(dir, 'work');
		mkdirSync(workspace);
		writeFileSync(join(workspace, 'shop.db'), backupBytes);
		server = await startKubeApiServer();
		window = await startWindow(
			{
				workspace,
				settings: { 'git.enabled': false, 'workbench.startupEditor': 'none' },
				env: {
					XDG_CONFIG_HOME: join(dir, 'config'),
					XDG_STATE_HOME: join(dir, 'state'),
					KUBECONFIG: server.kubeconfig(),
				},
			},
			{ width: 1400, height: 900 },
		);
	});

	after(async () => {
		await window?.close();
		await server?.close();
		removeTempDir(dir);
	});

	const open = (name: RegExp) => foldRow(rowOf(window, name), 'open');
	const editor = (text: RegExp) => window.page.locator('.editor-instance .view-lines', { hasText: text }).last();

	it('shows it like a cluster, and says that it is a backup', async () => {
		await pointInExplorerMenu(window, 'shop.db', 'Open Backup as Cluster');
		await window.page.keyboard.press('Enter');
		await rowOf(window, /shop\.db.*backup of .*17.*:43:59, read-only/s).waitFor({ timeout: 40_000 });
		await widenSideBar(window, 600);
		await window.page.locator('.pane-header', { hasText: 'Findings' }).click();
		await open(/^Nodes3\/3/);
		await rowOf(window, /^cp3ready · control-plane/).waitFor();
	});

	it('has the deleted ConfigMap as YAML to apply', async () => {
		await open(/^Deleted objects/);
		const row = rowOf(window, /ConfigMap\/shop-system\/billing.*deleted .*:43:/s);
		await row.waitFor();
		await window.screenshot('backup');
		await row.click();
		await editor(/kind:\s*ConfigMap/).waitFor({ timeout: 30_000 });
		await window.screenshot('backup-deleted');
	});

	it('restores the deleted namespace to another cluster, after a confirmation of its own', async () => {
		await pointInMenu(window, rowOf(window, /^Namespace\/shop-system/), 'Restore to Cluster');
		await window.page.keyboard.press('Enter');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: server.url }).click();
		const dialog = (text: string) => window.page.locator('.monaco-dialog-box', { hasText: text });
		await dialog('Restore to another cluster?').getByRole('button', { name: 'Use This Cluster' }).click();
		const plan = planOf(window, 'Restore deleted objects on cluster');
		assert.match(await plan.innerText(), /Left out \(controllers create it again\).*1 Namespace, 1 ServiceAccount/s);
		await window.screenshot('backup-restore');
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'Restore deleted objects: completed').waitFor();
		const { body } = await server.request('GET', '/apis/apps/v1/namespaces/shop-system/deployments/billing');
		assert.equal(JSON.parse(body).spec.replicas, 2);
	});

	it('shows who changed an object', async () => {
		await pointInMenu(window, rowOf(window, /^cp3/), 'Show Who Changed This');
		await window.page.keyboard.press('Enter');
		await editor(/created,\s*written\s*by\s*kube-controller/).waitFor({ timeout: 30_000 });
		await window.screenshot('backup-history');
	});

	it('diagnoses it at the moment that the user chooses', async () => {
		await pointInMenu(window, rowOf(window, /^shop\.db/), 'Diagnose Kubernetes Cluster');
		await window.page.keyboard.press('Enter');
		await rowOf(window, /^shop\.db.*1 (error|warning)/s).waitFor({ timeout: 60_000 });
		await window.screenshot('backup-diagnosed');
		await pointInMenu(window, rowOf(window, /^shop\.db/), 'Choose Moment of Backup');
		await window.page.keyboard.press('Enter');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'ConfigMap/shop-system' }).click();
		// The report of the other moment is gone.
		await rowOf(window, /^shop\.db.*backup of .*:43:50, read-only$/s).waitFor();
		await window.screenshot('backup-moment');
	});
});
