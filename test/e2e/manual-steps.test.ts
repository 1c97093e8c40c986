import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { createEtcdPods } from '../support/etcd-in-pods.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { startSshHosts, type SshHosts } from '../support/ssh-hosts.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { planOf, pressInPlan } from './plan.ts';
import { foldRow, openView, pointInMenu, rowOf, runAndPick, startWindow, webviewOf } from './workbench.ts';

const inShop = (name: string) => ({ name, namespace: 'shop' });
const prices = { apiVersion: 'v1', kind: 'ConfigMap', metadata: inShop('prices'), data: { tea: '3' } };
const stock = { apiVersion: 'v1', kind: 'ConfigMap', metadata: inShop('stock') };
const pathOf = (name: string) => `/api/v1/namespaces/shop/configmaps/${name}`;

/** The kubelet is a double, so the test writes the status of pods. The host of sshd sees the data directory of the member. */
describe('A window with a kubeconfig and SSH to the node @release', function () {
	this.timeout(90_000);
	let dir: string;
	let server: KubeApiServer;
	let kubelet: KubeletDouble;
	let hosts: SshHosts;
	let window: BrowserWindow;

	const nameUser = (user: string) =>
		writeFileSync(
			join(dir, 'work', 'nodes.json'),
			JSON.stringify([{ host: 'cp-1', user, ssh_config: hosts.configFile }]),
		);

	before(async function () {
		this.timeout(180_000);
		dir = makeTempDir('e2e-manual');
		mkdirSync(join(dir, 'work'));
		server = await startKubeApiServer({ etcd: { names: ['cp-1'], tls: true, metricsUrls: true }, isStacked: true });
		kubelet = await startKubelet(server.pki);
		await createEtcdPods(server, kubelet, server.etcd, kubelet.port, path => path);
		await server.createAll([{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } }, prices, stock]);
		hosts = await startSshHosts({ names: ['cp-1'], programs: {} });
		nameUser('ops');
		window = await startWindow(
			{
				workspace: join(dir, 'work'),
				settings: { 'git.enabled': false, 'quorum.metricsWindow': '0', 'quorum.timeout': '20s' },
				env: {
					XDG_CONFIG_HOME: join(dir, 'config'),
					XDG_STATE_HOME: join(dir, 'state'),
					KUBECONFIG: server.kubeconfig({ name: 'prod' }),
				},
			},
			{ width: 1400, height: 900 },
		);
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot(`manual-failed-${this.currentTest.title.slice(0, 26)}`);
	});

	after(async () => {
		await window?.close();
		await hosts?.close();
		await kubelet?.close();
		await server?.close();
		removeTempDir(dir);
	});

	const link = (name: string) => webviewOf(window).getByRole('link', { name, exact: true });
	const pick = (text: string | RegExp) => window.page.locator('.quick-input-list .monaco-list-row', { hasText: text });
	const terminal = (text: RegExp) => window.page.locator('.terminal .xterm-rows:visible', { hasText: text });

	const setNodeReady = (status: string) =>
		server.request('PATCH', '/api/v1/nodes/cp-1/status', { status: { conditions: [{ type: 'Ready', status }] } });

	async function approveSnapshot(): Promise<void> {
		await window.runCommand('Quorum: Save Snapshot');
		await pressInPlan(window, 'Allow for This Plan');
		await pressInPlan(window, 'Unlock for This Plan');
		await pressInPlan(window, 'Run Plan');
	}

	it('types the command of a card for its host, and leaves Enter to the user', async () => {
		// The host has no container runtime, which Quorum cannot repair.
		await hosts.run('cp-1', 'systemctl stop kubelet');
		await setNodeReady('Unknown');
		await openView(window);
		await runAndPick(window, 'Quorum: Check the Nodes', 'prod');
		await window.page.locator('.quick-input-title', { hasText: 'Check the Nodes of prod' }).waitFor();
		await window.page.locator('.quick-input-box input').fill('nodes.json');
		await window.page.locator('.quick-input-message', { hasText: 'only reads' }).waitFor();
		await window.page.keyboard.press('Enter');
		await link('Run in Terminal').first().click({ timeout: 30_000 });
		await terminal(/ssh\s-t\s-F.*-l\sops\s--\scp-1\s'sudo\s/s).waitFor();
		await window.screenshot('manual-card');
		await setNodeReady('True');
		await window.runCommand('Terminal: Kill All Terminals');
	});

	it('downloads a snapshot that is saved on the node, and lists it under the context', async () => {
		await approveSnapshot();
		await planOf(window, 'Save a snapshot of cp-1: completed').waitFor({ timeout: 30_000 });
		assert.deepEqual(readdirSync(server.etcd.member(0).dataDir), ['member']);
		await foldRow(rowOf(window, /^prod/), 'open');
		await rowOf(window, /^Snapshots1, newest/).waitFor();
		await window.screenshot('manual-snapshot');
		await pressInPlan(window, 'Close');
	});

	it('types the command of a manual step of a plan, which runs on the node only after Enter', async () => {
		const ran = join(dir, 'ran');
		const bin = join(hosts.host('cp-1').folder, 'bin');
		writeFileSync(join(bin, 'df'), `#!/bin/sh\n[ "$1" != -h ] || touch ${ran}\nexec /bin/df "$@"\n`, { mode: 0o755 });
		// The plan cannot tell which node this is, so it cannot check the space itself.
		writeFileSync(join(bin, 'awk'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
		await approveSnapshot();
		await pressInPlan(window, 'Run in Terminal');
		await terminal(/cp-1\s'sudo\sdf\s-h/s).waitFor();
		await window.screenshot('manual-plan');
		assert.equal(existsSync(ran), false);
		await window.page.keyboard.press('Enter');
		await terminal(/Mounted\son/).waitFor();
		assert.equal(existsSync(ran), true);
		await window.runCommand('Terminal: Kill All Terminals');
		await pressInPlan(window, 'Cancel');
		await pressInPlan(window, 'Close');
	});

	it('restores the missing object of a card from that snapshot, and no other', async () => {
		await Promise.all(['prices', 'stock'].map(name => server.request('DELETE', pathOf(name))));
		const waiting = { reason: 'CreateContainerConfigError', message: 'configmap "prices" not found' };
		const container = { name: 'web', image: 'web:1' };
		const startTime = new Date(Date.now() - 3_600_000).toISOString();
		await server.createAll([
			{ apiVersion: 'v1', kind: 'ServiceAccount', metadata: inShop('default') },
			{
				apiVersion: 'v1',
				kind: 'Pod',
				metadata: inShop('web'),
				spec: { nodeName: 'cp-1', containers: [{ ...container, envFrom: [{ configMapRef: { name: 'prices' } }] }] },
				status: {
					...{ phase: 'Pending', startTime },
					conditions: [{ type: 'Ready', status: 'False', lastTransitionTime: startTime }],
					containerStatuses: [{ ...container, imageID: '', ready: false, restartCount: 0, state: { waiting } }],
				},
			},
		]);
		await pointInMenu(window, rowOf(window, /^prod/), 'Diagnose Kubernetes Cluster');
		await window.page.keyboard.press('Enter');
		await link('Restore This Object…').first().click({ timeout: 30_000 });
		await pick(/snapshot \d{8}T/).waitFor();
		await window.screenshot('manual-restore');
		await pick(/snapshot \d{8}T/).click();
		await pressInPlan(window, 'Run Plan');
		await planOf(window, 'Restore deleted objects: completed').waitFor();
		assert.deepEqual(JSON.parse((await server.request('GET', pathOf('prices'))).body).data, prices.data);
		await assert.rejects(server.request('GET', pathOf('stock')), /: 404 /);
	});

	it('lists what else the cluster lacks, with check boxes', async () => {
		await pressInPlan(window, 'Close');
		await pointInMenu(window, rowOf(window, /^\d{8}T.*backup of/s), 'Diagnose Kubernetes Cluster');
		await window.page.keyboard.press('Enter');
		await link('Restore Missing Objects…').click();
		await pick(/^prod/).click();
		await pick('ConfigMap/shop/stock').click();
		assert.equal(await pick('ConfigMap/shop/prices').count(), 0);
		await window.screenshot('manual-missing');
		await window.page.keyboard.press('Enter');
		await pressInPlan(window, 'Run Plan');
		await planOf(window, /completed.*stock/s).waitFor();
		assert.equal((await server.request('GET', pathOf('stock'))).status, 200);
	});
});
