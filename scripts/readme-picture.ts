import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { openView, rowOf, startWindow, widenSideBar } from '../test/e2e/workbench.ts';
import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';
import { startDemoCluster } from './demo/cluster.ts';
import { writeDemoWorkspace } from './demo/workspace.ts';
import { root } from './setup/paths.mjs';

/** Diagnoses the demo cluster in a real window, opens a finding on its line, and saves the picture of the README. Build first. */
async function capture(workspace: string, home: string): Promise<void> {
	const settings = {
		'quorum.metricsWindow': '2s',
		'quorum.openPage': false,
		'editor.minimap.enabled': false,
		'editor.hover.above': false,
		'editor.stickyScroll.enabled': false,
		'editor.cursorSurroundingLines': 15,
		'git.enabled': false,
		'remote.autoForwardPorts': false,
	};
	const env = { XDG_CONFIG_HOME: home, XDG_STATE_HOME: home };
	const window = await startWindow({ workspace, settings, env }, { width: 1366, height: 680 });
	try {
		await openView(window);
		await widenSideBar(window, 420);
		await window.runCommand('Quorum: Diagnose etcd');
		await rowOf(window, 'Database size is close to its quota').click();
		await window.page.locator('.monaco-editor .squiggly-warning').first().waitFor();
		await window.page.locator('.view-line').getByText('--quota-backend-bytes').hover();
		await window.page.locator('.monaco-hover', { hasText: 'space quota' }).waitFor();
		// The end of animations.
		await setTimeout(1000);
		await window.page.screenshot({ path: join(root, 'media', 'screenshot.png') });
	} catch (error) {
		await window.screenshot('readme-failed');
		throw error;
	} finally {
		await window.close();
	}
}

const cluster = await startDemoCluster();
const dir = makeTempDir('readme-picture');
try {
	const workspace = join(dir, 'demo');
	writeDemoWorkspace(workspace, cluster);
	await capture(workspace, dir);
} finally {
	await cluster.close();
	removeTempDir(dir);
}
