import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { startWindow, webviewOf, withoutTimedChecks } from './workbench.ts';

describe('A window on a cluster with a stopped member @release', () => {
	let dir: string;
	let cluster: Cluster;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'infra');
		mkdirSync(workspace);
		cluster = await startCluster({ size: 3 });
		await cluster.member(2).stop();
		mkdirSync(join(dir, 'config', 'quorum'), { recursive: true });
		const connections = [{ name: 'prod', endpoints: cluster.endpoints }];
		writeFileSync(join(dir, 'config', 'quorum', 'connections.json'), JSON.stringify(connections));
		window = await startWindow({
			workspace,
			settings: { 'quorum.metricsWindow': '15s', ...withoutTimedChecks },
			env: { XDG_CONFIG_HOME: join(dir, 'config') },
		});
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	it('shows the cause and its action while sampling goes on, and then the complete report', async function () {
		this.timeout(120_000);
		await window.runCommand('Quorum: Diagnose etcd');
		const page = webviewOf(window);
		await page
			.locator('header', { hasText: 'Sampling continues' })
			.locator('h1', { hasText: 'm2 is not running' })
			.waitFor({ timeout: 60_000 });
		await page.locator('.card', { hasText: 'Start m2 again with the existing data.' }).waitFor();
		await window.screenshot('early-cause');
		assert.equal(await page.getByRole('link', { name: 'Connect', exact: true }).count(), 0);
		await page.locator('header', { hasText: 'diagnosed at' }).getByText('Export Report…').waitFor();
		assert.equal(await page.getByText('Sampling continues').count(), 0);
	});
});
