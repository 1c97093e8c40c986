import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { shopBundle, writeShopBundle } from '../support/shop-bundle.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { zipOf } from '../support/zip-of.ts';
import {
	foldRow,
	pointInExplorerMenu,
	pointInMenu,
	rowOf,
	runAndPick,
	startWindow,
	webviewOf,
	widenSideBar,
} from './workbench.ts';

describe('A window with a support bundle @release', () => {
	let dir: string;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e-bundle');
		const workspace = join(dir, 'work');
		mkdirSync(join(dir, 'tmp'));
		writeShopBundle(join(workspace, 'unpacked'));
		writeFileSync(join(workspace, 'shop.zip'), zipOf(shopBundle));
		const settings = { 'git.enabled': false, 'workbench.startupEditor': 'none' };
		window = await startWindow(
			{ workspace, settings, env: { TMPDIR: join(dir, 'tmp') } },
			{ width: 1400, height: 900 },
		);
	});

	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	const editor = (text: RegExp) => window.page.locator('.editor-instance .view-lines', { hasText: text }).last();
	const listCopies = () => readdirSync(join(dir, 'tmp')).filter(name => name.startsWith('quorum-unpacked'));
	const choose = async (row: RegExp, action: string) => {
		await pointInMenu(window, rowOf(window, row), action);
		await window.page.keyboard.press('Enter');
	};

	const openFolder = async (path: string) => {
		const { page } = window;
		const input = page.locator('.quick-input-widget input[type=text]').first();
		const item = (text: string) => page.locator('.quick-input-list .monaco-list-row', { hasText: text }).first();
		await runAndPick(window, 'Quorum: Open…', 'Support Bundle', 'An unpacked bundle');
		await item('..').waitFor();
		await input.fill(`${path}/`);
		await item('cluster-scoped-resources').waitFor();
		await page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
	};

	it('diagnoses an archive, and shows it like a cluster', async () => {
		await pointInExplorerMenu(window, 'shop.zip', 'Open Support Bundle');
		await window.page.keyboard.press('Enter');
		await rowOf(window, /^shop\.zip.*(error|warning).*collected /s).waitFor({ timeout: 40_000 });
		await widenSideBar(window, 480);
		await webviewOf(window).getByText('Not ready when collected: 1 of 3 nodes').waitFor();
		await window.page.locator('.statusbar-item', { hasText: 'shop.zip: 2/3 nodes ready' }).waitFor();
		await foldRow(rowOf(window, /^Nodes2\/3/), 'open');
		await foldRow(rowOf(window, /^Workloads1 /), 'open');
		await window.screenshot('bundle');
		await window.page.locator('.pane-header', { hasText: 'Findings' }).click();
		await foldRow(rowOf(window, /^Warning events/), 'open');
		await rowOf(window, /^web.*BackOff · .* 2m$/).waitFor();
	});

	it('offers nothing that connects or changes', async () => {
		const links = await webviewOf(window)
			.locator('a[href^="command:"]')
			.evaluateAll(all => all.map(each => /quorum\.(\w+)/.exec(each.getAttribute('href') ?? '')?.[1] ?? ''));
		const harmless = /^(?:show\w+|copyFinding|investigate|exportReport|exportIncident|compareWith|chooseClusterFiles)$/;
		assert.ok(links.includes('showFinding'));
		assert.deepEqual(
			links.filter(name => !harmless.test(name)),
			[],
		);
	});

	it('opens a finding in its file inside the archive', async () => {
		await webviewOf(window)
			.getByRole('link', { name: /w-2\.yaml/ })
			.first()
			.click();
		await window.page.locator('.tab.active', { hasText: 'w-2.yaml' }).waitFor();
		await editor(/name:\s*w-2/).waitFor();
		await window.screenshot('bundle-file');
	});

	it('opens objects, and the logs of pods and nodes', async () => {
		await rowOf(window, /^webCrashLoopBackOff · shop/).click();
		await editor(/From.*deployments\.yaml.*kind:\s*Deployment/s).waitFor();
		await choose(/^webCrashLoopBackOff · shop/, 'Show Logs');
		await editor(/password=\(removed\).*relation\s*"orders"/s).waitFor();
		await window.screenshot('bundle-log');
		await choose(/^w-2NotReady/, 'Show Logs');
		await editor(/Skipping\s*pod\s*synchronization/).waitFor();
		await foldRow(rowOf(window, /^Nodes2\/3/), 'closed');
		await foldRow(rowOf(window, /^Logs4/), 'open');
		await foldRow(rowOf(window, /^shop3/), 'open');
		await rowOf(window, /^web-\S+proxy$/).click();
		await editor(/proxy\s*listens/).waitFor();
		await window.screenshot('bundle-logs');
	});

	it('removes the unpacked files when it is closed', async () => {
		assert.equal(listCopies().length, 1);
		await choose(/^shop\.zip/, 'Close Support Bundle');
		await rowOf(window, /^shop\.zip/).waitFor({ state: 'detached' });
		assert.deepEqual(listCopies(), []);
	});

	it('opens a folder from the palette, and lists its objects by namespace', async () => {
		await openFolder(join(dir, 'work', 'unpacked'));
		await rowOf(window, /^unpacked.*collected /s).waitFor();
		await foldRow(rowOf(window, /^Namespaces/), 'open');
		await foldRow(rowOf(window, /^shop$/), 'open');
		await foldRow(rowOf(window, /^Policies/), 'open');
		await rowOf(window, /^gold/).click();
		await editor(/tier:\s*1/).waitFor();
		await window.screenshot('bundle-namespaces');
	});

	it('checks an upgrade, and names what the bundle lacks', async () => {
		await window.runCommand('View: Close All Editors');
		await window.runCommand('Quorum: Check Upgrade');
		for (const hasText of ['unpacked', '1.37']) {
			await window.page.locator('.quick-input-list .monaco-list-row', { hasText }).click({ timeout: 60_000 });
		}
		await webviewOf(window).locator('h1', { hasText: 'Do not upgrade to 1.37 yet' }).waitFor();
		await webviewOf(window).locator('li', { hasText: 'Clients of removed APIs' }).waitFor({ state: 'attached' });
		await window.screenshot('bundle-upgrade');
	});
});
