import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLeadRecordings } from '../cluster/lead-faults.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import { readRecording } from '../support/recordings.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { startWindow, webviewOf } from './workbench.ts';

describe('The leads of a recording in a window @release', () => {
	let dir: string;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'workspace');
		mkdirSync(workspace);
		const recording = JSON.parse(readLeadRecordings()['environment']);
		writeFileSync(join(workspace, 'three.recording.json'), JSON.stringify(recording));
		// A model of a single node, with one more change.
		const { pods: _pods, nodes: _nodes, hosts, ...facts } = recording.facts;
		const { state } = hosts[2];
		state.components.find(({ component }) => component === 'kube-apiserver').flags['secure-port'] = '6444';
		state.files.forEach(file => (file.text = file.text.replace('--secure-port=6443', '--secure-port=6444')));
		writeFileSync(
			join(workspace, 'one.recording.json'),
			JSON.stringify({ ...recording, facts: { ...facts, hosts: [hosts[2]] } }),
		);
		writeFileSync(join(workspace, 'dns.recording.json'), readRecording('servers/dns-service-created-again'));
		writeFileSync(join(dir, 'monday.json'), readRecording('servers/dns-service-before'));
		window = await startWindow({ workspace, env: { XDG_CONFIG_HOME: join(dir, 'config') } });
	});

	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	async function showReport(file: string): Promise<void> {
		const { page } = window;
		await window.runCommand('View: Close All Editors');
		await window.runCommand('Go to File...');
		await page.locator('.quick-input-box input').fill(file);
		await page.locator('.quick-input-list .monaco-list-row', { hasText: file }).first().click();
		await webviewOf(window).getByRole('link', { name: 'Show Report' }).click({ timeout: 60_000 });
		await page.locator('.tab', { hasText: file }).nth(1).waitFor();
	}

	async function compare(file: string, link: string): Promise<void> {
		await showReport(file);
		await webviewOf(window).locator('#lead-change').scrollIntoViewIfNeeded();
		await window.screenshot('leads-page');
		await webviewOf(window).getByRole('link', { name: link }).first().click();
	}

	const lineIn = (side: string, text: string) =>
		window.page.locator(`.monaco-diff-editor .editor.${side} .view-line`, { hasText: text }).first();

	it('opens a difference beside the file of a healthy node, masked and on its line', async function () {
		this.timeout(120_000);
		await compare('three.recording.json', 'Compare with cp1');
		await window.page.locator('.tab.active', { hasText: 'kube-apiserver.yaml: cp1 ↔ cp3' }).waitFor();
		await lineIn('modified', 'GOMEMLIMIT').waitFor();
		await lineIn('modified', '__removed__').waitFor();
		assert.equal(await lineIn('original', 'GOMEMLIMIT').count(), 0);
		await window.screenshot('leads-diff');
	});

	it('opens the difference of a single node beside what kubeadm sets', async function () {
		this.timeout(120_000);
		await compare('one.recording.json', 'Compare with kubeadm');
		await lineIn('original', '--secure-port=6443').waitFor();
		await lineIn('modified', '--secure-port=6444').waitFor();
		assert.equal(await lineIn('original', 'GOMEMLIMIT').count(), 0);
		await window.screenshot('leads-baseline');
	});

	it('shows what has changed since the file of Compare with…, and its diff', async function () {
		this.timeout(120_000);
		const { page } = window;
		const pick = (hasText: string) => page.locator('.quick-input-list .monaco-list-row', { hasText }).first().click();
		await showReport('dns.recording.json');
		await webviewOf(window).locator('details.menu summary').first().click();
		await webviewOf(window).getByRole('link', { name: 'Compare with…' }).click();
		await pick('Select a File…');
		const accept = page.locator('.quick-input-widget').getByRole('button', { name: 'OK' });
		await accept.waitFor();
		await page.locator('.quick-input-list .monaco-list-row').first().waitFor();
		await page.locator('.quick-input-box input').fill(join(dir, 'monday.json'));
		await accept.click();
		const change = webviewOf(window).locator('#lead-change p', { hasText: 'clusterIP 10.96.0.10 → 10.109.207.114' });
		await change.waitFor({ timeout: 60_000 });
		await window.screenshot('leads-compared');
		await change.getByRole('link', { name: 'Show Diff' }).click();
		await lineIn('original', '10.96.0.10').waitFor();
		await lineIn('modified', '10.109.207.114').waitFor();
	});
});
