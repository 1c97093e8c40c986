import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { failDeployment, startContext, stopWorker, type ContextScene } from '../../scripts/screenshot-context.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import { definitionOf } from '../support/kube-stage.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import {
	assertAccessible,
	foldRow,
	openView,
	pointInMenu,
	rowOf,
	startWindow,
	webviewOf,
	withoutTimedChecks,
} from './workbench.ts';

/** etcd and the API server are real. The kubelet is a double, and custom resources stand for metrics-server. */
describe('The page and the sidebar at their default width @release', function () {
	this.timeout(120_000);
	let dir: string;
	let scene: ContextScene;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(240_000);
		dir = makeTempDir('e2e-layout');
		const workspace = join(dir, 'work');
		mkdirSync(workspace);
		const metrics = { group: 'metrics.k8s.io', versions: ['v1beta1'] };
		scene = await startContext(async server => {
			await server.create(definitionOf({ ...metrics, plural: 'pods', namespaced: true }, 'PodMetrics'));
			await server.create(definitionOf({ ...metrics, plural: 'nodes', namespaced: false }, 'NodeMetrics'));
		});
		const { endpoints, tls } = scene.etcd;
		const files = { caFile: tls?.ca, certFile: tls?.cert, keyFile: tls?.key };
		mkdirSync(join(dir, 'quorum'));
		const connections = [{ name: 'direct', endpoints, ...files, access: 'operations' }];
		writeFileSync(join(dir, 'quorum', 'connections.json'), JSON.stringify(connections));
		const severity = { ...withoutTimedChecks['quorum.severity'], 'kubernetes/etcd-calls-slow': 'off' };
		const settings = {
			...scene.settings,
			...{ 'git.enabled': false, 'remote.autoForwardPorts': false, 'window.autoDetectColorScheme': true },
			'quorum.severity': severity,
		};
		const env = { XDG_CONFIG_HOME: dir, XDG_STATE_HOME: join(dir, 'state'), KUBECONFIG: scene.kubeconfig };
		window = await startWindow({ workspace, settings, env }, { width: 1366, height: 900 });
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot(`layout-failed-${this.currentTest.title.slice(0, 16)}`);
	});

	after(async () => {
		await window?.close();
		await scene?.close();
		removeTempDir(dir);
	});

	const page = () => webviewOf(window);
	const row = (text: RegExp) => rowOf(window, text);
	const statusBar = (text: RegExp) => window.page.locator('.statusbar-item', { hasText: text });
	const boxOf = async (selector: string) => (await page().locator(selector).first().boundingBox()) ?? assert.fail();

	async function shoot(name: string): Promise<void> {
		for (const colorScheme of ['dark', 'light'] as const) {
			await window.page.emulateMedia({ colorScheme });
			await page().locator(`body.vscode-${colorScheme}`).waitFor();
			await window.screenshot(`layout-${name}-${colorScheme}`);
		}
	}

	async function showPage(cluster: RegExp): Promise<void> {
		await foldRow(row(cluster), 'open');
		await pointInMenu(window, row(cluster), 'Show Report');
		await window.page.keyboard.press('Enter');
		await window.page.locator('.tab.active', { hasText: cluster }).waitFor();
	}

	it('opens members and charts of a healthy cluster, and does not offer to connect again', async () => {
		await openView(window);
		await showPage(/^prod/);
		await page().locator('main.calm .diagram').waitFor();
		await page().locator('[data-figure="size"] canvas').waitFor();
		await shoot('healthy');
		await pointInMenu(window, row(/^prod/), 'Disconnect');
		assert.equal(await window.page.locator('.context-view .action-label', { hasText: /^Connect/ }).count(), 0);
		await window.page.keyboard.press('Escape');
	});

	it('shows the usage and the pods of a node, and the usage of a pod against its limit', async () => {
		await scene.server.request('POST', '/apis/metrics.k8s.io/v1beta1/namespaces/default/pods', {
			...{ apiVersion: 'metrics.k8s.io/v1beta1', kind: 'PodMetrics', metadata: { name: 'web' } },
			containers: [{ name: 'main', usage: { cpu: '12000000n', memory: '192Mi' } }],
		});
		await scene.server.request('POST', '/apis/metrics.k8s.io/v1beta1/nodes', {
			...{ apiVersion: 'metrics.k8s.io/v1beta1', kind: 'NodeMetrics', metadata: { name: 'worker-1' } },
			usage: { cpu: '500m', memory: '2Gi' },
		});
		await window.page.locator('.pane-header', { hasText: 'Findings' }).click();
		for (const text of [/^Nodes/, /^worker-1/, /^webdefault/]) await foldRow(row(text), 'open');
		await row(/^CPU12 % · 500m of 4 cores/).waitFor();
		await row(/^Memory25 % · 2 GiB of 8 GiB/).waitFor();
		// An API server is no proxy for a loopback address. The lab reads the disk from a real kubelet.
		await row(/^Diskusage unknown/).waitFor();
		await row(/^CPU12m · no limit/).waitFor();
		await row(/^Memory75 % · 192 MiB of 256 MiB limit/).waitFor();
	});

	it('gives a failing Deployment the whole width, folds etcd, and names it in the status bar', async () => {
		await failDeployment(scene.server);
		await page()
			.locator('main.wide article.card', { hasText: /prices[^]*Restore This Object/ })
			.waitFor();
		await shoot('failing-deployment');
		await row(/^cart-…c5t6pCreateContainerConfigError/).waitFor();
		await statusBar(/prod: .* · .*(cart|prices)/).waitFor();
		assert.equal((await boxOf('article.card')).width, (await boxOf('main')).width);
		assert.equal(await page().locator('.diagram').isVisible(), false);
		await assertAccessible(window);
	});

	it('puts a dead worker first, and draws the charts when etcd is unfolded', async () => {
		await stopWorker(scene.server);
		await page().locator('main.wide article.card', { hasText: 'worker-2' }).waitFor();
		await shoot('dead-worker');
		await page().locator('#etcd-state > summary').click();
		await page().locator('[data-figure="size"] canvas').scrollIntoViewIfNeeded();
		await shoot('unfolded');
		assert.ok((await boxOf('[data-figure="size"] canvas')).width > 200);
	});

	it('keeps the nodes when the API server stops', async () => {
		await scene.server.stop();
		await row(/^Nodeslast seen/).waitFor();
		await row(/^worker-2127\.0\.0\.1 · was not ready/).waitFor();
		await shoot('api-server-down');
		await foldRow(row(/^prod/), 'closed');
		await window.runCommand('View: Close All Editors');
		await window.runCommand('Notifications: Clear All Notifications');
	});

	it('keeps a typed value through a conflict, has one blue button meanwhile, and follows the key', async () => {
		const input = window.page.locator('.quick-input-widget input:visible').first();
		const asks = (hasText: string) => window.page.locator('.quick-input-widget', { hasText }).waitFor();
		const editor = (hasText: string) => window.page.locator('.editor-instance .view-line', { hasText });
		await scene.etcd.etcdctl(['put', 'mode', 'first']);
		await showPage(/^direct/);
		await pointInMenu(window, row(/^direct/), 'Browse Keys');
		await window.page.keyboard.press('Enter');
		await pointInMenu(window, row(/^mode/), 'Change Value');
		await window.page.keyboard.press('Enter');
		await asks('Value of mode');
		await scene.etcd.etcdctl(['put', 'mode', 'second']);
		await input.fill('mine');
		await input.press('Enter');
		await planOf(window, 'was changed after you opened it').waitFor();
		await pressInPlan(window, 'Try Again');
		await buttonOfPlan(window, 'Run Plan');
		assert.match(await planOf(window).innerText(), /New value: mine[^]*is replaced: second/);
		const background = await page()
			.locator('.top a.main')
			.evaluate(link => link.ownerDocument.defaultView.getComputedStyle(link).backgroundColor);
		assert.equal(background, 'rgba(0, 0, 0, 0)');
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'completed').waitFor();
		await pressInPlan(window, 'Close');
		await row(/^mode/).click();
		await editor('mine').waitFor();
		await scene.etcd.etcdctl(['put', 'mode', 'third']);
		await editor('third').waitFor();
		await window.runCommand('View: Close Editor');
	});

	it('shows a lost quorum beside the members, and its recovery', async () => {
		const toast = window.page.locator('.notifications-toasts .notification-list-item', { hasText: 'direct:' });
		const members = scene.etcd.members.slice(1);
		await Promise.all(members.map(member => member.kill()));
		await page().locator('main.beside .diagram').waitFor();
		await toast.waitFor();
		await shoot('lost-quorum');
		const [card, state] = [await boxOf('article.card'), await boxOf('aside')];
		assert.ok(card.x < state.x && card.width > state.width);
		await Promise.all(members.map(member => member.restart()));
		await page().locator('#recovered').waitFor();
	});
});
