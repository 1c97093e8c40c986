import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { makePki } from '../support/pki.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { openFile, openLightbulb, startWindow, waitForLens } from './workbench.ts';

const kubeadm = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.36.2
controlPlaneEndpoint: 10.0.0.9:6443
caCertificateValidityPeriod: 87600h0m0s
etcd:
  local:
    extraArgs:
      - name: quota-backend-bytes
        value: "8589934592"
      - name: heartbeat-interval
        value: "250"
      - name: election-timeout
        value: "2500"
networking:
  podSubnet: 10.244.0.0/16
`;

const pod = `apiVersion: v1
kind: Pod
metadata: { name: etcd, namespace: kube-system, labels: { component: etcd } }
spec:
  containers:
    - name: etcd
      image: registry.k8s.io/etcd:3.6.8-0
      command:
        - etcd
        - --name=cp-1
        - --initial-cluster=cp-1=https://10.0.0.1:2380,cp-2=https://10.0.0.2:2380,cp-3=https://10.0.0.3:2380
        - --listen-client-urls=https://10.0.0.1:2379
        - --advertise-client-urls=https://10.0.0.1:2379
        - --cert-file=/etc/kubernetes/pki/etcd/server.crt
        - --key-file=/etc/kubernetes/pki/etcd/server.key
`;

const unit = `[Unit]
Description=etcd of cp-1

[Service]
Type=simple
ExecStart=/usr/local/bin/etcd --name=cp-1 \\
  --listen-client-urls=https://10.0.0.1:2379 \\
  --advertise-client-urls=https://10.0.0.1:2379 \\
  --quota-backend-bytes=8589934592
Restart=always
`;

describe('A window with etcd and kubeadm files', function () {
	// Hints and diagnostics are slow on a busy machine.
	this.timeout(180_000);

	let dir: string;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e');
		const node = join(dir, 'workspace', 'cp-1', 'etc', 'kubernetes');
		for (const folder of ['manifests', 'pki/etcd']) mkdirSync(join(node, folder), { recursive: true });
		await makePki(join(node, 'pki', 'etcd'));
		writeFileSync(join(dir, 'workspace', 'kubeadm.yaml'), kubeadm);
		writeFileSync(join(node, 'manifests', 'etcd.yaml'), pod);
		writeFileSync(join(dir, 'workspace', 'etcd.service'), unit);
		mkdirSync(join(dir, 'config', 'quorum'), { recursive: true });
		const connection = { name: 'production', endpoints: ['https://10.0.0.1:2379'] };
		writeFileSync(join(dir, 'config', 'quorum', 'connections.json'), JSON.stringify([connection]));
		window = await startWindow({
			workspace: join(dir, 'workspace'),
			serverDataDir: join(dir, 'server'),
			settings: { 'git.enabled': false, 'editor.minimap.enabled': false, 'workbench.startupEditor': 'none' },
			env: { XDG_CONFIG_HOME: join(dir, 'config') },
		});
	});

	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	const open = (name: string) => openFile(window, name);

	it('shows inlay hints for numbers, and descriptions of fields on hover', async () => {
		const { page } = window;
		await open('kubeadm.yaml');
		await waitForLens(window, 'Preview Control Plane');
		for (const hint of ['8 GiB', '10 × heartbeat', '10 years']) {
			await page.locator('.view-line', { hasText: hint }).waitFor({ timeout: 60_000 });
		}
		await page
			.locator('.view-line span', { hasText: /^podSubnet$/ })
			.first()
			.hover();
		const hover = page.locator('.monaco-hover', { hasText: 'CIDR range for pods' }).first();
		await hover.waitFor({ timeout: 60_000 });
		await window.screenshot('hover-and-hints');
	});

	it('shows the versions that apply to a file', async () => {
		const { page } = window;
		await page.locator('.statusbar [id="status.languageStatus"]').click();
		await page.locator('.hover-language-status', { hasText: 'kubeadm v1beta4 · Kubernetes 1.36 · etcd 3.6' }).waitFor();
		await window.screenshot('versions');
		await page.keyboard.press('Escape');
	});

	it('shows certificate expiry and fault tolerance, and offers a diagnosis', async () => {
		const { page } = window;
		await open('etcd.yaml');
		await page.locator('.view-line', { hasText: '3 members: tolerate 1 failure' }).waitFor({ timeout: 60_000 });
		await page.locator('.view-line', { hasText: 'valid until' }).waitFor({ timeout: 60_000 });
		await page.locator('.codelens-decoration', { hasText: 'Diagnose this cluster (production)' }).waitFor();
		await window.screenshot('static-pod');
	});

	it('detects a systemd unit by its content, and offers a quick fix', async () => {
		const { page } = window;
		await open('etcd.service');
		await page.locator('.view-line', { hasText: '8 GiB' }).waitFor({ timeout: 60_000 });
		await page.locator('.view-line', { hasText: 'Type=simple' }).first().click();
		await page.locator('.squiggly-info').first().waitFor({ timeout: 60_000 });
		await openLightbulb(window, 'Use "Type=notify"');
		await window.screenshot('unit');
		await page.keyboard.press('Enter');
		await page.locator('.view-line', { hasText: 'Type=notify' }).waitFor();
		await open('etcd.yaml');
	});

	it('completes flags', async () => {
		const { page } = window;
		await page.locator('.view-line', { hasText: '--key-file' }).first().click();
		await page.keyboard.press('End');
		await page.keyboard.press('Enter');
		await page.keyboard.type('- --quota');
		const row = page.locator('.suggest-widget .monaco-list-row', { hasText: '--quota-backend-bytes' }).first();
		await row.waitFor({ timeout: 60_000 });
		await window.screenshot('completion');
		await row.click();
		await page.locator('.view-line', { hasText: '--quota-backend-bytes=' }).waitFor();
		const text = await page.locator('.view-lines').first().innerText();
		assert.match(text.replaceAll('\u00a0', ' '), /- --quota-backend-bytes=/);
	});
});
