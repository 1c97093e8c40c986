import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../scripts/setup/paths.mjs';
import type { BrowserWindow } from '../support/browser-window.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { openFile, packageDouble, startWindow, waitForLens } from './workbench.ts';

const kubeadm = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
networking:
  podSubnet: 10.244.0.0/16
`;

describe('A window with a double of the YAML extension', function () {
	this.timeout(180_000);

	let dir: string;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'workspace');
		mkdirSync(workspace);
		for (const name of ['first.yaml', 'second.yaml']) writeFileSync(join(workspace, name), kubeadm);
		window = await startWindow({
			workspace,
			otherVsix: await packageDouble('yaml-extension', dir),
			settings: { 'git.enabled': false, 'editor.wordBasedSuggestions': 'off' },
			env: { DOUBLE_PROJECT: join(root, 'package.json') },
		});
	});

	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	/** The hover of `podSubnet`, and the completions for `imageRepository` on the last line. */
	async function hoverAndCompletions() {
		const { page } = window;
		await waitForLens(window, 'Preview Control Plane');
		await page
			.locator('.view-line span', { hasText: /^podSubnet$/ })
			.last()
			.click();
		await window.runCommand('Show or Focus Hover');
		const shown = page.locator('.monaco-hover:visible', { hasText: 'CIDR range for pods' });
		const hover = await shown.innerText({ timeout: 60_000 });
		await page.keyboard.press('Escape');
		await page.keyboard.press('Control+End');
		await page.keyboard.type('imageRepo');
		await page.keyboard.press('Control+Space');
		const rows = page.locator('.suggest-widget.visible .monaco-list-row', { hasText: /^imageRepository/ });
		await rows.first().waitFor();
		const completions = await rows.allInnerTexts();
		await page.keyboard.press('Escape');
		return { hover, completions };
	}

	it('describes and completes fields while the server of that extension does not run', async () => {
		await openFile(window, 'first.yaml');
		await window.page.locator('.statusbar [id="status.languageStatus"]').waitFor({ timeout: 60_000 });
		const { hover, completions } = await hoverAndCompletions();
		assert.doesNotMatch(hover, /From the schema/);
		assert.equal(completions.length, 1);
	});

	it('gives the server a schema, and repeats neither its hover nor its completions', async () => {
		const status = (text: string) => window.page.locator('.statusbar-item', { hasText: text }).innerText();
		await window.runCommand('Start the YAML Server');
		await status('The YAML server runs');
		await openFile(window, 'second.yaml');
		assert.match(await status('Validated:'), /no marker/);
		const { hover, completions } = await hoverAndCompletions();
		assert.match(hover, /From the schema/);
		assert.equal(hover.match(/CIDR range for pods/g)?.length, 1);
		assert.equal(completions.length, 1);
		assert.match(completions.join(), /from the schema/);
	});
});
