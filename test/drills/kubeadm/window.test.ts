import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { planOf, pressInPlan } from '../../e2e/plan.ts';
import { openView, rowOf, untilAtRest, webviewOf } from '../../e2e/workbench.ts';
import type { BrowserWindow } from '../../support/browser-window.ts';
import { until } from '../../support/node-changes.ts';
import { Machines } from '../machines.ts';
import { bootNodes, installCluster, type Cluster } from './cluster.ts';
import { manifestOf, paths, pauseImage } from './node-files.ts';
import { deployments, openShop } from './shop.ts';
import { openWorkstation } from './workstation.ts';

describe('From an empty sidebar to green without a terminal', function () {
	this.timeout(400_000);
	const slow = { timeout: 60_000 };
	let machines: Machines;
	let cluster: Cluster;
	let window: BrowserWindow;
	/** Removes the fault of a test that has failed, so that the next one does not depend on it. */
	let repair: (() => Promise<unknown>) | undefined;

	before(async () => {
		machines = new Machines({ deadlineSeconds: 240, usesCgroupV1: true });
		cluster = await installCluster(await bootNodes(machines, 1));
		await openShop(cluster);
		// Only the workstation sees this mount.
		await machines.run(`mount --bind ${machines.sshConfig} /etc/ssh/ssh_config`);
		await cluster.kubectl('wait --for=condition=Available deployments --all --all-namespaces --timeout=120s');
	});

	afterEach(async function () {
		try {
			if (this.currentTest?.isFailed()) {
				await window?.screenshot(`fix-failed-${this.currentTest.title}`);
				await repair?.();
			}
		} finally {
			await window?.close();
		}
	});

	after(() => machines?.close());

	const header = (name: string) => webviewOf(window).locator('header.top').getByRole('link', { name, exact: true });
	const card = (hasText: string) => webviewOf(window).locator('article.card:is(.error, .warning)', { hasText }).first();
	const photograph = (name: string) => window.screenshot(`fix-${name}`);

	async function openWindow(): Promise<void> {
		window = await openWorkstation(cluster, mkdtempSync(join(machines.dir, 'work-')));
	}

	async function diagnose(name: string): Promise<void> {
		await openView(window);
		const row = await untilAtRest(rowOf(window, /^kubernetes-admin/));
		await row.hover();
		await photograph(`${name}-1-sidebar`);
		await row.locator('.action-label[aria-label^="Diagnose"]').click();
	}

	/** Takes the hosts that Quorum proposes. */
	async function checkNodes(name: string): Promise<void> {
		await header('Check the Nodes…').waitFor(slow);
		await webviewOf(window)
			.getByText('diagnosing…')
			.waitFor({ state: 'hidden', ...slow });
		await photograph(`${name}-2-symptom`);
		await header('Check the Nodes…').click();
		const input = window.page.locator('.quick-input-box input');
		await input.waitFor();
		await photograph(`${name}-3-hosts`);
		await input.press('Enter');
	}

	async function pressMainButton(name: string, label: string, cause: string): Promise<void> {
		await card(cause).locator('a.main', { hasText: label }).waitFor(slow);
		await photograph(`${name}-4-cause`);
		await header(label).click();
	}

	async function runPlan(name: string, removed: string, added: string): Promise<void> {
		await planOf(window).and(webviewOf(window).locator('.review, .stopped')).waitFor(slow);
		await photograph(`${name}-5-plan`);
		assert.match(await planOf(window).innerText(), /Unlock for This Plan/);
		assert.ok((await planOf(window).locator('del').innerText()).includes(removed));
		assert.ok((await planOf(window).locator('ins').innerText()).includes(added));
		await pressInPlan(window, 'Unlock for This Plan');
		await pressInPlan(window, 'Run Plan');
		await planOf(window).locator('li.running, li.done').first().waitFor();
		await photograph(`${name}-6-running`);
		await planOf(window).and(webviewOf(window).locator('.completed, .stopped')).waitFor({ timeout: 180_000 });
		await photograph(`${name}-7-ended`);
		assert.match(await planOf(window).innerText(), /^.*: completed\n/);
	}

	async function assertGreen(name: string): Promise<void> {
		await webviewOf(window).locator('header.healthy').waitFor({ timeout: 100_000 });
		await window.page.locator('.statusbar-item .codicon-pass').waitFor();
		await photograph(`${name}-8-green`);
	}

	it('rolls back a wrong image, and can undo that after a reload', async () => {
		const wrong = 'registry.lab.test/shop/web:2.0';
		const setImage = (image: string) => cluster.kubectl(`-n shop set image deployment/web app=${image}`);
		const readImage = async () => (await cluster.read(`${deployments}/web`)).spec.template.spec.containers[0].image;
		repair = () => setImage(pauseImage);
		await setImage(wrong);
		await openWindow();
		await diagnose('image');
		await pressMainButton('image', 'Roll Back…', wrong);
		await runPlan('image', wrong, pauseImage);
		assert.equal(await readImage(), pauseImage);
		await assertGreen('image');

		await window.reload();
		const undo = webviewOf(window).getByRole('link', { name: 'Undo…' });
		await undo.waitFor(slow);
		await photograph('image-9-reloaded');
		await undo.click();
		await runPlan('image-undo', pauseImage, wrong);
		assert.equal(await readImage(), wrong);
		await repair();
	});

	it('shows a change that no rule knows, puts it back, and exports the incident', async () => {
		const setPort = (port: number) =>
			cluster.kubectl(
				`-n shop patch service web --type=json -p '[{"op":"add","path":"/spec/ports/0/port","value":${port}}]'`,
			);
		repair = () => setPort(80);
		await openWindow();
		await diagnose('change');
		await assertGreen('change-before');
		await setPort(81);
		const link = (name: string) => webviewOf(window).getByRole('link', { name, exact: true }).first();
		await link('Put Back…').waitFor({ timeout: 150_000 });
		await webviewOf(window).getByText('kubectl-patch: Service shop/web, ports[0].port 80 → 81').first().waitFor();
		await photograph('change-2-changed');
		await link('Show Diff').click();
		await window.page.locator('.monaco-diff-editor .view-line', { hasText: /port:\s81/ }).waitFor();
		await photograph('change-3-diff');
		await window.page.getByRole('tab', { name: /^kubernetes-admin/ }).click();
		await link('Put Back…').click();
		await runPlan('change', '81', '80');
		await assertGreen('change');

		await webviewOf(window).locator('header.top summary').click();
		await link('Export Incident…').click();
		await window.page.locator('.quick-input-list .monaco-list-row').first().waitFor();
		const file = await window.page.locator('.quick-input-box input').inputValue();
		await window.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
		await until(machines, `[ -s '${file}' ]`, 20);
		assert.match(readFileSync(file, 'utf8'), /Change:.* 80 → 81[^]*Put back Service shop\/web[^]*## Resolved/);
	});

	it('fixes the kubelet configuration of the worker', async () => {
		const worker = cluster.hosts[1];
		const before = await worker.run(`cat ${paths.kubeletConfig}`);
		const write = (text: string) => worker.run(`cat >${paths.kubeletConfig}; systemctl restart kubelet`, text);
		repair = () => write(before);
		await write(before.replace('mode: Webhook', 'mode: Webhok'));
		await openWindow();
		await cluster.kubectl('wait --for=condition=Ready=Unknown node/worker-1 --timeout=120s');
		await diagnose('kubelet');
		await checkNodes('kubelet');
		await pressMainButton('kubelet', 'Fix…', 'Webhok');
		await runPlan('kubelet', 'Webhok', 'Webhook');
		assert.equal(await worker.run(`cat ${paths.kubeletConfig}`), before);
		await assertGreen('kubelet');
	});

	it('fixes a flag of the only API server', async () => {
		const [host] = cluster.hosts;
		const manifest = manifestOf('kube-apiserver');
		const [flag, typo] = ['--authorization-mode', '--authorisation-mode'];
		const before = await host.run(`cat ${manifest}`);
		repair = () => host.run(`cat >${manifest}`, before);
		await host.run(`sed -i s/${flag}=/${typo}=/ ${manifest}
			until grep -qr 'unknown flag: ${typo}' /var/log/pods; do sleep 1; done`);
		await openWindow();
		await diagnose('flag');
		await checkNodes('flag');
		await pressMainButton('flag', 'Fix…', typo);
		await runPlan('flag', typo, flag);
		assert.equal(await host.run(`cat ${manifest}`), before);
		await assertGreen('flag');
	});
});
