import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { freePort } from '../support/ports.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { assertAccessible, openView, rowOf, startWindow, webviewOf } from './workbench.ts';

describe('A window with nothing but a kubeconfig @release', function () {
	this.timeout(120_000);
	let dir: string;
	let server: KubeApiServer;
	let kubelet: KubeletDouble;
	let window: BrowserWindow;
	let devFile: string;
	let expiredFile: string;

	before(async function () {
		this.timeout(240_000);
		dir = makeTempDir('e2e-kubeconfig');
		server = await startKubeApiServer({ etcd: { names: ['cp-1'], tls: true, metricsUrls: true }, users: ['nobody'] });
		kubelet = await startKubelet(server.pki);
		const { clientUrl, metricsUrl = '', binaries } = server.etcd.member(0);
		const { pki } = server.etcd;
		assert.ok(pki);
		const etcdFlags = [
			...[`--advertise-client-urls=${clientUrl}`, `--listen-client-urls=${clientUrl}`],
			...[`--listen-metrics-urls=${metricsUrl}`, '--client-cert-auth=true', '--unsafe-no-fsync=true'],
			...[`--cert-file=${pki.server.cert}`, `--key-file=${pki.server.key}`, `--trusted-ca-file=${pki.ca.cert}`],
		];
		await server.createAll(controlPlaneOf('cp-1', { kubeletPort: kubelet.port, etcdFlags }));
		const ports = [clientUrl, metricsUrl].map(url => Number(new URL(url).port));
		kubelet.pods.set('etcd-cp-1', {
			ports: Object.fromEntries(ports.map(port => [port, port])),
			commands: { etcdctl: binaries.etcdctl },
		});
		expiredFile = server.kubeconfig({ name: 'expired', token: 'wrong' });
		devFile = server.kubeconfig({ name: 'dev', user: 'nobody' });
		const files = [server.kubeconfig({ name: 'prod' }), devFile, expiredFile];
		const workspace = join(dir, 'work');
		mkdirSync(workspace);
		window = await startWindow(
			{
				workspace,
				settings: { 'git.enabled': false, 'window.title': '${rootName}', 'quorum.metricsWindow': '0' },
				env: { XDG_CONFIG_HOME: join(dir, 'config'), KUBECONFIG: files.join(delimiter) },
			},
			{ width: 1400, height: 900 },
		);
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed())
			await window.screenshot(`kubeconfig-failed-${this.currentTest.title.slice(0, 12)}`);
	});

	after(async () => {
		await window?.close();
		await kubelet?.close();
		await server?.close();
		removeTempDir(dir);
	});

	const link = (name: string) => webviewOf(window).getByRole('link', { name, exact: true });
	const drawn = (text: RegExp) => webviewOf(window).locator('.plane td[data-component="etcd"]', { hasText: text });
	const dialog = () => window.page.locator('.monaco-dialog-box', { hasText: 'etcdctl commands in etcd-cp-1' });

	it('opens the page of the current context with one Enter, without a notification', async () => {
		await window.runCommand('Quorum: Diagnose etcd');
		await window.page.locator('.quick-input-list .monaco-list-row.focused', { hasText: /prod.*current/s }).waitFor();
		await window.screenshot('kubeconfig-pick');
		await window.page.keyboard.press('Enter');
		await drawn(/pod ready/).waitFor({ timeout: 60_000 });
		await link('Diagnose Again').waitFor();
		await window.screenshot('kubeconfig-page');
		assert.equal(await window.page.locator('.notification-list-item', { hasText: 'Show Report' }).count(), 0);
		assert.doesNotMatch((await webviewOf(window).locator('body').textContent()) ?? '', /\broute\b/i);
		await assertAccessible(window);
	});

	it('shows the line of a finding with one click', async () => {
		await webviewOf(window).locator('.card', { hasText: 'unsafe-no-fsync' }).locator('a.place').first().click();
		await window.page.locator('.view-line', { hasText: 'unsafe-no-fsync' }).waitFor();
		await window.page.locator('.tab.active', { hasText: 'etcd-cp-1' }).waitFor();
		await window.page.locator('.statusbar', { hasText: `(${'--unsafe-no-fsync=true'.length} selected)` }).waitFor();
		await window.screenshot('kubeconfig-line');
		await window.page.locator('.tab', { hasText: /^prod$/ }).click();
	});

	it('does not lead to etcd while only an application fails', async () => {
		const container = { name: 'app', image: 'shop/app:1' };
		const lastState = { terminated: { exitCode: 1, reason: 'Error', finishedAt: new Date().toISOString() } };
		const crashed = { ready: false, restartCount: 5, state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState };
		await server.create({
			apiVersion: 'v1',
			kind: 'Pod',
			metadata: { name: 'web', namespace: 'default' },
			spec: { nodeName: 'cp-1', containers: [container] },
			status: { phase: 'Running', containerStatuses: [{ ...container, imageID: '', ...crashed }] },
		});
		const headline = webviewOf(window).locator('header h1', { hasText: 'default/web' });
		await headline.waitFor({ timeout: 60_000 });
		await window.screenshot('kubeconfig-application');
		assert.equal(await webviewOf(window).locator('header a.main').innerText(), 'Diagnose Again');
		await link('Allow Access to etcd…').waitFor();
		await server.request('DELETE', '/api/v1/namespaces/default/pods/web?gracePeriodSeconds=0');
		await headline.waitFor({ state: 'detached', timeout: 60_000 });
	});

	it('asks before it runs etcdctl, remembers the answer, and takes it back', async () => {
		await link('Allow Access to etcd…').click();
		await dialog().getByRole('button', { name: 'Cancel' }).click();
		await link('Allow Access to etcd…').click();
		await dialog().waitFor();
		assert.deepEqual(kubelet.ran, []);
		assert.match(await dialog().innerText(), /etcdctl runs in each diagnosis, and also while the cluster is visible/);
		await window.screenshot('kubeconfig-access');
		await dialog().getByRole('button', { name: 'Allow', exact: true }).click();
		await webviewOf(window).getByText('Access to etcd: read-only etcdctl', { exact: false }).first().waitFor();
		await drawn(/leader|responds/).waitFor({ timeout: 60_000 });
		await webviewOf(window)
			.getByText(/diagnosed at/)
			.waitFor({ timeout: 60_000 });
		await window.screenshot('kubeconfig-deeper');
		assert.notDeepEqual(kubelet.ran, []);

		await window.reload();
		await link('Revoke Access').click({ timeout: 60_000 });
		const ran = kubelet.ran.length;
		await link('Allow Access to etcd…').waitFor();
		await drawn(/pod ready/).waitFor({ timeout: 60_000 });
		await webviewOf(window)
			.getByText(/diagnosed at/)
			.waitFor({ timeout: 60_000 });
		assert.equal(kubelet.ran.length, ran);
	});

	const diagnose = async (name: string) => {
		await window.runCommand('Quorum: Diagnose etcd');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: new RegExp(`^\\s*${name}`) }).click();
		await window.page.locator('.tab.active', { hasText: new RegExp(`^${name}$`) }).waitFor({ timeout: 60_000 });
	};

	it('has a page with the reason for a wrong token', async () => {
		await diagnose('expired');
		await webviewOf(window)
			.locator('h1', { hasText: /API server.*credentials/ })
			.waitFor();
		await window.screenshot('kubeconfig-token');
	});

	it('follows the kubeconfig if the context gets other credentials or another server', async () => {
		const rewrite = (from: string, to: string) =>
			writeFileSync(expiredFile, readFileSync(expiredFile, 'utf8').replace(from, to));
		rewrite('wrong', 'admin-token');
		await diagnose('expired');
		await drawn(/pod ready/).waitFor({ timeout: 60_000 });
		rewrite(server.url, `https://127.0.0.1:${await freePort()}`);
		await webviewOf(window).getByText('Not diagnosed yet').waitFor();
		await diagnose('expired');
		await webviewOf(window).locator('h1', { hasText: 'The API server is not responding.' }).waitFor();
		writeFileSync(expiredFile, '');
	});

	it('diagnoses for a user without permissions, and hides the result when the context is deleted', async () => {
		await diagnose('dev');
		await webviewOf(window)
			.getByText(/^Too little is known: \d+ checks could not run/)
			.waitFor();
		await link('Copy Missing RBAC Role').waitFor();
		await openView(window);
		await window.screenshot('kubeconfig-denied');
		const shown = window.page
			.locator('.pane', { hasText: /^Findings/ })
			.locator('.monaco-list-row[aria-level="1"]', { hasText: /^prod/ });
		// Findings are below their cluster only if there are several.
		await shown.waitFor();
		writeFileSync(devFile, readFileSync(devFile, 'utf8').replace(/\bdev\b/g, 'renamed'));
		await rowOf(window, /^renamed/).waitFor();
		await shown.waitFor({ state: 'detached' });
		await window.page.locator('.tab', { hasText: /^prod$/ }).click();
	});

	it('names the outage of the API server, and offers the address of etcd', async () => {
		await link('Allow Access to etcd…').click();
		await dialog().getByRole('button', { name: 'Allow', exact: true }).click();
		await drawn(/leader/).waitFor({ timeout: 60_000 });
		await server.stop();
		const headline = webviewOf(window).locator('.top.error h1', { hasText: 'The API server is not responding.' });
		await headline.waitFor();
		await window.screenshot('kubeconfig-outage-live');
		assert.equal(await webviewOf(window).locator('.plane .healthy, .node.leader').count(), 0);
		await link('Diagnose Again').click();
		await webviewOf(window).getByText('Do not restore a snapshot yet').waitFor();
		await headline.waitFor();
		const href = await link('Connect to etcd Directly…').getAttribute('href');
		assert.ok(decodeURIComponent(href ?? '').includes(server.etcd.member(0).clientUrl), href ?? '');
		await webviewOf(window).getByText('Last known client URLs').waitFor();
		await window.screenshot('kubeconfig-outage');
	});
});
