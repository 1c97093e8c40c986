import assert from 'node:assert/strict';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { endChild, start } from '../../scripts/setup/exec.mjs';
import { cacheDir, root } from '../../scripts/setup/paths.mjs';
import { openWindow, type BrowserWindow } from '../support/browser-window.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import { rowOf, waitForLens, webviewOf, withoutTimedChecks } from './workbench.ts';

const MiB = 1024 * 1024;
const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

describe('The demo of `npm start` @release', function () {
	this.timeout(180_000);
	let dir: string;
	let demo: ChildProcess;
	let printed = '';
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e-demo');
		const home = join(dir, 'home');
		mkdirSync(home);
		const env = {
			PATH: process.env['PATH'],
			SHELL: '/bin/bash',
			HOME: home,
			XDG_CONFIG_HOME: home,
			XDG_STATE_HOME: home,
			QUORUM_CACHE: cacheDir(),
			QUORUM_ETCD_BINARIES: process.env['QUORUM_ETCD_BINARIES'],
		};
		demo = start(process.execPath, [join(root, 'scripts', 'demo.ts')], { env, stdio: ['ignore', 'pipe', 'pipe'] });
		const url = await new Promise<string>((resolve, reject) => {
			demo.once('close', () => reject(new Error(`The demo ended:\n${printed}`)));
			demo.stderr?.on('data', data => (printed += data));
			demo.stdout?.on('data', data => {
				printed += data;
				const address = /Open in a browser:\s+(\S+)\s/.exec(printed)?.[1];
				if (address) resolve(address);
			});
		});
		window = await openWindow(url, { width: 1366, height: 800 });
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot(`demo-failed-${this.currentTest.title.slice(0, 12)}`);
	});

	after(async () => {
		await window?.close();
		if (demo?.exitCode === null) {
			endChild(demo);
			await once(demo, 'close');
		}
		removeTempDir(dir);
	});

	const mainButton = () => webviewOf(window).locator('header a.main');

	async function fetchDatabaseSize(member: string): Promise<number> {
		const url = new RegExp(`${member} (http://[\\d.:]+)`).exec(printed)?.[1];
		const status = await fetch(`${url}/v3/maintenance/status`, { method: 'POST', body: '{}' });
		return Number(Object(await status.json()).dbSize);
	}

	async function screenshotInBothThemes(name: string): Promise<void> {
		await window.screenshot(name);
		for (const suffix of ['-other-theme', undefined]) {
			const body = webviewOf(window).locator('body');
			const before = await body.getAttribute('data-vscode-theme-kind');
			await window.runCommand('Preferences: Toggle between Light/Dark Themes');
			await webviewOf(window).locator(`body:not([data-vscode-theme-kind="${before}"])`).waitFor();
			if (suffix) await window.screenshot(`${name}${suffix}`);
		}
	}

	async function runInTerminal(command: string, expected: string | RegExp): Promise<void> {
		await window.page.locator('.terminal .xterm-screen').click();
		await window.page.keyboard.type(`${command}\n`);
		await window.page.locator('.terminal .xterm-rows', { hasText: expected }).waitFor();
	}

	it('opens on the page of the diagnosed cluster, beside Clusters', async () => {
		await mainButton().filter({ hasText: 'Free Space…' }).waitFor({ timeout: 90_000 });
		await window.page.locator('.pane-header', { hasText: 'Clusters' }).waitFor();
		await rowOf(window, /^cp-2/).waitFor();
		await screenshotInBothThemes('demo-diagnosed');
	});

	it('leads from the cause to its line', async () => {
		const { page } = window;
		await webviewOf(window)
			.getByRole('link', { name: /etcd-cp-2\.yaml:\d+/ })
			.first()
			.click();
		await page.locator('.monaco-editor .squiggly-warning').first().waitFor();
		await waitForLens(window, 'Diagnose this cluster');
		await page.locator('.view-line').getByText('--quota-backend-bytes').hover();
		await page.locator('.monaco-hover', { hasText: /cp-2 .* of its space quota/ }).waitFor();
		await window.screenshot('demo-marker');
		await page.getByRole('tab', { name: /etcd-cp-2\.yaml/ }).click({ button: 'middle' });
	});

	it('is repaired by its main button, which promotes the learner first', async () => {
		const page = webviewOf(window);
		// On a busy machine, the members are really slow.
		const settings = join(/Files that describe it: (.+)/.exec(printed)?.[1] ?? dir, '.vscode');
		mkdirSync(settings);
		writeFileSync(join(settings, 'settings.json'), JSON.stringify(withoutTimedChecks));
		assert.ok((await fetchDatabaseSize('cp-2')) > 256 * MiB);
		await mainButton().click();
		await pressInPlan(window, 'Promote cp-3 First…');
		await buttonOfPlan(window, 'Run Plan');
		await screenshotInBothThemes('demo-promote');
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'completed').waitFor({ timeout: 90_000 });
		await mainButton().filter({ hasText: 'Free Space…' }).click();
		await planOf(window, 'the other members continue').waitFor();
		const run = await buttonOfPlan(window, 'Run Plan');
		await screenshotInBothThemes('demo-plan');
		await run.click();
		await planOf(window, /Freed [\d.]+ MiB/).waitFor({ timeout: 90_000 });
		await page.locator('h1').filter({ hasNotText: 'quota' }).waitFor();
		await rowOf(window, 'Database is filling its space quota').waitFor({ state: 'detached' });
		await screenshotInBothThemes('demo-repaired');
		assert.ok((await fetchDatabaseSize('cp-2')) < 128 * MiB);
	});

	it('stores nothing in the home of the user', () => {
		assert.deepEqual(readdirSync(join(dir, 'home')), []);
	});

	it('has `quorum` in its terminal, with the same connection', async () => {
		await window.runCommand('Terminal: Create New Terminal');
		await window.page.locator('.terminal .xterm-rows', { hasText: 'demo-cluster' }).waitFor();
		// The last folder of the PATH has no `node`.
		await runInTerminal('echo "version $(PATH=${PATH##*:} quorum --version)"', `version ${version}`);
		const check = '--check etcd/learner-not-promoted --fail-on warning';
		await runInTerminal(`quorum diagnose --connection demo --window 0 ${check}; echo "code $?"`, 'code 0');
		await window.screenshot('terminal');
		await window.runCommand('Terminal: Kill All Terminals');
	});

	it('ends all green ', async () => {
		const page = webviewOf(window);
		await page.locator('header.healthy').waitFor({ timeout: 60_000 });
		await window.page.locator('.statusbar-item .codicon-pass').waitFor();
		await screenshotInBothThemes('demo-green');
		assert.equal(await rowOf(window, 'diagnosing…').count(), 0);
		assert.equal(await page.locator('.resolved .step-done').count(), 1);
	});

	it('finds a task in the palette by its word, and has a keybinding that no other command has', async () => {
		const { page } = window;
		const rows = page.locator('.quick-input-list .monaco-list-row');
		await page.keyboard.press('F1');
		const input = page.locator('.quick-input-widget input[type=text]').first();
		await input.fill('>Quorum: Re');
		await rows.filter({ hasText: 'Restore Snapshot…' }).waitFor();
		assert.equal(await rows.filter({ hasText: 'Resume' }).count(), 0);
		await input.fill('>member');
		await window.screenshot('demo-palette');
		await rows.filter({ hasText: 'Quorum: Remove Member…' }).click();
		await page.getByPlaceholder('Select a member of demo').waitFor();
		await window.screenshot('demo-member');
		await page.keyboard.press('Escape');
		await window.runCommand('Preferences: Open Keyboard Shortcuts');
		await page.locator('.keybindings-header input').fill('"ctrl+k q"');
		const bindings = page.locator('.keybindings-table-container .monaco-list-row');
		await bindings.nth(1).waitFor({ state: 'detached' });
		assert.match(await bindings.innerText(), /Quorum: Diagnose etcd/);
	});

	it('has a details page with the three journeys, and nothing that VS Code has removed', async () => {
		await window.runCommand('View: Close All Editors');
		await window.page.locator('iframe.webview').waitFor({ state: 'hidden' });
		await window.page.locator('.activitybar [aria-label^="Extensions"]').first().click();
		await window.page.locator('.extension-list-item', { hasText: 'Quorum: etcd' }).click();
		const page = webviewOf(window);
		for (const name of ['Browse the state of a cluster', 'Diagnose etcd', 'Go to the line']) {
			await page.getByRole('heading', { name }).waitFor();
		}
		await page.getByText('Get started with Quorum').waitFor();
		const removed = 'a:not([href]), img:not([src])';
		assert.equal(await page.locator(removed).count(), 0);
		await window.screenshot('details');
		await window.page.locator('.extension-editor .navbar').getByText('Changelog').click();
		await page.getByRole('heading', { name: 'Changelog' }).waitFor();
		assert.equal(await page.locator(removed).count(), 0);
	});
});
