import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import { notification, openView, pointInMenu, rowOf, startWindow, webviewOf } from './workbench.ts';

const inDays = (days: number) => new Date(Date.now() + days * 86_400_000);

describe('A certificate that expires soon @release', function () {
	this.timeout(120_000);
	let dir: string;
	let cluster: Cluster;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e');
		cluster = await startCluster({ size: 1, tls: { server: { notBefore: inDays(-360), notAfter: inDays(5) } } });
		const { ca: caFile, cert: certFile, key: keyFile } = cluster.tls ?? {};
		const connection = { name: 'shop', endpoints: cluster.endpoints, caFile, certFile, keyFile, access: 'operations' };
		['quorum', 'workspace'].forEach(name => mkdirSync(join(dir, name)));
		writeFileSync(join(dir, 'quorum', 'connections.json'), JSON.stringify([connection]));
		const settings = { 'quorum.metricsWindow': '0', 'git.enabled': false };
		window = await startWindow({ workspace: join(dir, 'workspace'), settings, env: { XDG_CONFIG_HOME: dir } });
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	it('is renewed with the plan on its card, without a restart', async () => {
		const { page } = window;
		const pick = (text: string): Promise<void> =>
			page.locator('.quick-input-list .monaco-list-row', { hasText: text }).click();
		await openView(window);
		await window.runCommand('Quorum: Diagnose etcd');
		const renew = webviewOf(window).locator('main').getByRole('link', { name: 'Renew Certificates…' });
		await renew.click({ timeout: 60_000 });
		await pick('Renew with kubeadm over SSH');
		await page.locator('.quick-input-widget:visible', { hasText: 'Hosts, or the path of a hosts file' }).waitFor();
		await page.keyboard.press('Escape');
		await renew.click();
		await pick('Renew Manually');
		await planOf(window, 'Renew the certificates of m0').locator('a:focus', { hasText: 'Run Plan' }).waitFor();
		await page.keyboard.press('Enter');
		await buttonOfPlan(window, 'Mark as Done');
		await pressInPlan(window, 'Cancel');
		await planOf(window, 'Canceled at step 1').waitFor();
		await pressInPlan(window, 'Resume…');
		await pressInPlan(window, 'Run Plan');
		await buttonOfPlan(window, 'Mark as Done');
		await planOf(window, 'to a safe place').waitFor();
		await window.screenshot('renew');
		// The plan could not be answered under another name.
		await pointInMenu(window, rowOf(window, /^shop/), 'Rename Connection');
		await page.keyboard.press('Enter');
		await notification(window, 'is still running');
		await pressInPlan(window, 'Mark as Done');
		await planOf(window, 'serves a certificate that expires on').waitFor();
		const renewed = await cluster.pki?.issue('renewed', {
			ipAddresses: ['127.0.0.1'],
			usages: ['serverAuth', 'clientAuth'],
		});
		for (const part of ['cert', 'key'] as const) {
			copyFileSync(renewed?.[part] ?? '', cluster.pki?.server[part] ?? '');
		}
		await planOf(window, 'completed').waitFor();
		await renew.waitFor({ state: 'detached' });
	});
});
