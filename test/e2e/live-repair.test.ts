import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { raiseQuota } from '../support/operations.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import { assertAccessible, openView, rowOf, startWindow, webviewOf, withoutTimedChecks } from './workbench.ts';

const MiB = 1024 * 1024;

describe('A window in which NOSPACE is repaired without a diagnosis @release', function () {
	this.timeout(120_000);
	let dir: string;
	let cluster: Cluster;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'infra');
		mkdirSync(workspace);
		cluster = await startCluster({ size: 1, quotaBytes: 8 * MiB });
		mkdirSync(join(dir, 'config', 'quorum'), { recursive: true });
		const connections = [{ name: 'prod', endpoints: cluster.endpoints, access: 'operations' }];
		writeFileSync(join(dir, 'config', 'quorum', 'connections.json'), JSON.stringify(connections));
		const env = { XDG_CONFIG_HOME: join(dir, 'config'), XDG_STATE_HOME: join(dir, 'state') };
		window = await startWindow({ workspace, settings: withoutTimedChecks, env }, { width: 1400, height: 1000 });
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot('repair-failed');
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const page = () => webviewOf(window);
	const card = () => page().locator('article.card').first();
	const mainButton = (name: string) => page().locator('header.top a.main', { hasText: name });
	const notifications = () => window.page.locator('.notification-list-item', { hasText: 'prod:' });

	async function screenshot(name: string): Promise<void> {
		for (let count = 0; count < 2; count++) {
			const wasDark = (await window.page.locator('.monaco-workbench.vs-dark').count()) > 0;
			await window.screenshot(`repair-${name}-${wasDark ? 'dark' : 'light'}`);
			if (count === 0) {
				await window.runCommand('Preferences: Toggle between Light/Dark Themes');
				await page()
					.locator(wasDark ? 'body.vscode-light' : 'body.vscode-dark')
					.waitFor();
			}
		}
	}

	it('reports the outage, with a button to the cause and its steps', async () => {
		await openView(window);
		await rowOf(window, /^prod/).locator('.monaco-tl-twistie').click();
		await rowOf(window, /^prod.*1\/1 healthy/).waitFor();
		await assert.rejects(cluster.fill({ bytes: 64 * MiB }), /database space exceeded/);
		await notifications().filter({ hasText: 'Writes fail' }).waitFor();
		await window.screenshot('repair-notified');
		await notifications().getByRole('button', { name: 'Open Cluster Page' }).click();
		await card().filter({ hasText: '--quota-backend-bytes=2147483648' }).waitFor();
		assert.match(await card().locator('.since').innerText(), /^since \d\d:\d\d$/);
		await screenshot('1-outage');
	});

	it('opens the card of a finding that is in no file', async () => {
		await window.runCommand('View: Close All Editors');
		await rowOf(window, /^m0: Database is filling/).click();
		await page().locator('.card:focus', { hasText: 'Database is filling its space quota' }).waitFor();
	});

	it('raises the quota with the main button, and then ticks that step off', async () => {
		await mainButton('Restart Members with 2 GiB…').click();
		await pressInPlan(window, 'Run Plan');
		await buttonOfPlan(window, 'Mark as Done');
		await screenshot('2-raise');
		const [, bytes] = /--quota-backend-bytes=(\d+)/.exec(await card().innerText()) ?? [];
		await raiseQuota(cluster, Number(bytes));
		await card().locator('.step-done', { hasText: 'Restart etcd on m0' }).waitFor();
		await pressInPlan(window, 'Mark as Done');
		await pressInPlan(window, 'Close');
		await card().locator('[aria-current="step"]', { hasText: 'Disarm the alarm.' }).waitFor();
		assert.doesNotMatch(await card().innerText(), /Reads and writes fail during this step|quorum alarm disarm/);
		await assertAccessible(window);
		await screenshot('3-ticked');
	});

	it('disarms the alarm with the main button, and says that the cluster has recovered', async () => {
		await mainButton('Disarm Alarm…').click();
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'completed').waitFor();
		await pressInPlan(window, 'Close');
		await page()
			.getByText(/^Recovered at \d\d:\d\d after \d+ (s|min)$/)
			.waitFor();
		await page().locator('.resolved .step-done', { hasText: 'Disarm the alarm.' }).waitFor();
		await cluster.etcdctl(['put', 'works', 'again']);
		await assertAccessible(window);
		await page().locator('h1').scrollIntoViewIfNeeded();
		await screenshot('4-recovered');
	});

	it('has all of it in the timeline, after one notification and no diagnosis', async () => {
		const timeline = page().locator('.timeline');
		for (const text of [
			'Outage: Writes fail',
			'Alarm NOSPACE was raised',
			'Raise the space quota to 2 GiB: completed',
			'm0 restarted',
			'Disarm the NOSPACE alarm: completed',
			'Alarm NOSPACE was disarmed',
		]) {
			await timeline.locator('li', { hasText: text }).waitFor({ state: 'attached' });
		}
		await timeline.scrollIntoViewIfNeeded();
		await screenshot('5-timeline');
		// The first one was closed by its button.
		await window.runCommand('Notifications: Show Notifications');
		await window.page.locator('.notifications-center').waitFor();
		assert.equal(await notifications().count(), 0);
		assert.doesNotMatch(await page().locator('header.top').innerText(), /diagnosed at/);
	});
});
