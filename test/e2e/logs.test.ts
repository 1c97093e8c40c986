import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import type { Locator } from 'playwright-core';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startKubeApiServer, type Creatable, type KubeApiServer } from '../support/kube-apiserver.ts';
import { startKubelet, type KubeletDouble } from '../support/kubelet-double.ts';
import { until } from '../support/odd-api-server.ts';
import { controlPlaneOf, grantOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { foldRow, openView, pointInMenu, rowOf, startWindow, untilAtRest, webviewOf } from './workbench.ts';

const pod = 'web-5d8f-x7k2p';
const app = `${pod}/app`;
const member = 'etcd-cp-1/etcd';

describe('The logs and events of a cluster @release', function () {
	this.timeout(120_000);
	let dir: string;
	let cluster: KubeApiServer;
	let kubelet: KubeletDouble;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(240_000);
		dir = makeTempDir('e2e-logs');
		cluster = await startKubeApiServer({ etcd: { names: ['cp-1'], metricsUrls: true }, users: ['viewer'] });
		kubelet = await startKubelet(cluster.pki);
		const etcd = cluster.etcd.member(0);
		kubelet.pods.set('etcd-cp-1', { ports: { 2381: Number(new URL(etcd.metricsUrl ?? '').port) } });
		kubelet.logs.write(member, ...(etcd.log().match(/^\{.*/gm) ?? []));
		kubelet.logs.write(`${pod}/proxy`, 'proxy is ready');
		kubelet.logs.write(
			app,
			'Starting web 2.4.1',
			'DB_PASSWORD=hunter2',
			'\u001b[31mFATAL\u001b[0m no database "orders"',
		);
		kubelet.logs.exit(app);
		await cluster.createAll([
			...controlPlaneOf('cp-1', { kubeletPort: kubelet.port }),
			...grantOf('viewer', [{ apiGroups: [''], resources: ['nodes', 'pods'], verbs: ['get', 'list', 'watch'] }]),
			createPod(),
			createEvent(pod, 'Pulled', 0, 'Container image "shop/web:2.4.1" already present on machine'),
			createEvent(pod, 'BackOff', 9, `Back-off restarting failed container app in pod ${pod}`),
			createEvent('other', 'Unhealthy', 0, 'Readiness probe failed'),
		]);
		const files = [cluster.kubeconfig({ name: 'prod' }), cluster.kubeconfig({ name: 'viewer', user: 'viewer' })];
		const workspace = join(dir, 'work');
		mkdirSync(workspace);
		window = await startWindow({
			workspace,
			settings: {
				...{ 'git.enabled': false, 'remote.autoForwardPorts': false },
				...{ 'window.autoDetectColorScheme': true, 'quorum.metricsWindow': '0' },
			},
			env: {
				XDG_CONFIG_HOME: join(dir, 'config'),
				XDG_STATE_HOME: join(dir, 'state'),
				KUBECONFIG: files.join(delimiter),
			},
		});
		await window.page.locator('.activitybar [aria-label^="Quorum"]').first().waitFor({ timeout: 120_000 });
		await openView(window);
		await window.page.locator('.pane-header', { hasText: 'Findings' }).click();
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot(`logs-failed-${this.currentTest.title.slice(0, 20)}`);
		await window.page.keyboard.press('Escape');
	});

	after(async () => {
		await window?.close();
		await kubelet?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	/** The editor draws only the lines that are in view, with other spaces. */
	const line = (text: string) =>
		window.page.locator('.editor-instance .view-line', { hasText: new RegExp(text.replaceAll(' ', '\\s+')) }).first();
	const item = (text: string | RegExp) =>
		window.page.locator('.quick-input-list .monaco-list-row', { hasText: text }).first();
	const tab = (name: RegExp) => window.page.locator('.tabs-container .tab', { hasText: name }).first();
	const titleButton = (name: string) => window.page.locator(`.editor-actions [aria-label^="${name}"]`).first();
	const podRow = () => rowOf(window, /^web-(5d8f-|…)x7k2p/);

	const choose = async (row: Locator, action: string, result: Locator) => {
		await pointInMenu(window, row, action);
		await window.page.keyboard.press('Enter');
		await result.waitFor();
	};
	const expand = (name: RegExp) => foldRow(rowOf(window, name), 'open');
	const screenshot = async (name: string) => {
		for (const [colorScheme, theme] of [
			['dark', 'vs-dark'],
			['light', 'vs'],
		] as const) {
			await window.page.emulateMedia({ colorScheme });
			await window.page.locator(`.monaco-workbench.${theme}`).waitFor();
			await window.screenshot(`logs-${name}-${colorScheme}`);
		}
	};

	it('gives an assistant the log of a member from the same context, but not that of the application', async () => {
		const client = new Client({ name: 'test', version: '1' });
		const env = { HOME: dir, KUBECONFIG: cluster.kubeconfig({ name: 'assisted' }) };
		await client.connect(new StdioClientTransport({ command: process.execPath, args: ['dist/cli.js', 'mcp'], env }));
		const read = input => client.callTool({ name: 'read_logs', arguments: { context: 'assisted', ...input } });
		try {
			const { structuredContent } = await read({ log: `pod/kube-system/${member}`, contains: 'elected leader' });
			assert.match(structuredContent.lines[0], /elected leader/);
			const [log] = (await read({ contains: app })).structuredContent.applicationLogs;
			assert.match((await read({ log })).content[0].text, /--allow-application-logs/);
		} finally {
			await client.close();
		}
	});

	it('leads from the failing workloads to the error of a crashing pod in two clicks', async () => {
		await expand(/^prod/);
		await expand(/^Workloads/);
		const button = podRow().locator('.action-label[aria-label^="Show Logs"]');
		await untilAtRest(podRow());
		await podRow().hover();
		await button.click();
		await line('FATAL no database').waitFor();
		await line('DB_PASSWORD=\\(removed\\)').waitFor();
		await line('The container has ended: it exited with code 1').waitFor();
		await screenshot('1-crash');
	});

	it('follows the next run, and keeps the end in view unless the user scrolls up', async () => {
		const requests = (from: number, count: number) =>
			Array.from({ length: count }, (_, at) => `request ${from + at} ok ${'/orders'.repeat(20)}`);
		kubelet.logs.write(app, 'Starting web 2.4.1 again');
		await cluster.request('PUT', `/api/v1/namespaces/default/pods/${pod}/status`, createPod(true));
		await line('The container has restarted').waitFor();
		await line('2.4.1 again').waitFor();
		await screenshot('2-follow');
		kubelet.logs.write(app, ...requests(1, 1000));
		await line('request 1000 ok').waitFor();
		kubelet.logs.write(app, ...requests(1001, 100));
		await line('request 1100 ok').click({ position: { x: 5, y: 5 } });
		await window.page.keyboard.press('Control+Home');
		await line('FATAL no database').waitFor();
		kubelet.logs.write(app, ...requests(1101, 100));
		// Nothing in view shows that the lines have arrived.
		await window.page.waitForTimeout(3000);
		assert.ok(await line('FATAL no database').isVisible());
		await window.page.keyboard.press('Control+End');
		await line('request 1200 ok').waitFor();
		kubelet.logs.write(app, ...requests(1201, 6000));
		await line('request 7200 ok').waitFor();
	});

	it('shows the previous run, and reads nothing for a hidden or closed tab', async () => {
		await titleButton('Show Previous Logs').click();
		await line('End of the previous run').waitFor();
		await line('FATAL no database').waitFor();
		await screenshot('3-previous');
		await until('the end of the stream', () => kubelet.logs.followers(app) === 0);
		const before = kubelet.logs.requests.length;
		kubelet.logs.write(app, 'while hidden');
		await window.page.waitForTimeout(3000);
		assert.equal(kubelet.logs.requests.length, before);
		await tab(/app \(prod\)/).click();
		await line('while hidden').waitFor();
		await window.runCommand('View: Close All Editors');
		await until('the end of the stream', () => kubelet.logs.followers(app) === 0);
	});

	it('shows the log of a member as time, level and message, with its problems marked', async () => {
		await expand(/^etcd/);
		await choose(rowOf(window, /^cp-1/), 'Show Logs', line('Following while this tab is visible'));
		const record = { level: 'warn', ts: new Date().toISOString(), caller: 'wal/wal.go:845', msg: 'slow fdatasync' };
		kubelet.logs.write(member, JSON.stringify({ ...record, took: '1.8s', 'expected-duration': '1s' }));
		await line('^\\d{4}-\\S+ warn slow fdatasync \\{"took"').waitFor();
		await window.page.locator('.editor-instance .squiggly-warning').nth(1).waitFor();
		await screenshot('4-member');
		await window.runCommand('View: Focus Problems');
		const filter = window.page.getByPlaceholder(/^Filter \(e\.g/).first();
		await filter.fill('once in this log');
		await window.page.locator('.markers-panel .monaco-list-row', { hasText: /etcd-cp-1 \(prod\)\.log/ }).waitFor();
		await filter.fill('config/');
		await window.page.locator('.markers-panel', { hasText: 'No results found' }).waitFor();
		await window.runCommand('View: Toggle Panel Visibility');
	});

	it('shows the events and the reason of a pod, and copies its name', async () => {
		await cluster.request('PUT', `/api/v1/namespaces/default/pods/${pod}/status`, createPod());
		kubelet.logs.exit(app);
		await choose(podRow(), 'Show Events', line('^BackOff Warning'));
		const text = await window.page.locator('.editor-instance .view-lines').innerText();
		assert.deepEqual(text.match(/^(?:BackOff|Pulled|Unhealthy)/gm), ['BackOff', 'Pulled']);
		await screenshot('5-events');
		await untilAtRest(podRow());
		await podRow().click();
		await line('reason: CrashLoopBackOff').waitFor();
		await window.page.locator('.statusbar', { hasText: '(16 selected)' }).waitFor();
		await pointInMenu(window, podRow(), 'Copy Name');
		await window.screenshot('logs-menu');
		await window.page.keyboard.press('Escape');
		await choose(podRow(), 'Copy Name', window.page.locator('.statusbar', { hasText: `Copied ${pod}` }));
		assert.equal(await window.page.evaluate('navigator.clipboard.readText()'), pod);
		await screenshot('6-object-and-name');
	});

	it('asks for the cluster and the object in the palette, and offers the next step if there is no log', async () => {
		// The tooltip of a row below the pointer would cover the next one.
		const pick = async (text: string | RegExp) => {
			await window.page.mouse.move(1200, 700);
			await item(text).click();
			await window.page.mouse.move(1200, 700);
		};
		const ask = async (context: RegExp, object: RegExp) => {
			await window.runCommand('Quorum: Show Logs');
			await pick(context);
			await pick(object);
		};
		// An API server is no proxy for a node with a loopback address.
		await ask(/^prod/, /^cp-1Node/);
		await item('Check the Nodes…').waitFor();
		await screenshot('7-node');
		await pick('Show Logs of Its Pods…');
		await pick('etcd-cp-1');
		await line('slow fdatasync').waitFor();
		await ask(/^prod/, /^webDeployment/);
		await line('while hidden').waitFor();
		await ask(/^viewer/, new RegExp(pod));
		await item(/Copy Missing RBAC Role.*get pods\/log in default/s).waitFor();
		await screenshot('8-permission');
	});

	it('links the card of a crashing container to its log', async () => {
		await window.runCommand('View: Close All Editors');
		const link = webviewOf(window).getByRole('link', { name: 'Show Logs' }).first();
		await choose(rowOf(window, /^prod/), 'Diagnose Kubernetes Cluster', window.page.locator('iframe.webview.ready'));
		await link.click({ timeout: 60_000 });
		await line('while hidden').waitFor();
	});

	it('merges the logs of all pods of an owner, and follows them', async () => {
		const other = createPod(true);
		await cluster.createAll([{ ...other, metadata: { ...other.metadata, name: 'web-5d8f-b2' } }]);
		kubelet.logs.write('web-5d8f-b2/app', 'second pod starts');
		await expand(/^prod/);
		await expand(/^Workloads/);
		await choose(rowOf(window, /^web.*0\/2/), 'Show Logs', line('Following 2 of 2 pods'));
		for (const [index, log] of ['web-5d8f-b2/app', app, 'web-5d8f-b2/app'].entries()) {
			kubelet.logs.write(log, `turn ${index}`);
			await window.page.waitForTimeout(5);
		}
		await line('b2] turn 2').waitFor();
		const tops = await Promise.all(
			['b2] turn 0', 'x7k2p] turn 1', 'b2] turn 2'].map(async text => (await line(text).boundingBox())?.y),
		);
		assert.deepEqual(
			tops,
			tops.toSorted((a, b) => a - b),
		);
		await screenshot('9-merged');
	});
});

/** A pod of a Deployment whose second container crashes, or has started again and is not ready yet. */
function createPod(isRestarted = false): Creatable {
	const now = new Date().toISOString().replace(/\.\d+/, '');
	const lastState = { terminated: { exitCode: 1, reason: 'Error', finishedAt: now } };
	const waiting = { reason: 'CrashLoopBackOff', message: 'back-off 2m40s restarting failed container' };
	const containers = ['proxy', 'app'].map(name => ({ name, image: `shop/${name}:2.4.1` }));
	const running = { running: { startedAt: now } };
	const ofApp = isRestarted ? { restartCount: 6, state: running } : { restartCount: 5, state: { waiting } };
	return {
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: {
			name: pod,
			namespace: 'default',
			labels: { 'pod-template-hash': '5d8f' },
			ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-5d8f', uid: 'web', controller: true }],
		},
		spec: { nodeName: 'cp-1', containers },
		status: {
			phase: 'Running',
			conditions: [{ type: 'Ready', status: 'False', reason: 'ContainersNotReady' }],
			containerStatuses: [
				{ ...containers[0], imageID: '', ready: true, restartCount: 0, state: running },
				{ ...containers[1], imageID: '', ready: false, lastState, ...ofApp },
			],
		},
	};
}

/** An event is never older than its creation. */
function createEvent(name: string, reason: string, secondsLater: number, message: string): Creatable {
	const at = (seconds: number) => new Date(Date.now() + seconds * 1000).toISOString().replace(/\.\d+/, '');
	return {
		apiVersion: 'v1',
		kind: 'Event',
		metadata: { name: `${name}.${secondsLater}`, namespace: 'default' },
		involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name },
		...{ type: reason === 'Pulled' ? 'Normal' : 'Warning', reason, message, count: 6 },
		...{ firstTimestamp: at(-1200), lastTimestamp: at(secondsLater), source: { component: 'kubelet', host: 'cp-1' } },
	};
}
