import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { chooseEditConfiguration, saveUntil } from './rollout.ts';
import {
	notification,
	openFile,
	openView,
	photographInBothThemes,
	pointInMenu,
	rowOf,
	startWindow,
	waitForLens,
} from './workbench.ts';

const configuration = `apiServer:
  extraArgs:
  - name: event-ttl
    value: 2h
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
networking:
  serviceSubnet: 10.96.0.0/12
`;
const kubelet = `apiVersion: kubelet.config.k8s.io/v1beta1
cgroupDriver: systemd
kind: KubeletConfiguration
maxPods: 110
`;
const withPatches = `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
patches:
  directory: /etc/kubernetes/overrides
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: other
kubernetesVersion: v1.34.3
`;
const patch =
	'spec:\n  containers:\n  - name: kube-apiserver\n    args: [--authentication-config=/etc/kubernetes/pki/a]\n';

describe('A kubeadm file in the editor', function () {
	this.timeout(180_000);
	let dir: string;
	let workspace: string;
	let cluster: KubeApiServer;
	let window: BrowserWindow;

	const configMap = (name: string, data: Record<string, string>) => ({
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: { name, namespace: 'kube-system' },
		data,
	});

	before(async () => {
		dir = makeTempDir('e2e-cluster-file');
		workspace = join(dir, 'work');
		mkdirSync(join(workspace, 'new/overrides'), { recursive: true });
		writeFileSync(join(workspace, 'new/patched.yaml'), withPatches);
		writeFileSync(join(workspace, 'new/overrides/kube-apiserver.yaml'), patch);
		cluster = await startKubeApiServer();
		await cluster.createAll([
			configMap('kubeadm-config', { ClusterConfiguration: configuration }),
			configMap('kubelet-config', { kubelet }),
		]);
		window = await startWindow({
			workspace,
			settings: { 'git.enabled': false, 'editor.quickSuggestions': false, 'quorum.metricsWindow': '0' },
			env: { KUBECONFIG: cluster.kubeconfig({ name: 'prod' }) },
		});
		await openView(window);
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window?.screenshot(`cluster-file-failed-${this.currentTest.title}`);
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	async function retype(line: RegExp, old: string, text: string): Promise<void> {
		const { keyboard } = window.page;
		await window.page.locator('.view-line', { hasText: line }).click({ position: { x: 20, y: 8 } });
		await keyboard.press('End');
		for (const _letter of old) await keyboard.press('Backspace');
		await keyboard.type(text, { delay: 30 });
	}

	async function until<T>(read: () => Promise<T>, expected: T): Promise<void> {
		const deadline = Date.now() + 45_000;
		while (JSON.stringify(await read()) !== JSON.stringify(expected) && Date.now() < deadline) {
			await window.page.waitForTimeout(200);
		}
		assert.deepEqual(await read(), expected);
	}

	/** The values in the notes behind the lines, which VS Code draws with CSS. */
	async function readNotes(): Promise<string[]> {
		const notes = await window.page
			.locator('.view-line span[class*="TextEditorDecorationType"]')
			.evaluateAll(all => all.map(each => each.ownerDocument.defaultView.getComputedStyle(each, '::after').content));
		return notes.flatMap(note => /prod: (.*)"/.exec(note)?.[1] ?? []).sort();
	}

	async function readWarnings(): Promise<string[]> {
		const rows = window.page.locator('.markers-panel .monaco-list-row:has(.codicon-warning)');
		return (await rows.allInnerTexts()).flatMap(row => /rollout\scannot\schange\s(\S+)\./.exec(row)?.[1] ?? []).sort();
	}

	async function countReads(): Promise<number> {
		const { body } = await cluster.request('GET', '/metrics');
		const rows = body.matchAll(
			/^apiserver_request_total\{.*resource="(?:configmaps|pods|nodes)".*"(?:GET|LIST)".* (\d+)$/gm,
		);
		return [...rows].reduce((sum, [, count]) => sum + Number(count), 0);
	}

	it('marks what differs from its cluster while typing, and asks the cluster nothing for it', async () => {
		await window.runCommand('Problems: Focus on Problems View');
		const before = await countReads();
		await chooseEditConfiguration(window, /^prod/);
		await waitForLens(window, 'Roll Out…');
		const opened = await countReads();
		await retype(/value:/, '2h', '3h');
		await until(readNotes, ['2h']);
		assert.deepEqual(await readWarnings(), []);
		await retype(/serviceSubnet/, '96.0.0/12', '100.0.0/16');
		await retype(/cgroupDriver/, 'systemd', 'cgroupfs');
		await until(readNotes, ['10.96.0.0/12', '2h', 'systemd']);
		await until(readWarnings, ['cgroupDriver', 'networking.serviceSubnet']);
		assert.deepEqual([opened > before, await countReads()], [true, opened]);
		await photographInBothThemes(window, 'cluster-file');
	});

	it('drops the mark of a line that is typed back, and keeps the others when it is saved', async () => {
		await retype(/cgroupDriver/, 'cgroupfs', 'systemd');
		await saveUntil(window, join(workspace, 'kubeadm-prod.yaml'), '10.100');
		await until(readNotes, ['10.96.0.0/12', '2h']);
		await until(readWarnings, ['networking.serviceSubnet']);
	});

	it('follows a newer diagnosis, also after a reload', async () => {
		const changed = configMap('kubeadm-config', { ClusterConfiguration: configuration.replace('2h', '3h') });
		await cluster.request('PUT', '/api/v1/namespaces/kube-system/configmaps/kubeadm-config', changed);
		await pointInMenu(window, rowOf(window, /^prod/), 'Diagnose Kubernetes Cluster');
		await window.page.keyboard.press('Enter');
		await window.page.locator('.tab.active', { hasText: /^prod$/ }).waitFor({ timeout: 60_000 });
		await window.runCommand('View: Close All Editors');
		await openFile(window, 'kubeadm-prod.yaml');
		await until(readNotes, ['10.96.0.0/12']);
		await window.runCommand('View: Show Explorer');
		// The diagnosis is stored in the background.
		await window.page.waitForTimeout(3000);
		await window.reload();
		await until(readNotes, ['10.96.0.0/12']);
	});

	it('has the patches of its folder in the preview and in a recipe, and no marks of another cluster', async () => {
		await openFile(window, 'patched.yaml');
		await waitForLens(window, 'Roll Out…');
		await window.runCommand('Quorum: Add OIDC Authentication…');
		await notification(window, 'authentication-config');
		await window.runCommand('Quorum: Preview Control Plane');
		await window.page.locator('.view-line', { hasText: /Patches\sapplied:\skube-apiserver.yaml/ }).waitFor();
		assert.deepEqual(await readNotes(), []);
	});
});
