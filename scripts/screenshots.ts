import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { assertAccessible, openView, rowOf, startWindow, webviewOf, widenSideBar } from '../test/e2e/workbench.ts';
import { startCluster, type Cluster } from '../test/support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../test/support/temp-dir.ts';
import { demo, startDemoCluster } from './demo/cluster.ts';
import { writeDemoWorkspace } from './demo/workspace.ts';
import { failDeployment, startContext, startFullContext, stopWorker, type Scene } from './screenshot-context.ts';

/**
 * Diagnoses real clusters in a real window, and saves `out/screenshots/STATE-LOOK.png` for a review of the design. Fails if
 * axe-core finds a violation in any theme. Arguments select states. Build first.
 */
const states: Readonly<Record<string, () => Promise<Cluster | Scene>>> = {
	context: startFullContext,
	'dead-worker': () => startContext(stopWorker),
	'failing-deployment': () => startContext(failDeployment),
	healthy: () => startMembers(3),
	warnings: startDemoCluster,
	'lost-quorum': () => startAndKill(2),
	'no-response': () => startAndKill(3),
	'seven-members': async () => {
		const cluster = await startMembers(5, 'prod-eu1-control-plane');
		await cluster.addLearner({ name: 'prod-eu1-control-plane-6' });
		await cluster.addLearner({ name: 'prod-eu1-control-plane-7' });
		return cluster;
	},
};

/** The name of each theme, and the class that VS Code sets on pages with it. */
const themes = {
	light: ['Default Light Modern', 'vscode-light'],
	dark: ['Default Dark Modern', 'vscode-dark'],
	'high-contrast': ['Default High Contrast', 'vscode-high-contrast'],
} as const;

function startMembers(size: number, prefix = 'cp'): Promise<Cluster> {
	const names = Array.from({ length: size }, (_, index) => `${prefix}-${index + 1}`);
	return startCluster({ size, names, quotaBytes: demo.quotaBytes, metricsUrls: true, flags: ['--max-learners=2'] });
}

async function startAndKill(count: number): Promise<Cluster> {
	const cluster = await startMembers(3);
	await Promise.all(cluster.members.slice(-count).map(member => member.kill()));
	return cluster;
}

async function capture(state: string, scene: Scene, language: '' | 'zh-cn'): Promise<void> {
	const { etcd, kubeconfig, play } = scene;
	const dir = makeTempDir('screenshots');
	const workspace = join(dir, 'demo');
	const file = join(workspace, '.vscode', 'settings.json');
	mkdirSync(dirname(file), { recursive: true });
	if (kubeconfig === undefined) writeDemoWorkspace(workspace, etcd);
	else writeFileSync(file, '{}');
	const settings = {
		'quorum.metricsWindow': '1s',
		'git.enabled': false,
		'remote.autoForwardPorts': false,
		...scene.settings,
	};
	const env = { XDG_CONFIG_HOME: dir, ...(kubeconfig !== undefined && { KUBECONFIG: kubeconfig }) };
	const window = await startWindow({ workspace, settings, env }, { width: 1366, height: 1080, language });
	const save = async (look: string) => {
		await window.page.mouse.move(0, 0);
		// The end of animations.
		await setTimeout(500);
		await window.screenshot(`${state}-${look}`);
		await assertAccessible(window).catch((error: unknown) => {
			console.error(`${state}-${look}: ${String(error)}`);
			process.exitCode = 1;
		});
	};
	try {
		await openView(window);
		await window.runCommand(language === '' ? 'Quorum: Diagnose etcd' : '诊断 etcd');
		if (kubeconfig !== undefined) {
			await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'prod' }).first().click();
		}
		await webviewOf(window).locator('h1').waitFor({ timeout: 60_000 });
		if (language !== '') {
			return await save('chinese');
		}
		await play?.();
		if (kubeconfig !== undefined) await rowOf(window, /^etcd/).locator('.monaco-tl-twistie').click();
		await window.runCommand('Notifications: Clear All Notifications');
		for (const [look, [theme, className]] of Object.entries(themes)) {
			writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), 'workbench.colorTheme': theme }));
			await webviewOf(window).locator(`body.${className}`).waitFor();
			await save(look);
		}
		await widenSideBar(window, 200);
		await window.page.setViewportSize({ width: 700, height: 900 });
		await save('narrow');
	} finally {
		await window.close();
		removeTempDir(dir);
	}
}

const chosen = process.argv.slice(2);
for (const state of chosen.length > 0 ? chosen : Object.keys(states)) {
	const start = states[state];
	if (!start) {
		throw new Error(`No state ${state}; there are ${Object.keys(states).join(', ')}.`);
	}
	const started = await start();
	const scene: Scene = 'etcd' in started ? started : { etcd: started, close: () => started.close() };
	try {
		await capture(state, scene, '');
		if (scene.kubeconfig === undefined) await capture(state, scene, 'zh-cn');
	} finally {
		await scene.close();
	}
}
