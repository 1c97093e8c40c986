import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import type { Locator } from 'playwright-core';
import { defaultKubernetesVersion } from '../../scripts/setup/kubernetes.mjs';
import type { BrowserWindow } from '../support/browser-window.ts';
import { clusterApiObjectOf } from '../support/cluster-api-objects.ts';
import { startKubeApiServer, type Creatable, type KubeApiServer } from '../support/kube-apiserver.ts';
import { KubeStage, type Staged } from '../support/kube-stage.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { freePort } from '../support/ports.ts';
import { controlPlaneOf, grantOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { planOf, pressInPlan } from './plan.ts';
import {
	foldRow,
	notification,
	openFile,
	openView,
	packageDouble,
	pointInMenu,
	rowOf,
	showChecks,
	startWindow,
	toggleRow,
	untilAtRest,
} from './workbench.ts';

describe('A window with kubeconfigs of a healthy, a denied, and an unreachable cluster', () => {
	let dir: string;
	let cluster: KubeApiServer | undefined;
	let kubelet: KubeletDouble | undefined;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(240_000);
		dir = makeTempDir('e2e-kube');
		const etcd = { names: ['cp-1'], tls: true, metricsUrls: true };
		cluster = await startKubeApiServer({ etcd, users: ['nobody', 'viewer'] });
		kubelet = await startKubelet(cluster.pki);
		const member = cluster.etcd.member(0);
		const port = Number(new URL(member.clientUrl).port);
		const metrics = { 2381: Number(new URL(member.metricsUrl ?? '').port) };
		kubelet.pods.set('etcd-cp-1', { ports: { ...metrics, [port]: port }, log: 'elected leader at term 7\n' });
		kubelet.pods.set('etcd-cp-2', { ports: metrics }).set('etcd-cp-3', { ports: metrics });
		const flags = [`--advertise-client-urls=${member.clientUrl}`];
		await cluster.createAll([
			...controlPlaneOf('cp-1', { kubeletPort: kubelet.port, etcdFlags: flags }),
			...controlPlaneOf('cp-2', { kubeletPort: kubelet.port }),
			...grantOf('viewer', [{ apiGroups: [''], resources: ['nodes'], verbs: ['list'] }]),
		]);
		await manage(cluster);
		const healthy = cluster.kubeconfig({ name: 'healthy' });
		const files = [
			healthy,
			cluster.kubeconfig({ name: 'viewer', user: 'viewer' }),
			cluster.kubeconfig({ name: 'denied', user: 'nobody' }),
			cluster.kubeconfig({ name: 'dead', server: `https://127.0.0.1:${await freePort()}` }),
			cluster.kubeconfig({ name: 'signed-out', token: 'wrong' }),
		];
		const workspace = join(dir, 'work');
		mkdirSync(workspace);
		window = await startWindow(
			{
				workspace,
				settings: {
					...{ 'git.enabled': false, 'window.title': '${rootName}' },
					...{ 'quorum.route': 'direct', 'quorum.metricsWindow': '0' },
				},
				otherVsix: await packageDouble('kubernetes-explorer', dir),
				env: {
					...{ XDG_CONFIG_HOME: join(dir, 'config'), KUBECONFIG: files.join(delimiter) },
					...{ STANDIN_CONTEXT: 'healthy', STANDIN_KUBECONFIG: healthy },
				},
			},
			{ width: 1280, height: 900 },
		);
	});

	after(async () => {
		await window?.close();
		await kubelet?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const open = (name: string | RegExp) => toggleRow(rowOf(window, name));

	const fold = (name: RegExp, wanted: 'open' | 'closed') => foldRow(rowOf(window, name), wanted);

	/** A cluster shows its old rows first. All are redrawn when it is live again, and when its diagnosis ends. */
	const untilSettled = (name: string) =>
		rowOf(window, new RegExp(`^${name}(?!.*(connecting…|diagnosing…| ago))`, 's')).waitFor({ timeout: 90_000 });

	const choose = async (row: Locator, action: string) => {
		await row.waitFor({ timeout: 90_000 });
		await pointInMenu(window, row, action);
		await window.page.keyboard.press('Enter');
	};

	const chooseUntil = async (row: Locator, action: string, result: Locator) => {
		await choose(row, action);
		await result.waitFor();
	};

	it('shows the state of each cluster', async function () {
		this.timeout(240_000);
		await openView(window);
		await window.page.locator('.pane-header', { hasText: 'Findings' }).click();
		await open(/^dead/);
		await rowOf(window, /dead.*unreachable/s).waitFor({ timeout: 60_000 });
		await rowOf(window, /TCP connection failed/).waitFor();
		await open(/^signed-out/);
		await rowOf(window, /signed-out.*sign-in required/s).waitFor({ timeout: 60_000 });
		await open(/^denied/);
		await rowOf(window, /does not have permission to list nodes or pods/).waitFor({ timeout: 60_000 });
		await open(/^healthy/);
		await rowOf(window, new RegExp(`healthy.*v${defaultKubernetesVersion}`, 's')).waitFor({ timeout: 60_000 });
		await rowOf(window, /^Nodes2\/2/).waitFor({ timeout: 60_000 });
		await fold(/^Control plane2\/2/, 'open');
		await rowOf(window, /^apiserver.*cp-1/).waitFor();
		await fold(/^etcd\d/, 'open');
		await window.screenshot('kubernetes');
	});

	it('shows new members without a refresh', async function () {
		this.timeout(120_000);
		await rowOf(window, /^cp-2.*responds/).waitFor({ timeout: 60_000 });
		await cluster?.createAll(controlPlaneOf('cp-3', { kubeletPort: kubelet?.port ?? 0 }));
		await rowOf(window, /^cp-3.*responds/).waitFor({ timeout: 60_000 });
		await rowOf(window, /^etcd3\/3/).waitFor();
		await rowOf(window, /^Control plane3\/3/).waitFor();
		await fold(/^Control plane/, 'closed');
	});

	it('opens the log and the manifest of an etcd pod, or says how to get the log', async function () {
		this.timeout(120_000);
		const line = (text: RegExp) => window.page.locator('.editor-instance .view-line', { hasText: text }).first();
		// An editor that takes the focus late would close the next menu.
		const focused = window.page.locator('.editor-instance .monaco-editor.focused');
		await chooseUntil(rowOf(window, /^cp-1.*responds/), 'Show Logs', line(/elected\sleader\sat\sterm\s7/));
		await focused.waitFor();
		const manifest = window.page.locator('.tab.active', { hasText: /Pod.*etcd-cp-1/ });
		await chooseUntil(rowOf(window, /^cp-1.*responds/), 'Open Manifest', manifest);
		await focused.waitFor();
		const offer = window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'crictl logs' });
		await chooseUntil(rowOf(window, /^cp-2.*responds/), 'Show Logs', offer);
		await window.screenshot('member-without-log');
		await window.page.keyboard.press('Escape');
	});

	it('ends the watches of a collapsed cluster and of a hidden view, and starts them again', async function () {
		this.timeout(120_000);
		// The API server does not watch this kind itself.
		const watches = async () => {
			const { body = '' } = (await cluster?.request('GET', '/metrics')) ?? {};
			const lines = body.matchAll(/^apiserver_longrunning_requests\{.*resource="cronjobs".*verb="WATCH".* (\d+)$/gm);
			return [...lines].reduce((sum, [, count]) => sum + Number(count), 0);
		};
		const awaitWatches = async (count: number) => {
			while ((await watches()) !== count) await window.page.waitForTimeout(200);
		};
		await awaitWatches(1);
		await window.runCommand('View: Show Explorer');
		await awaitWatches(0);
		await openView(window);
		await awaitWatches(1);
		await fold(/^healthy/, 'closed');
		await awaitWatches(0);
		await fold(/^healthy/, 'open');
		await awaitWatches(1);
		await untilSettled('healthy');
	});

	it('saves the client certificate for etcd', async function () {
		this.timeout(120_000);
		await choose(rowOf(window, /^healthy/), 'Set etcd Client Certificates');
		const { cert = '', key = '', ca = '' } = cluster?.etcd.tls ?? {};
		for (const [index, path] of [cert, key, ca].entries()) {
			// The input box of the previous step may still be open.
			await window.page.locator('.quick-input-title', { hasText: `(${index + 1}/3)` }).waitFor();
			await window.page.locator('.quick-input-widget input:visible').fill(path);
			await window.page.keyboard.press('Enter');
		}
		await notification(window, 'Quorum uses these certificates for the etcd of');
		// The next poll asks etcd with them, and redraws the cluster.
		await rowOf(window, /^cp-1.*leader/).waitFor({ timeout: 60_000 });
	});

	it('groups and filters events', async function () {
		this.timeout(120_000);
		await cluster?.createAll([eventOf('web-1', 'BackOff'), eventOf('web-2', 'Unhealthy')]);
		// The API server can add a warning of its own.
		await fold(/^Warning events[2-9]/, 'open');
		await rowOf(window, /^web-1BackOff · ×4/).waitFor({ timeout: 60_000 });
		const section = await untilAtRest(rowOf(window, /^Warning events/));
		await section.hover();
		await section.locator('.action-label[aria-label^="Filter Events"]').click();
		const input = window.page.locator('.quick-input-widget input').first();
		await input.waitFor({ timeout: 60_000 });
		await input.fill('severity:warning reason:Unhealthy');
		await input.press('Enter');
		await rowOf(window, /^Events.*severity:warning reason:Unhealthy/s).waitFor({ timeout: 60_000 });
		await rowOf(window, /^web-1BackOff/).waitFor({ state: 'detached', timeout: 60_000 });
		await rowOf(window, /^web-2Unhealthy.*×4/s).waitFor({ timeout: 60_000 });
		await window.screenshot('kubernetes-events');
	});

	it('diagnoses the cluster, and lists what it could not check', async function () {
		this.timeout(120_000);
		await showChecks(window);
		await choose(rowOf(window, /^healthy/), 'Diagnose Kubernetes Cluster');
		await rowOf(window, /^Checks.*unknown/).waitFor({ timeout: 90_000 });
		// Only etcd reports its leader, so the client certificate was used.
		await rowOf(window, /cp-1.*leader/s).waitFor({ timeout: 30_000 });
		await window.screenshot('kubernetes-diagnosed');
	});

	it('has one section of nodes, and no row that is a button', async () => {
		assert.equal(await rowOf(window, /^(Check the Nodes|Diagnose|Connect|Try Again)/).count(), 0);
		assert.equal(await window.page.locator('.sidebar .monaco-list-row', { hasText: /^Nodes/ }).count(), 1);
	});

	it('copies the missing RBAC role', async function () {
		this.timeout(120_000);
		await fold(/^healthy/, 'closed');
		await open(/^viewer/);
		await rowOf(window, new RegExp(`viewer.*v${defaultKubernetesVersion}`, 's')).waitFor({ timeout: 60_000 });
		await choose(rowOf(window, /^viewer/), 'Diagnose Kubernetes Cluster');
		await rowOf(window, /^Checks.*unknown/).waitFor({ timeout: 90_000 });
		await untilSettled('viewer');
		await choose(rowOf(window, /^Checks.*unknown/), 'Copy Missing RBAC Role');
		await notification(window, 'The role was copied.');
	});

	it('creates the missing RBAC role with the permissions of another context, and diagnoses again', async function () {
		this.timeout(120_000);
		const unknown = (await rowOf(window, /^Checks.*unknown/).textContent()) ?? '';
		await choose(rowOf(window, /^Checks.*unknown/), 'Create Missing RBAC Role');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: /^healthy/ }).click();
		const plan = planOf(window, 'Grant permissions on cluster healthy?');
		await plan.waitFor({ timeout: 30_000 });
		assert.match(await plan.innerText(), /viewer can list .* in the whole cluster/);
		await window.screenshot('grant-role');
		await pressInPlan(window, 'Run Plan');
		// More checks can run now.
		await rowOf(window, unknown).waitFor({ state: 'detached', timeout: 60_000 });
		await rowOf(window, /^Checks.*unknown/).waitFor({ timeout: 60_000 });
		await untilSettled('viewer');
	});

	it('asks before it creates a client certificate for the etcd of a workload cluster', async function () {
		this.timeout(240_000);
		await fold(/^viewer/, 'closed');
		await fold(/^healthy/, 'open');
		await untilSettled('healthy');
		await fold(/^Cluster API/, 'open');
		const countClusters = () => rowOf(window, /^healthy/).getAttribute('aria-setsize');
		const before = await countClusters();
		await choose(rowOf(window, /^Cluster\/prod/), 'Open Workload Cluster');
		// The new row is out of sight, and VS Code draws all rows again to add it.
		while ((await countClusters()) === before) await window.page.waitForTimeout(100);
		await fold(/^healthy/, 'closed');
		const workload = rowOf(window, /^fleet\/prod/);
		await workload.waitFor({ timeout: 60_000 });
		await choose(workload, 'Diagnose with Temporary Client Certificate');
		const dialog = window.page.locator('.monaco-dialog-box', { hasText: 'fleet/prod-etcd' });
		await dialog.waitFor({ timeout: 30_000 });
		await window.screenshot('client-certificate');
		await dialog.getByRole('button', { name: 'Create Certificate and Diagnose' }).click();
		await rowOf(window, /^Checks/).waitFor({ timeout: 90_000 });
		await untilSettled('fleet/prod');
		await fold(/^etcd\d/, 'open');
		await rowOf(window, /cp-1.*leader/s).waitFor({ timeout: 30_000 });
	});

	it('refuses a plan for a workload cluster, whose file leads to the management cluster', async function () {
		this.timeout(120_000);
		const question = window.page.getByPlaceholder('Select an operation for cp-1');
		await chooseUntil(rowOf(window, /cp-1.*leader/s), 'Run Member Maintenance', question);
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'Defragment' }).click();
		await planOf(window, 'Add the kubeconfig of this workload cluster').waitFor({ timeout: 60_000 });
		await pressInPlan(window, 'Cancel');
	});

	it('adds etcd members to the Kubernetes extension through its API', async function () {
		this.timeout(120_000);
		await window.page.locator('.activitybar .action-item', { has: window.page.getByLabel('Other Kubernetes') }).click();
		await open(/^healthy/);
		await open(/^etcd members/);
		await rowOf(window, /cp-1.*leader/s).waitFor({ timeout: 60_000 });
		await window.screenshot('other-explorer');
	});

	it('shows in the preview of a kubeadm file what would change in its cluster', async function () {
		this.timeout(120_000);
		const file = join(dir, 'work', 'kubeadm.yaml');
		const head = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: v1.36.3\n';
		writeFileSync(file, `${head}controlPlaneEndpoint: ${new URL(cluster?.url ?? '').host}\n`);
		await openFile(window, 'kubeadm.yaml');
		await window.page.locator('.codelens-decoration a', { hasText: 'Preview Control Plane' }).first().click();
		for (const line of [/Compared\swith\swhat\s(?:runs|ran)\sin\shealthy/, /\+\setcd\s--data-dir=/]) {
			await window.page.locator('.view-line', { hasText: line }).first().waitFor();
		}
		await window.screenshot('preview-changes');
		await window.runCommand('View: Close All Editors');
		rmSync(file);
	});

	it('shows that the API server has stopped', async function () {
		this.timeout(120_000);
		await openView(window);
		await fold(/^fleet\/prod/, 'closed');
		await fold(/^healthy/, 'open');
		await untilSettled('healthy');
		await fold(/^Nodes/, 'open');
		await rowOf(window, /^cp-1.*control-plane/).waitFor();
		await cluster?.stop();
		await rowOf(window, /^healthy.*API server is not responding/)
			.locator('.codicon-error, .codicon-debug-disconnect')
			.waitFor();
		await window.page.locator('.sidebar .codicon-pass').first().waitFor({ state: 'detached' });
		const plane = rowOf(window, /^Control planeAPI server: no response/);
		await plane.hover();
		await plane.getByRole('button', { name: 'Check the Nodes…' }).waitFor();
		await window.screenshot('api-server-stopped');
	});

	it('filters the contexts in the Kubernetes view, which is hidden by default', async () => {
		const { page } = window;
		await window.runCommand('Quorum: Focus on Kubernetes View');
		await page.locator('.pane-header', { hasText: 'Kubernetes' }).hover();
		await page.getByRole('button', { name: 'Filter Contexts…' }).click();
		await page.locator('.quick-input-widget input:visible').fill('Signed');
		await page.keyboard.press('Enter');
		const pane = page.locator('.pane', { hasText: /^Kubernetes.*Showing contexts that match "signed"/s });
		await pane.locator('.monaco-list-row[aria-level="1"][aria-setsize="1"]', { hasText: 'signed-out' }).waitFor();
		await window.screenshot('contexts-filtered');
	});
});

/** Makes the cluster a management cluster of Cluster API that manages itself, with its etcd CA in a secret. */
async function manage(cluster: KubeApiServer): Promise<void> {
	const { pki } = cluster.etcd;
	const kubeconfig = readFileSync(cluster.kubeconfig({ name: 'inside' }), 'utf8').replace(
		/certificate-authority: (.*)/,
		(_, file: string) => `certificate-authority-data: ${readFileSync(file).toString('base64')}`,
	);
	const secret = (name: string, fields: Readonly<Record<string, string>>): Creatable => ({
		apiVersion: 'v1',
		kind: 'Secret',
		metadata: { name, namespace: 'fleet' },
		data: Object.fromEntries(
			Object.entries(fields).map(([key, value]) => [key, Buffer.from(value).toString('base64')]),
		),
	});
	const prod: Staged = [['clusters', [clusterApiObjectOf('Cluster', 'prod', {})]]];
	await new KubeStage(cluster).define(prod);
	await cluster.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'fleet' } });
	await new KubeStage(cluster).put(prod);
	await cluster.createAll([
		secret('prod-kubeconfig', { value: kubeconfig }),
		secret('prod-etcd', {
			'tls.crt': readFileSync(pki?.ca.cert ?? '', 'utf8'),
			'tls.key': readFileSync(pki?.ca.key ?? '', 'utf8'),
		}),
	]);
}

function eventOf(pod: string, reason: string): Creatable {
	const at = new Date().toISOString().replace(/\.\d+/, '');
	return {
		apiVersion: 'v1',
		kind: 'Event',
		metadata: { name: `${pod}.${reason.toLowerCase()}`, namespace: 'default' },
		involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: pod, uid: `uid-${pod}` },
		...{ type: 'Warning', reason, message: 'it does not work', count: 4, firstTimestamp: at, lastTimestamp: at },
		source: { component: 'kubelet', host: 'cp-1' },
	};
}
