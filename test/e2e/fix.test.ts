import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import {
	assertAccessible,
	openView,
	pointInMenu,
	rowOf,
	startWindow,
	webviewOf,
	withoutTimedChecks,
} from './workbench.ts';

const unit = '/etc/systemd/system/etcd.service';

/** The double of the kubelet goes, because it has no runtime, which would be the first cause. */
const breakUnit = `systemctl stop kubelet etcd; rm -r /etc/systemd/system/kubelet.service /var/lib/kubelet /etc/kubernetes
sed -i 's/.DAEMON_ARGS/--snapshot-cuont=5000 &/' ${unit}; systemctl daemon-reload; systemctl start etcd`;

describe('Fix… for a wrong flag of a production cluster', function () {
	this.timeout(180_000);
	const slow = { timeout: 90_000 };
	let dir: string;
	let cluster: StaticPodCluster;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'infra');
		mkdirSync(workspace);
		cluster = await startStaticPodCluster({ size: 1, supervisor: 'systemd' });
		await cluster.hosts.run('cp-1', breakUnit);
		const hosts = [{ host: 'cp-1', ssh_config: cluster.hosts.configFile }];
		writeFileSync(join(workspace, 'nodes.json'), JSON.stringify(hosts));
		mkdirSync(join(dir, 'config', 'quorum'), { recursive: true });
		const connections = [{ name: 'prod', endpoints: [cluster.member('cp-1').clientUrl], isProduction: true }];
		writeFileSync(join(dir, 'config', 'quorum', 'connections.json'), JSON.stringify(connections));
		window = await startWindow({
			workspace,
			settings: { 'quorum.metricsWindow': '0', 'quorum.timeout': '20s', ...withoutTimedChecks },
			env: { XDG_CONFIG_HOME: join(dir, 'config') },
		});
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot(`fix-unit-failed-${this.currentTest.title}`);
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const readUnit = () => cluster.hosts.run('cp-1', `cat ${unit}`);
	const card = () => webviewOf(window).locator('article.card.error', { hasText: 'snapshot-cuont' });
	const undoLink = () => webviewOf(window).getByRole('link', { name: 'Undo…' });

	async function answer(text: string): Promise<void> {
		const input = window.page.locator('.quick-input-box input');
		await input.fill(text);
		await input.press('Enter');
	}

	async function confirm(): Promise<void> {
		await pressInPlan(window, 'Run Plan…');
		await answer('prod');
		await planOf(window, /: completed/).waitFor(slow);
	}

	it('is the main button, and changes nothing before the approval', async () => {
		await openView(window);
		await pointInMenu(window, rowOf(window, /^prod/), 'Check the Nodes');
		await window.page.keyboard.press('Enter');
		await answer('nodes.json');
		await card().locator('a.main', { hasText: 'Fix…' }).waitFor(slow);
		await window.screenshot('fix-unit-1-card');

		await card().locator('a.main').click();
		await buttonOfPlan(window, 'Unlock for Operations');
		await planOf(window).locator('ins', { hasText: '--snapshot-count=5000' }).waitFor();
		await window.screenshot('fix-unit-2-plan');
		await assertAccessible(window);
		assert.match(await readUnit(), /snapshot-cuont/);
	});

	it('cures the cause, and shows the new diagnosis', async () => {
		await pressInPlan(window, 'Unlock for Operations');
		await confirm();
		assert.match(await readUnit(), /--snapshot-count=5000/);
		await webviewOf(window).locator('header.top:is(.healthy, .warning)').waitFor(slow);
		await buttonOfPlan(window, 'Undo…');
		await window.screenshot('fix-unit-3-cured');
		assert.equal(await card().count(), 0);
	});

	it('can be undone after a reload, once', async () => {
		await window.reload();
		await undoLink().waitFor(slow);
		await window.screenshot('fix-unit-4-reloaded');
		await undoLink().click();
		await confirm();
		assert.match(await readUnit(), /snapshot-cuont/);
		await card().waitFor(slow);
		await window.screenshot('fix-unit-5-undone');
		assert.equal(await undoLink().count(), 0);
	});
});
