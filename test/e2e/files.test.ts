import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Locator } from 'playwright-core';
import { checks } from '../../src/etcd/checks/index.ts';
import { startMs } from '../../src/kubernetes/analysis/backends.ts';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster, type Member } from '../support/etcd-cluster.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { controlPlaneOf } from '../support/quorum-kubernetes.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { foldRow, openView, pointInMenu, rowOf, startWindow, webviewOf } from './workbench.ts';

const quotaBytes = 16 * 1024 * 1024;

/** On a busy machine, these findings would push the others out of the view. */
const quiet = Object.fromEntries(checks.filter(({ id }) => id.includes('slow')).map(({ id }) => [id, 'off']));

/** Both clusters are made from this template, with the same member names. */
const podOf = ({ name, clientUrl, peerUrl }: Member, quota: number) => `apiVersion: v1
kind: Pod
metadata: {name: etcd, namespace: kube-system, labels: {component: etcd}}
spec:
  containers:
  - name: etcd
    command:
    - etcd
    - --name=${name}
    - --advertise-client-urls=${clientUrl}
    - --initial-advertise-peer-urls=${peerUrl}
    - --quota-backend-bytes=${quota}
`;

const kubeadm =
	'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nclusterName: kubernetes\netcd:\n  local: {}\n';

describe('A window with the files of two clusters @release', function () {
	this.timeout(120_000);

	let dir: string;
	let production: Cluster | undefined;
	let nodeCreatedAt = 0;
	let staging: KubeApiServer | undefined;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(240_000);
		dir = makeTempDir('e2e-files');
		production = await startCluster({ names: ['cp-1', 'cp-2', 'cp-3'], quotaBytes });
		staging = await startKubeApiServer({ etcd: { names: ['cp-1'] } });
		await production.fill({ bytes: 13.5 * 1024 * 1024 });
		await production.etcdctl(['defrag'], { endpoint: production.endpoints.join(',') });
		const conditions = [{ type: 'Ready', status: 'False', reason: 'KubeletNotReady', message: 'PLEG is not healthy' }];
		await staging.createAll([
			...controlPlaneOf('cp-1', { etcdFlags: [`--advertise-client-urls=${staging.etcd.endpoints[0]}`] }),
			{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'worker-1' }, status: { conditions } },
		]);
		nodeCreatedAt = Date.now();
		const connections = [
			{ name: 'production', endpoints: production.endpoints },
			{ name: 'staging', endpoints: staging.etcd.endpoints },
		];
		const files = [
			// Sorted by path, the file of staging is the first for cp-1.
			['work/etcd/a-staging.yaml', podOf(staging.etcd.member(0), 2 * 1024 ** 3)],
			...production.members.map(each => [`work/etcd/prod-${each.name}.yaml`, podOf(each, quotaBytes)]),
			['work/kubeadm.yaml', kubeadm],
			['config/quorum/connections.json', JSON.stringify(connections)],
		];
		for (const [path = '', text = ''] of files) {
			mkdirSync(dirname(join(dir, path)), { recursive: true });
			writeFileSync(join(dir, path), text);
		}
		window = await startWindow(
			{
				workspace: join(dir, 'work'),
				settings: { 'git.enabled': false, 'quorum.metricsWindow': '0', 'quorum.severity': quiet },
				env: { XDG_CONFIG_HOME: join(dir, 'config'), KUBECONFIG: staging.kubeconfig({ name: 'shop' }) },
			},
			{ width: 1400, height: 1100 },
		);
		window.page.setDefaultTimeout(40_000);
	});

	afterEach(async function () {
		await window?.screenshot(`files-${this.currentTest?.title.replace(/\W+/g, '-').slice(0, 40)}`);
	});

	after(async () => {
		await window?.close();
		await Promise.all([production?.close(), staging?.close()]);
		removeTempDir(dir);
	});

	const page = () => webviewOf(window);
	const card = (title: string): Locator => page().locator('.card', { hasText: title }).first();
	const tab = (name: string): Locator => window.page.locator('.tabs-container .tab', { hasText: name });
	const markers = (text: string | RegExp): Locator =>
		window.page.locator('.markers-panel .monaco-list-row', { hasText: text });

	async function diagnose(name: string): Promise<void> {
		await window.runCommand('Quorum: Diagnose etcd');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: name }).first().click();
		await tab(name).waitFor();
		await page()
			.getByText(/Files of this cluster: /)
			.waitFor();
	}

	/** The filter applies after a delay, so rows of the former one can still be there. */
	async function showOnlyMarkers(filter: string): Promise<void> {
		await window.runCommand('Problems: Focus on Problems View');
		await window.page.getByPlaceholder(/^Filter \(e\.g\. text/).fill(filter);
	}

	/** Waits until the cursor is on a line with this text. */
	async function cursorIsAt(file: string, text: RegExp, deadline = Date.now() + 30_000): Promise<void> {
		await tab(file).and(window.page.locator('.active')).waitFor();
		const number = window.page.locator('.editor-instance .active-line-number');
		for (const line of await window.page.locator('.editor-instance .view-line', { hasText: text }).all()) {
			if (Math.abs(((await line.boundingBox())?.y ?? -9) - ((await number.boundingBox())?.y ?? 9)) < 3) return;
		}
		assert.ok(Date.now() < deadline, `The cursor is not at ${text}.`);
		return cursorIsAt(file, text, deadline);
	}

	it('puts the findings of each cluster on its own files', async () => {
		await openView(window);
		await diagnose('staging');
		await page().getByText('Files of this cluster: 1 of 5.').waitFor();
		await diagnose('production');
		await page().getByText('Files of this cluster: 3 of 5.').waitFor();
		const text = (await page().locator('body').textContent()) ?? '';
		assert.doesNotMatch(text, /a-staging|does not match the running etcd|kubeadm\.yaml:\d/);
		await showOnlyMarkers('production:');
		await markers('prod-cp-1.yaml').waitFor();
		await markers(/a-staging\.yaml|kubeadm\.yaml/)
			.first()
			.waitFor({ state: 'detached' });
		await showOnlyMarkers('staging:');
		await markers('a-staging.yaml').waitFor();
		await markers(/prod-cp|kubeadm\.yaml/)
			.first()
			.waitFor({ state: 'detached' });
	});

	it('asks once about a file without evidence, and lets the user change the answer', async () => {
		const question = page().locator('p', { hasText: 'Does kubeadm.yaml belong to this cluster?' });
		await question.getByRole('link', { name: 'Yes' }).click();
		await page().getByText('Files of this cluster: 4 of 5.').waitFor();
		await page().getByRole('link', { name: 'Choose Files…' }).click();
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'kubeadm.yaml' }).click();
		await window.screenshot('files-choose');
		await window.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
		await page().getByText('Files of this cluster: 3 of 5.').waitFor();
		assert.equal(await question.count(), 0);
	});

	it('ignores a finding in all views together', async () => {
		const quota = card('Database is filling its space quota').locator('li');
		await showOnlyMarkers('quota-near-limit');
		await markers('prod-cp-1.yaml').waitFor();
		await foldRow(rowOf(window, /^cp-\d \+2: Database is filling/), 'open');
		const row = rowOf(window, /cp-1\s*uses \d+ %/);
		await pointInMenu(window, row, 'Ignore Here');
		await window.page.keyboard.press('Enter');
		await cursorIsAt('prod-cp-1.yaml', /quorum-ignore/);
		await markers('prod-cp-1.yaml').waitFor({ state: 'detached' });
		await rowOf(window, /^cp-\d \+1: Database size is close/).waitFor();
		await row.waitFor({ state: 'detached' });
		await window.runCommand('File: Save');
		await tab('production').click();
		await quota.locator('a.place', { hasText: 'prod-cp-2.yaml' }).waitFor({ state: 'attached' });
		assert.equal(await quota.locator('a.place', { hasText: 'prod-cp-1.yaml' }).count(), 0);
	});

	it('marks a member while it is stopped', async () => {
		const marker = markers(/production: cp-3.*etcd\/member-unreachable/s).first();
		await showOnlyMarkers('member-unreachable');
		await production?.member(2).kill();
		await marker.waitFor();
		await window.screenshot('files-member-stopped');
		await production?.member(2).restart();
		await marker.waitFor({ state: 'detached' });
	});

	it('leads from a finding without a file to its line in the Node', async () => {
		// A younger node may still start, so it has no cause, and its marker another grade.
		await window.page.waitForTimeout(Math.max(0, nodeCreatedAt + startMs - Date.now()));
		await diagnose('shop');
		await showOnlyMarkers('node-not-ready');
		await markers('Node.worker-1.yaml').waitFor();
		await page().locator('a.place', { hasText: 'Node/worker-1' }).first().click();
		await cursorIsAt('Node.worker-1.yaml', /status:\s"False"/);
		await window.page.locator('.editor-instance .squiggly-warning').waitFor();
	});

	it('keeps the Node and the answers after a reload in an outage', async () => {
		// In this order, because a poll that sees the outage would be the state that is restored.
		await window.reload();
		await staging?.stop();
		await tab('shop').click();
		await page().locator('a.place', { hasText: 'Node/worker-1' }).first().click();
		await cursorIsAt('Node.worker-1.yaml', /status:\s"False"/);
		await window.page.locator('.view-line', { hasText: /Last\sknown\sstate/ }).waitFor();
		await window.page.locator('.editor-instance .squiggly-warning').waitFor();
		await window.screenshot('files-last-known-node');
		await tab('production').click();
		await page().getByText('Files of this cluster: 3 of 5.').waitFor();
		assert.equal(await page().getByText('belong to this cluster?').count(), 0);
	});
});
