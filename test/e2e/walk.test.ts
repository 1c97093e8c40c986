import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startDemoCluster } from '../../scripts/demo/cluster.ts';
import { writeDemoWorkspace } from '../../scripts/demo/workspace.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import type { Cluster } from '../support/etcd-cluster.ts';
import { until } from '../support/operations.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import {
	assertAccessible,
	notification,
	openLightbulb,
	openView,
	rowOf,
	startWindow,
	untilAtRest,
	waitForLens,
	webviewOf,
	widenSideBar,
	withoutTimedChecks,
} from './workbench.ts';

/** Hides what is not relevant in a screenshot. */
const plain = {
	'git.enabled': false,
	'remote.autoForwardPorts': false,
	'editor.minimap.enabled': false,
	'window.title': '${rootName}',
};

/** The walk of CI through the side bar, "Diagnose etcd" and the markers of an editor. It is one file, so that VS Code starts once. */
describe('A window with a faulty cluster', function () {
	this.timeout(180_000);
	let dir: string;
	let cluster: Cluster | undefined;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'demo-cluster');
		cluster = await startDemoCluster();
		mkdirSync(workspace);
		writeDemoWorkspace(workspace, cluster);
		window = await startWindow({
			workspace,
			settings: {
				'quorum.metricsWindow': '1s',
				'files.autoSave': 'afterDelay',
				'files.autoSaveDelay': 1,
				...plain,
				...withoutTimedChecks,
			},
			env: { XDG_CONFIG_HOME: join(dir, 'config') },
		});
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	it('lists the connection of the workspace before the first diagnosis', async () => {
		await openView(window);
		await widenSideBar(window, 430);
		await rowOf(window, 'demo').waitFor();
		assert.match(await rowOf(window, 'demo').innerText(), /not connected/);
		await window.screenshot('clusters-before');
	});

	it('shows members, findings and the page after "Diagnose etcd"', async () => {
		await window.runCommand('Quorum: Diagnose etcd');
		await webviewOf(window).locator('header', { hasText: 'diagnosed at' }).waitFor({ timeout: 90_000 });
		await window.screenshot('diagnosed');
		assert.match(await rowOf(window, /^cp-2/).innerText(), /follower|leader/);
		assert.match(await rowOf(window, /^cp-3/).innerText(), /learner/);
		for (const finding of ['cp-3: Learner has not been promoted', 'Database is filling its space quota']) {
			await rowOf(window, finding).waitFor();
		}
	});

	it('shows findings in the Problems view with file and line', async () => {
		await window.runCommand('Notifications: Clear All Notifications');
		await window.runCommand('Problems: Focus on Problems View');
		const problems = window.page.locator('.markers-panel');
		// The list has only the rows that fit.
		await window.page.locator('.viewpane-filter input').filter({ visible: true }).fill('quota-near-limit');
		await problems.getByText('etcd-cp-2.yaml').first().waitFor();
		const finding = problems.locator('.monaco-list-row', { hasText: 'etcd/quota-near-limit' }).first();
		assert.match(await finding.innerText(), /cp-2/);
		await finding.dblclick();
		const line = window.page.locator('.view-line', { hasText: '--quota-backend-bytes' }).first();
		await line.waitFor();
		await window.page.locator('.squiggly-warning, .squiggly-error').first().waitFor();
		await window.page.mouse.move(640, 790);
		await window.screenshot('problems');
	});

	it('offers the actions of a finding in its hover', async () => {
		await waitForLens(window, 'Diagnose this cluster');
		await window.runCommand('Show or Focus Hover');
		await window.page.locator('.monaco-hover a', { hasText: 'Free Space…' }).first().waitFor();
		await window.screenshot('hover-actions');
		await window.page.locator('.monaco-hover a', { hasText: 'Copy as Text' }).first().click();
		await window.page.locator('.statusbar', { hasText: 'Copied.' }).waitFor();
		await window.page.keyboard.press('Escape');
	});

	it('edits this file with the first fix, at the first press', async () => {
		const { page } = window;
		await page.locator('.view-line', { hasText: '--quota-backend-bytes' }).first().getByText('--quota').click();
		// VS Code itself drops a request that comes within 250 ms after a move of the cursor.
		await page.waitForTimeout(1000);
		await page.keyboard.press('Control+.');
		const actions = page.locator('.action-widget .monaco-list-row.action');
		await actions.filter({ hasText: 'Raise Quota' }).waitFor();
		await window.screenshot('lightbulb');
		assert.match(await actions.first().innerText(), /^Raise Quota to 2 GiB/);
		assert.ok((await actions.count()) <= 6);
		await page.keyboard.press('Enter');
		await page.locator('.view-line', { hasText: '--quota-backend-bytes=2147483648' }).waitFor();
		assert.equal(await page.locator('.bulk-edit-panel').count(), 0);
		await page.keyboard.press('Control+Z');
		await page.locator('.view-line', { hasText: '=2147483648' }).waitFor({ state: 'detached' });
	});

	it('shows the report with a diagram and links to the manifests', async () => {
		await window.runCommand('Quorum: Show Report');
		const page = webviewOf(window);
		await page.locator('.diagram').getByText('cp-3', { exact: true }).waitFor({ timeout: 20_000 });
		await window.runCommand('View: Toggle Panel Visibility');
		await assertAccessible(window);
		await window.screenshot('page');
		await page.locator('a.place', { hasText: 'etcd-cp-2.yaml' }).first().click();
		await window.page.locator('.view-line', { hasText: '--quota-backend-bytes' }).first().waitFor();
	});

	function changed(): string[] {
		const folder = join(dir, 'demo-cluster', 'manifests');
		return readdirSync(folder).filter(name => readFileSync(join(folder, name), 'utf8').includes('CorruptCheck'));
	}

	it('changes only the marked file with the first fix of a finding in several files', async () => {
		const { page } = window;
		await rowOf(window, /^Data corruption checks/).click();
		await page.locator('.tab.active', { hasText: 'etcd-cp-1.yaml' }).waitFor();
		const actions = await openLightbulb(window, 'Files');
		assert.match(await actions.first().innerText(), /CorruptCheck/);
		await page.keyboard.press('Enter');
		const question = page.locator('.monaco-dialog-box', { hasText: 'restarts its pod' });
		await question.waitFor();
		assert.deepEqual(changed(), []);
		await question.getByRole('button', { name: 'Change File' }).click();
		await until(() => changed().length > 0, 'the saved file');
		assert.deepEqual(changed(), ['etcd-cp-1.yaml']);
	});

	it('writes only the file that is chosen in the preview, although Auto Save is on', async () => {
		await window.runCommand('Quorum: Show Report');
		const card = webviewOf(window).locator('.card', { hasText: 'Data corruption checks are disabled' });
		// The card is collapsed only if the report has a cause.
		await card.evaluate(element => element.setAttribute('open', ''));
		await card.getByRole('link', { name: /Change \d Files/ }).click();
		const preview = window.page.locator('.bulk-edit-panel');
		const row = preview.locator('.monaco-list-row', { hasText: 'etcd-cp-2.yaml' });
		await row.waitFor();
		await window.screenshot('change-files');
		assert.deepEqual(changed(), ['etcd-cp-1.yaml']);
		await row.locator('.edit-checkbox').click();
		await preview.getByRole('button', { name: 'Apply' }).click();
		await notification(window, /Changed: manifests.etcd-cp-2\.yaml\. /);
		await until(() => changed().length > 1, 'the saved file');
		assert.deepEqual(changed(), ['etcd-cp-1.yaml', 'etcd-cp-2.yaml']);
	});

	it('shows the details of a member at a click, and that it has stopped without a refresh', async () => {
		const learner = cluster?.members.find(({ name }) => name === 'cp-3');
		assert.ok(learner);
		await (await untilAtRest(rowOf(window, /^cp-3/))).click();
		await window.page.locator('.editor-instance .view-line', { hasText: learner.peerUrl }).waitFor();
		await learner.kill();
		await rowOf(window, /^cp-3.*no response/).waitFor();
	});

	it('offers a skeleton in an untitled editor, and completes a flag with its value', async () => {
		const { page } = window;
		const accept = async (text: string) => {
			await page
				.locator('.suggest-widget.visible .monaco-list-row.focused', { hasText: text })
				.waitFor({ timeout: 60_000 });
			await window.screenshot(`suggest-${text}`);
			await page.keyboard.press('Enter');
		};
		await window.runCommand('View: Close All Editors');
		await window.runCommand('File: New Untitled Text File');
		await page.locator('.tab.active', { hasText: 'Untitled' }).waitFor();
		await page.keyboard.press('Control+Space');
		await accept('ClusterConfiguration');
		await page.locator('.view-line', { hasText: 'kubernetesVersion: v1.38.0' }).waitFor();
		await page.keyboard.press('Escape');
		await page.keyboard.press('Control+End');
		await page.keyboard.insertText('etcd: { local: { extraArgs: [{ name: heartbeat-i }] } }');
		for (let left = ' }] } }'.length; left > 0; left--) await page.keyboard.press('ArrowLeft');
		await page.keyboard.press('Control+Space');
		await accept('heartbeat-interval');
		await page.locator('.view-line', { hasText: 'heartbeat-interval, value: "100"' }).waitFor();
		await page.keyboard.type('500');
		await page.locator('.view-line', { hasText: 'election timeout 1000 ms = 2 × heartbeat' }).waitFor();
		await page.locator('.squiggly-error').first().waitFor();
		await window.screenshot('skeleton');
	});

	it('says what is wrong at the marker of that kubeadm config, and removes it with the mistake', async () => {
		const { page } = window;
		await page.keyboard.press('Escape');
		await window.runCommand('Go to Next Problem (Error, Warning, Info)');
		await page.locator('.marker-widget', { hasText: /election.timeout/i }).waitFor();
		await page.keyboard.press('Escape');
		await page.keyboard.press('Control+End');
		for (let left = '" }] } }'.length; left > 0; left--) await page.keyboard.press('ArrowLeft');
		await page.keyboard.press('Control+Shift+ArrowLeft');
		await page.keyboard.type('100');
		await page.locator('.view-line', { hasText: 'heartbeat-interval, value: "100"' }).waitFor();
		await page.locator('.squiggly-error').first().waitFor({ state: 'detached' });
	});
});
