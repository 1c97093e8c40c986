import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../scripts/setup/paths.mjs';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { openView, pointInMenu, rowOf, startWindow, webviewOf } from './workbench.ts';

const password = 'correct-horse-7c1';

/** All files in a folder that contain a text. */
function filesWith(folder: string, text: string): string[] {
	return readdirSync(folder, { recursive: true, withFileTypes: true })
		.filter(entry => entry.isFile())
		.map(({ parentPath, name }) => join(parentPath, name))
		.filter(file => readFileSync(file).includes(text));
}

describe('A window of a new user @release', () => {
	let dir: string;
	let cluster: Cluster | undefined;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'workspace');
		mkdirSync(workspace);
		cpSync(join(root, 'media', 'sample', 'recording.json'), join(workspace, 'prod.recording.json'));
		writeFileSync(join(dir, '.bashrc'), 'echo "found $(quorum --version)"\n');
		writeFileSync(join(dir, '.profile'), 'PATH=$PATH:$HOME/bin\n');
		cluster = await startCluster({ size: 1 });
		for (const args of [
			['user', 'add', `root:${password}`],
			['role', 'add', 'root'],
			['user', 'grant-role', 'root', 'root'],
			['auth', 'enable'],
		]) {
			await cluster.etcdctl(args);
		}
		window = await startWindow({
			workspace,
			serverDataDir: join(dir, 'server'),
			settings: { 'quorum.metricsWindow': '0', 'git.enabled': false },
			env: { HOME: dir, SHELL: '/bin/bash', XDG_CONFIG_HOME: join(dir, 'config') },
		});
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const waitForDiagnosis = () =>
		webviewOf(window)
			.locator('header', { hasText: /\d+ checks passed/ })
			.waitFor();

	it('has `quorum` in the first terminal, although nothing else has activated the extension', async () => {
		await window.runCommand('Terminal: Create New Terminal');
		await window.page.locator('.terminal .xterm-rows', { hasText: /found \d+\.\d+/ }).waitFor();
	});

	it('prefers a `quorum` that the user has installed', async () => {
		mkdirSync(join(dir, 'bin'));
		writeFileSync(join(dir, 'bin', 'quorum'), '#!/bin/sh\necho "the installed one"\n', { mode: 0o755 });
		await window.page.locator('.terminal .xterm-screen').click();
		await window.page.keyboard.type('hash -r; quorum\n');
		await window.page.locator('.terminal .xterm-rows', { hasText: 'the installed one' }).waitFor();
		await window.runCommand('Terminal: Kill All Terminals');
	});

	it('shows a welcome text', async () => {
		await openView(window);
		const { page } = window;
		await page.locator('.welcome-view-content', { hasText: 'No clusters found' }).waitFor();
		await page.locator('.sidebar .monaco-button', { hasText: 'Add Connection' }).waitFor();
		await window.screenshot('welcome');
	});

	it('shows a recording as a timeline, filters it, and opens its report', async () => {
		const { page } = window;
		await page.keyboard.press('Control+P');
		await page.locator('.quick-input-widget input[type=text]').first().fill('prod.recording.json');
		await page.locator('.quick-input-list .monaco-list-row', { hasText: 'prod.recording.json' }).click();
		const frame = webviewOf(window);
		const restarts = frame.getByRole('row', { name: /etcd started/ });
		await restarts.first().waitFor({ timeout: 50_000 });
		await window.screenshot('timeline');
		await frame.getByRole('checkbox', { name: /Restart/ }).uncheck();
		await restarts.first().waitFor({ state: 'hidden' });
		await frame.getByRole('link', { name: 'Show Report' }).click();
		await page.getByRole('tab', { name: /prod\.recording\.json/ }).waitFor();
		// It takes the focus when it is loaded, which closes the command palette.
		await webviewOf(window).locator('.diagram').waitFor();
		await window.runCommand('View: Close All Editors');
		const row = rowOf(window, 'prod.recording.json');
		await pointInMenu(window, row, 'Close Report');
		await page.keyboard.press('Enter');
		await row.waitFor({ state: 'detached' });
	});

	it('shows a sample report after the three tasks of the walkthrough', async () => {
		const { page } = window;
		await window.runCommand('Welcome: Open Walkthrough...');
		await page.locator('.quick-input-widget input[type=text]').first().fill('Quorum');
		await page.locator('.quick-input-list .monaco-list-row').first().click();
		const steps = page.locator('.getting-started-step');
		await steps.first().waitFor();
		assert.deepEqual((await steps.locator('.step-title').allTextContents()).slice(0, 3), [
			'Browse your clusters',
			'Diagnose etcd',
			'Edit a kubeadm file',
		]);
		await steps.nth(3).click();
		await window.screenshot('walkthrough');
		await steps.nth(3).locator('.monaco-button').click();
		const report = webviewOf(window);
		await report.locator('.diagram').getByText('cp-3', { exact: true }).waitFor({ timeout: 20_000 });
		await rowOf(window, 'sample').waitFor();
		await report.locator('header a.main', { hasText: 'Go to the Line' }).waitFor();
		await report.getByText('quorum member promote cp-3').waitFor();
		await report.locator('#chart-size canvas').waitFor();
		await window.screenshot('sample');
		await window.runCommand('View: Close All Editors');
	});

	it('adds a connection with one question, and asks for the password because etcd requires one', async () => {
		const { page } = window;
		await window.runCommand('Quorum: Add Connection…');
		const asks = (text: string | RegExp) => page.locator('.quick-input-widget', { hasText: text }).waitFor();
		const type = async (text: string) => {
			await page.locator('.quick-input-widget input:visible').first().fill(text);
			await page.keyboard.press('Enter');
		};
		await asks('Client URLs');
		await type('nonsense://');
		await asks('is not a valid endpoint');
		await type(`etcdctl --endpoints=${cluster?.endpoints.join(',')} endpoint status`);
		await asks('User name in etcd');
		await type('root');
		await asks('Password. It is');
		await type(password);
		await rowOf(window, '127.0.0.1').waitFor();
		await waitForDiagnosis();
		await window.runCommand('View: Close All Editors');
		await page.locator('iframe.webview').first().waitFor({ state: 'hidden' });
	});

	it('uses the saved password, and writes it to no file', async () => {
		await rowOf(window, '127.0.0.1').click();
		await window.runCommand('Quorum: Diagnose etcd');
		await waitForDiagnosis();
		await rowOf(window, /^.*m0.*leader/).waitFor();
		await window.screenshot('guarded');
		const connections = readFileSync(join(dir, 'config', 'quorum', 'connections.json'), 'utf8');
		assert.match(connections, /"user": "root"/);
		assert.deepEqual(filesWith(dir, password), []);
		assert.ok(filesWith(dir, '"127.0.0.1"').length > 0, 'the search finds other text');
	});

	it('drops the password if the connection points elsewhere', async () => {
		const { page } = window;
		const field = (text: RegExp) => page.locator('.quick-input-list .monaco-list-row', { hasText: text });
		await pointInMenu(window, rowOf(window, /^127\.0\.0\.1/), 'Edit Connection');
		await page.keyboard.press('Enter');
		await field(/^Password.*••••/).waitFor();
		await field(/^Endpoints/).click();
		await page.locator('.quick-input-widget', { hasText: 'Client URLs' }).waitFor();
		const elsewhere = cluster?.endpoints[0]?.replace('127.0.0.1', 'localhost') ?? '';
		await page.locator('.quick-input-widget input:visible').first().fill(elsewhere);
		await page.keyboard.press('Enter');
		await field(/^Password.*none/).waitFor();
		await field(/Done/).click();
	});

	it('removes the connection and its report after confirmation', async () => {
		const { page } = window;
		// Findings also contain the address.
		const clusters = page.locator('.pane', { has: page.locator('.pane-header', { hasText: 'Clusters' }) });
		const saved = clusters.locator('.monaco-list-row', { hasText: '127.0.0.1' }).first();
		await pointInMenu(window, saved, 'Remove Connection…');
		await page.keyboard.press('Enter');
		await page.locator('.monaco-dialog-box', { hasText: '127.0.0.1' }).waitFor();
		await page.locator('.monaco-dialog-box .monaco-button', { hasText: /^Remove$/ }).click();
		await saved.waitFor({ state: 'detached' });
		const file = readFileSync(join(dir, 'config', 'quorum', 'connections.json'), 'utf8');
		assert.deepEqual(JSON.parse(file), []);
	});
});
