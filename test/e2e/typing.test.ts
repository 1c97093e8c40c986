import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { openFile, runAndPick, startWindow, waitForLens } from './workbench.ts';

const files: Readonly<Record<string, string>> = {
	'cluster.yaml': `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.33.4
caCertificateValidityPeriod: 8760h
encryptionAlgorithm: RSA-3072
apiServer:
  extraArgs:
    - name: etcd-servers
      value: https://10.0.0.1:2379
    - name: profiling
      value: "false"
    - name: v
      value: "2"
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: systemd
containerLogMaxSize: 1Mi
maxPods: 11
failSwapOn: false
`,
	'member.yaml': `listen-client-urls: https://127.0.0.1:2379
heartbeat-interval: 10
election-timeout: 100
tls-min-version: TLS1.3
client-transport-security:
  trusted-ca-file: /etc/etcd/ca.crt
  client-cert-auth: true
log-level: warn
`,
	'pod.yaml': `apiVersion: v1
kind: Pod
spec:
  containers:
    - command:
        - etcd
        - --client-cert-auth
        - --snapshot-count=1000
        - --feature-gates=
        - --log-level
        - info
`,
	'etcd.service': `[Service]
Type=notify
ExecStart=/usr/bin/etcd \\
  --election-timeout=100 \\
  --client-cert-auth
Restart=always
`,
	'etcd.env': `ETCD_NAME=de
ETCD_LOG_LEVEL=
ETCD_ELECTION_TIMEOUT="100"
ETCD_INITIAL_CLUSTER_STATE=new
`,
	'containerd/config.toml': `version = 2
[plugins."io.containerd.grpc.v1.cri"]
max_container_log_line_size = 1638
enable_cdi = true
`,
};

/** `pauseMs` is before Enter and Tab: with it, a list has the time to open. Without it, a list has no time to close. */
const speeds = [
	{ name: 'with pauses', keyMs: 40, pauseMs: 500 },
	{ name: 'fast', keyMs: 15, pauseMs: 0 },
];

describe('Typing with the default suggestions of VS Code', function () {
	this.timeout(180_000);
	let dir: string;
	let window: BrowserWindow;

	const pathOf = (name: string): string => join(dir, 'workspace', name);
	const press = (key: string): Promise<void> => window.page.keyboard.press(key);
	const row = (hasText: string | RegExp) =>
		window.page.locator('.suggest-widget.visible .monaco-list-row', { hasText }).first();

	before(async () => {
		dir = makeTempDir('e2e');
		for (const [name, text] of Object.entries(files)) {
			mkdirSync(dirname(pathOf(name)), { recursive: true });
			writeFileSync(pathOf(name), text);
		}
		window = await startWindow({
			workspace: pathOf(''),
			settings: { 'git.enabled': false, 'editor.autoIndent': 'none', '[yaml]': { 'editor.autoIndent': 'none' } },
		});
		await openFile(window, 'cluster.yaml');
		await waitForLens(window, 'Preview Control Plane');
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot('typing-failed');
	});

	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	async function readText(): Promise<string> {
		await press('Control+A');
		await press('Control+C');
		return window.page.evaluate<string>('navigator.clipboard.readText()');
	}

	async function replaceText(name: string, text: string): Promise<void> {
		await openFile(window, name.replace(/.*\//, ''));
		await window.page.locator('.editor-instance .monaco-editor.focused').waitFor();
		await press('Control+A');
		await press('Delete');
		await window.page.keyboard.insertText(text);
	}

	it('completes the start of a field, and then of its value', async () => {
		const head = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n';
		await replaceText('cluster.yaml', head);
		await window.page.keyboard.type('cgroupDr', { delay: 100 });
		await row('cgroupDriver').waitFor({ timeout: 60_000 });
		await press('Enter');
		await row('cgroupfs').waitFor();
		await window.page.keyboard.type('sys', { delay: 100 });
		await row('cgroupfs').waitFor({ state: 'hidden' });
		await row('systemd').waitFor();
		await press('Tab');
		await window.page.keyboard.type('\nfailSwapOn: ', { delay: 100 });
		await row('true').waitFor();
		await window.page.keyboard.type('fa', { delay: 100 });
		await row('false').waitFor();
		await press('Enter');
		assert.equal(await readText(), `${head}cgroupDriver: systemd\nfailSwapOn: false`);
	});

	it('keeps a value that is typed while the user has the default in an open list', async () => {
		const head = 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\ncaCertificateValidityPeriod: ';
		await replaceText('cluster.yaml', head);
		await press('Escape');
		await press('Control+Space');
		await row('87600h').waitFor();
		await window.page.keyboard.type('8760h\n', { delay: 100 });
		assert.equal(await readText(), `${head}8760h\n`);
	});

	for (const { name: speed, keyMs, pauseMs } of speeds) {
		const typeThen = async (text: string, key: string): Promise<void> => {
			await window.page.keyboard.type(text, { delay: keyMs });
			await window.page.waitForTimeout(pauseMs);
			await press(key);
		};

		for (const [name, text] of Object.entries(files)) {
			it(`keeps each line of ${name}, typed ${speed}`, async () => {
				await replaceText(name, '');
				for (const line of text.trimEnd().split('\n')) {
					await typeThen(line, 'Enter');
				}
				assert.equal(await readText(), text);
			});
		}
	}

	it('keeps what is typed into the fields of a new kubeadm file', async () => {
		await runAndPick(window, 'Quorum: New kubeadm File…', 'Cluster with stacked etcd');
		await window.page.locator('.view-line', { hasText: 'controlPlaneEndpoint' }).waitFor();
		const typed = ['v1.34.3', 'api', '10.1.0.0/16', '10.9.0.0/12', 'unix:///run/cri.sock', 'cgroupfs', '11'];
		for (const value of typed) {
			await window.page.keyboard.type(value, { delay: 40 });
			await window.page.waitForTimeout(500);
			await press('Tab');
		}
		const values = (await readText()).match(/(?<=^ *(?!apiVersion|kind)\w+: ).*/gm);
		assert.deepEqual(values, typed.with(1, 'api:6443'));
	});
});
