import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startKubeApiServer, type Creatable, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { backupBytes } from '../support/kubernetes-backup.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import {
	foldRow,
	notification,
	openView,
	pointInExplorerMenu,
	runAndPick,
	startWindow,
	toggleRow,
	webviewOf,
} from './workbench.ts';

const owners = { cart: 'worker-1', checkout: 'worker-1', search: 'worker-1' };
const podNameOf = (owner: string) => `${owner}-665b9d7fb-hgqq4`;

/** The API server is real. The test writes what the kubelets and the node controller would. */
describe('A context that is only expanded @release', function () {
	this.timeout(120_000);
	let dir: string;
	let server: KubeApiServer;
	let kubelet: KubeletDouble;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(240_000);
		dir = makeTempDir('e2e-browse');
		const workspace = join(dir, 'work');
		mkdirSync(workspace);
		writeFileSync(join(workspace, 'shop.db'), backupBytes);
		server = await startKubeApiServer();
		kubelet = await startKubelet(server.pki);
		const etcdFlags = ['--client-cert-auth=true'];
		const objectsOf = (name: string) => controlPlaneOf(name, { kubeletPort: kubelet.port, etcdFlags });
		await server.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } });
		await server.create({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: 'shop' } });
		await server.createAll([
			...['cp-1', 'cp-2', 'cp-3'].flatMap(objectsOf),
			...['worker-1', 'worker-2'].map(name => ({ ...objectsOf(name)[0], metadata: { name } })),
			{
				apiVersion: 'rbac.authorization.k8s.io/v1',
				kind: 'ClusterRoleBinding',
				metadata: { name: 'kubeadm:apiserver-kubelet-client' },
				roleRef: { kind: 'ClusterRole', name: 'system:kubelet-api-admin' },
				subjects: [{ kind: 'User', name: 'kube-apiserver-kubelet-client' }],
			},
			...Object.entries(owners).map(([owner, node]) => replicaOf(owner, node)),
			{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'prices', namespace: 'shop' }, data: { tea: '3' } },
		]);
		// Without controllers, nothing removes this taint from a new node.
		for (const name of ['cp-1', 'cp-2', 'cp-3', 'worker-1', 'worker-2']) {
			const taints = name.startsWith('cp')
				? [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }]
				: [];
			await server.request('PATCH', `/api/v1/nodes/${name}`, { spec: { taints } });
		}
		window = await startWindow(
			{
				workspace,
				settings: {
					...{ 'git.enabled': false, 'workbench.startupEditor': 'none', 'remote.autoForwardPorts': false },
					'window.autoDetectColorScheme': true,
					'chat.disableAIFeatures': false,
					// One API server stands for three, on a machine that can be busy.
					'quorum.severity': { 'kubernetes/api-server-missing': 'off', 'kubernetes/etcd-calls-slow': 'off' },
				},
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
		if (this.currentTest?.isFailed()) await window.screenshot(`browse-failed-${this.currentTest.title.slice(0, 16)}`);
	});

	after(async () => {
		await window?.close();
		await kubelet?.close();
		await server?.close();
		removeTempDir(dir);
	});

	const inView = (title: string, text: RegExp) =>
		window.page
			.locator('.pane', { has: window.page.locator('.pane-header', { hasText: title }) })
			.locator('.monaco-list-row', { hasText: text })
			.first();
	const row = (text: RegExp) => inView('Clusters', text);
	const hasIcon = (text: RegExp, icon: string) => row(text).locator(`.codicon-${icon}`).waitFor({ timeout: 40_000 });
	const toggle = (text: RegExp) => toggleRow(row(text));

	async function shoot(name: string): Promise<void> {
		for (const [colorScheme, theme] of [
			['dark', 'vs-dark'],
			['light', 'vs'],
		] as const) {
			await window.page.emulateMedia({ colorScheme });
			await window.page.locator(`.monaco-workbench.${theme}`).waitFor();
			await window.screenshot(`browse-${name}-${colorScheme}`);
		}
	}

	/** Whether the text starts the row, and ends within the side bar at its default width. */
	async function assertReadable(text: RegExp): Promise<void> {
		const [label, bar] = [row(text).locator('.label-name'), window.page.locator('.part.sidebar')];
		const [inner, outer] = [await label.boundingBox(), await bar.boundingBox()];
		assert.ok(inner && outer && outer.width <= 320 && inner.x + inner.width < outer.x + outer.width - 40, `${text}`);
	}

	async function report(isBroken: boolean): Promise<void> {
		const ready = { type: 'Ready', status: isBroken ? 'Unknown' : 'True', lastTransitionTime: timeNow() };
		await server.request('PATCH', '/api/v1/nodes/worker-2/status', { status: { conditions: [ready] } });
		const reasons = { checkout: 'CrashLoopBackOff', search: 'ImagePullBackOff' };
		for (const [owner, reason] of Object.entries(reasons)) {
			const status = statusOf(isBroken ? reason : undefined);
			await server.request('PATCH', `/api/v1/namespaces/shop/pods/${podNameOf(owner)}/status`, { status });
		}
	}

	it('has counts on its closed rows, no empty section and no button', async () => {
		await openView(window);
		await toggle(/^prod/);
		await hasIcon(/^Workloads3 ready/, 'pass');
		await shoot('1-healthy');
		const rows = await window.page.locator('.sidebar .monaco-list-row[aria-level="2"]').allTextContents();
		assert.deepEqual(rows.slice(0, 5), ['etcd3/3', 'Control plane3/3', 'Nodes5/5', 'Workloads3 ready', 'Namespaces']);
		assert.equal(await row(/^(Cluster API|etcd in|Warning events|Diagnose|Connect)/).count(), 0);
		await hasIcon(/^prod/, 'pass');
	});

	it('shows a dead worker and two failing Deployments without a click', async () => {
		await row(/^prod/).hover();
		await row(/^prod/).getByRole('button', { name: 'Show Report' }).click();
		await webviewOf(window).locator('h1').waitFor();
		await report(true);
		await server.create(eventOf('checkout'));
		await hasIcon(/^Nodes4\/5/, 'error');
		await hasIcon(/^Workloads2 failing/, 'error');
		await row(/^Warning events1/).waitFor();
		await hasIcon(/^prod/, 'error');
		await inView('Findings', /^worker-2: Kubelet has stopped reporting/).waitFor();
		await webviewOf(window).locator('.card', { hasText: 'worker-2' }).first().waitFor();
		await webviewOf(window).locator('.card', { hasText: 'search' }).first().waitFor();
		await webviewOf(window).locator('header a.main', { hasText: 'Check the Nodes…' }).waitFor();
		await shoot('2-failing');
	});

	it('starts each failing row with its object, at the default width', async () => {
		await toggle(/^Warning events/);
		await toggle(/^Workloads/);
		await toggle(/^Nodes/);
		const reasons = [/^worker-2not reporting/, /^checkoutCrashLoopBackOff · shop/, /^search-…hgqq4ImagePullBackOff/];
		for (const text of [...reasons, /^checkout.*BackOff · ×3/]) await assertReadable(text);
		assert.equal(await inView('Findings', /^shop\/checkout keeps restarting/).getAttribute('aria-expanded'), null);
		await shoot('3-reasons');
	});

	it('offers an unproved cause to the chat, and has a brief for any other assistant', async () => {
		await webviewOf(window).getByRole('link', { name: 'Investigate in Chat' }).first().click();
		await window.page.locator('.interactive-input-part', { hasText: 'quorum_read_logs' }).waitFor();
		await window.screenshot('browse-chat');
		await (await notification(window, 'Send the prompt')).getByRole('button', { name: 'Copy Brief' }).click();
		await notification(window, 'was copied');
		assert.match(await window.page.evaluate('navigator.clipboard.readText()'), /^# Causes\n> 1\. .*worker-2/m);
		await window.runCommand('View: Toggle Secondary Side Bar Visibility');
	});

	it('says that they have returned, and keeps open rows and the selection', async () => {
		await row(/^worker-1/).click();
		await window.page.locator('.tab.active', { hasText: 'worker-1' }).waitFor();
		await window.page.locator('.tab', { hasText: /^prod/ }).click();
		await report(false);
		await hasIcon(/^Nodes5\/5/, 'pass');
		await hasIcon(/^Workloads3 ready/, 'pass');
		await hasIcon(/^worker-2ready/, 'pass');
		await hasIcon(/^prod/, 'pass');
		assert.equal(await row(/^worker-1/).getAttribute('aria-selected'), 'true');
		await row(/^prodRecovered at/).waitFor();
		await window.page.locator('.sidebar').getByText('No problems found in the live state of prod.').waitFor();
		await webviewOf(window)
			.getByText(/Recovered at/)
			.first()
			.waitFor();
		await shoot('4-recovered');
	});

	async function goTo(typed: string, label: RegExp): Promise<void> {
		await window.page.getByPlaceholder('Type a part of a name').fill(typed);
		await window.page.locator('.quick-input-list .monaco-list-row.focused', { hasText: label }).waitFor();
		await window.screenshot(`browse-go-to-${typed}`);
		await window.page.keyboard.press('Enter');
		await window.page.locator('.sidebar .monaco-list-row.selected', { hasText: label }).waitFor();
	}

	it('goes to an object, and then keeps its namespace current without a click', async () => {
		for (const text of [/^Warning events/, /^Workloads/, /^Nodes/]) await toggle(text);
		await window.runCommand('Quorum: Go to Object');
		await goTo('rice', /^\s*prices/);
		await window.page.locator('.editor-instance .view-line', { hasText: 'tea:' }).waitFor();
		await server.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'stock', namespace: 'shop' } });
		await server.request('DELETE', `/api/v1/namespaces/shop/pods/${podNameOf('cart')}?gracePeriodSeconds=0`);
		await report(true);
		await hasIcon(/^shop$/, 'error');
		await hasIcon(/^Pods2/, 'error');
		await row(/^stock/).waitFor();
		await row(/^ConfigMaps2/).waitFor();
		await shoot('5-namespaces');
	});

	it('keeps a pinned object at the top of the next search', async () => {
		const first = window.page.locator('.quick-input-list .monaco-list-row[data-index="0"]', { hasText: 'stock' });
		await window.runCommand('Quorum: Go to Object');
		await window.page.getByPlaceholder('Type a part of a name').fill('stock');
		await first.getByLabel('Pin', { exact: true }).click();
		await first.getByLabel('Unpin').waitFor();
		await window.page.keyboard.press('Escape');
		await window.runCommand('Quorum: Go to Object');
		await first.getByLabel('Unpin').waitFor();
		await window.page.keyboard.press('Escape');
	});

	it('has the same rows in a backup', async () => {
		await window.page.locator('.sidebar .monaco-list').first().press('Home');
		await foldRow(row(/^prod/), 'closed');
		await window.runCommand('View: Show Explorer');
		await pointInExplorerMenu(window, 'shop.db', 'Open Backup as Cluster');
		await window.page.keyboard.press('Enter');
		await row(/^Workloads2 ready/).waitFor();
		await runAndPick(window, 'Quorum: Go to Object', 'shop.db');
		await goTo('dns deploy', /^\s*coredns/);
		await window.page.locator('.editor-instance .view-line', { hasText: /kind:\sDeployment/ }).waitFor();
		await shoot('6-backup');
	});
});

function timeNow(): string {
	return new Date().toISOString().replace(/\.\d+/, '');
}

function replicaOf(owner: string, nodeName: string): Creatable {
	const name = `${owner}-665b9d7fb`;
	return {
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: {
			name: podNameOf(owner),
			namespace: 'shop',
			labels: { 'pod-template-hash': '665b9d7fb' },
			ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid: name, controller: true }],
		},
		spec: { nodeName, containers: [{ name: 'main', image: 'example.test/shop:1' }] },
		status: statusOf(),
	};
}

function statusOf(reason?: string) {
	const isCrashing = reason === 'CrashLoopBackOff';
	const message = isCrashing ? 'back-off 40s' : 'Failed to pull image "example.test/shop:1": not found';
	const container = {
		...{ name: 'main', image: 'example.test/shop:1', imageID: '', ready: !reason, restartCount: isCrashing ? 3 : 0 },
		state: reason ? { waiting: { reason, message } } : { running: { startedAt: timeNow() } },
		...(isCrashing && { lastState: { terminated: { exitCode: 1, reason: 'Error', finishedAt: timeNow() } } }),
	};
	const conditions = [{ type: 'Ready', status: reason ? 'False' : 'True', lastTransitionTime: timeNow() }];
	return { phase: 'Running', conditions, containerStatuses: [container] };
}

function eventOf(owner: string): Creatable {
	return {
		apiVersion: 'v1',
		kind: 'Event',
		metadata: { name: `${owner}.back-off`, namespace: 'shop' },
		involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace: 'shop', name: podNameOf(owner) },
		...{ type: 'Warning', reason: 'BackOff', message: 'Back-off restarting failed container main', count: 3 },
		...{ firstTimestamp: timeNow(), lastTimestamp: timeNow(), source: { component: 'kubelet', host: 'worker-1' } },
	};
}
