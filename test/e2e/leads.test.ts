import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readLeadRecordings } from '../cluster/lead-faults.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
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
		window = await startWindow({ workspace, env: { XDG_CONFIG_HOME: join(dir, 'config') } });
	});

	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	async function compare(file: string, link: string): Promise<void> {
		const { page } = window;
		await window.runCommand('View: Close All Editors');
		await window.runCommand('Go to File...');
		await page.locator('.quick-input-box input').fill(file);
		await page.locator('.quick-input-list .monaco-list-row', { hasText: file }).first().click();
		await webviewOf(window).getByRole('link', { name: 'Show Report' }).click({ timeout: 60_000 });
		await page.locator('.tab', { hasText: file }).nth(1).waitFor();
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
});
