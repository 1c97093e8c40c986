import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import {
	openView,
	pointInMenu,
	pointInOtherMenu,
	rowOf,
	startWindow,
	webviewOf,
	withoutTimedChecks,
} from './workbench.ts';

const slow =
	'{"level":"warn","ts":"2026-01-02T03:04:05.000Z","caller":"wal/wal.go:805","logger":"etcd","msg":"slow fdatasync","took":"2.1s"}';

/** Prints the line of the fault. The double of the kubelet goes, because it has no runtime, which would be the first cause. */
const breakUnit = `systemctl stop kubelet etcd; cd /etc/systemd/system; rm -r kubelet.service /var/lib/kubelet /etc/kubernetes
sed -i 's/.DAEMON_ARGS/--data-dirr=x &/' etcd.service; systemctl daemon-reload; systemctl start etcd; grep -n data-dirr etcd.service`;

describe('A window during an outage @release', () => {
	let brokenLine: number;
	let dir: string;
	let cluster: StaticPodCluster;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e');
		const workspace = join(dir, 'infra');
		mkdirSync(workspace);
		cluster = await startStaticPodCluster({ size: 1, supervisor: 'systemd' });
		const { clientUrl } = cluster.member('cp-1');
		brokenLine = Number.parseInt(await cluster.hosts.run('cp-1', breakUnit));
		writeFileSync(
			join(workspace, 'nodes.json'),
			JSON.stringify([{ host: 'cp-1', ssh_config: cluster.hosts.configFile }]),
		);
		writeFileSync(join(workspace, 'etcd.log'), `${slow}\n`.repeat(30));
		const raft = (minute: number, msg: string) =>
			JSON.stringify({
				level: 'info',
				ts: `2026-01-02T03:0${minute}:00.000Z`,
				logger: 'raft',
				caller: 'etcdserver/zap_raft.go:77',
				msg,
			});
		const election = [
			raft(1, 'raft.node: a1 lost leader b2 at term 3'),
			raft(2, 'raft.node: a1 elected leader c3 at term 4'),
			raft(8, 'ready to serve client requests'),
		];
		writeFileSync(join(workspace, 'election.log'), election.join('\n'));
		mkdirSync(join(dir, 'config', 'quorum'), { recursive: true });
		writeFileSync(
			join(dir, 'config', 'quorum', 'connections.json'),
			JSON.stringify([{ name: 'prod', endpoints: [clientUrl] }]),
		);
		window = await startWindow({
			workspace,
			settings: { 'quorum.metricsWindow': '0', 'quorum.timeout': '20s', ...withoutTimedChecks },
			env: { XDG_CONFIG_HOME: join(dir, 'config') },
		});
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const headline = (text: RegExp) => webviewOf(window).locator('h1', { hasText: text });
	const lens = (text: RegExp) => window.page.locator('.codelens-decoration a', { hasText: text });
	const input = () => window.page.locator('.quick-input-box input');

	async function checkNodes(): Promise<void> {
		await pointInMenu(window, rowOf(window, /^prod/), 'Check the Nodes');
		await window.page.keyboard.press('Enter');
	}

	it('offers to check the nodes of a cluster that does not respond, and rejects an invalid host', async () => {
		await openView(window);
		await rowOf(window, /^prod/).locator('.monaco-tl-twistie').click();
		await rowOf(window, /not respond|no response|refused/i).waitFor();
		await checkNodes();
		await input().fill('cp-1;date');
		await window.page.locator('.quick-input-message', { hasText: 'is not a valid host' }).waitFor();
		await window.screenshot('nodes-hosts');
	});

	it('names the cause on the node, and opens its file on the line', async () => {
		await input().fill('nodes.json');
		await window.page.locator('.quick-input-message', { hasText: 'only reads' }).waitFor();
		await input().press('Enter');
		await headline(/data-dirr/).waitFor({ timeout: 60_000 });
		await window.screenshot('nodes-report');
		await rowOf(window, /^etcd on cp-1: /).waitFor();
		assert.equal(await rowOf(window, /^config\//).count(), 0);
		await webviewOf(window)
			.getByRole('link', { name: /etcd\.service:\d+/ })
			.first()
			.click();
		await window.page.locator('.tab.active', { hasText: 'cp-1 etcd.service' }).waitFor();
		await window.page.locator('.statusbar-item', { hasText: `Ln ${brokenLine},` }).waitFor();
		await window.page.locator('.squiggly-error').first().waitFor({ state: 'attached' });
		await window.screenshot('nodes-file');
	});

	it('reads the same hosts with Diagnose Again, without a question', async () => {
		const rename = (from: string, to: string) =>
			cluster.hosts.run('cp-1', `sed -i s/${from}/${to}/ /etc/systemd/system/etcd.service; systemctl daemon-reload`);
		await rename('data-dirr', 'data-dirx');
		try {
			await window.page.locator('.tab', { hasText: /^prod/ }).click();
			await webviewOf(window).getByRole('link', { name: 'Diagnose Again' }).click();
			await headline(/data-dirx/).waitFor({ timeout: 60_000 });
			await webviewOf(window).locator('.card', { hasText: 'data-dirx' }).first().waitFor();
			await webviewOf(window).locator('.timeline .is-outage', { hasText: 'data-dirx' }).waitFor({ state: 'attached' });
		} finally {
			await window.screenshot('nodes-again');
			await rename('data-dirx', 'data-dirr');
		}
	});

	it('remembers the hosts', async () => {
		await checkNodes();
		await window.page.locator('.quick-input-title', { hasText: 'Check the Nodes of prod' }).waitFor();
		assert.equal(await input().inputValue(), 'nodes.json');
		await input().press('Escape');
	});

	it('shows one problem for a repeated message of a log, and the cause above it', async () => {
		await window.runCommand('View: Close All Editors');
		await window.runCommand('Go to File...');
		await input().fill('etcd.log');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'etcd.log' }).first().click();
		await lens(/^Quorum: .*disk/i).waitFor();
		await window.runCommand('Problems: Focus on Problems View');
		// The list renders only the rows that fit, and those of the node come first.
		await window.page.locator('.viewpane-filter input:visible').fill('in this log');
		const problems = window.page.locator('.markers-panel .monaco-list-row', { hasText: 'log/slow-disk' });
		await window.screenshot('explain-log');
		await problems.filter({ hasText: '30 times' }).waitFor();
		assert.equal(await problems.count(), 1);
	});

	it('explains that a member has a leader again', async () => {
		await window.runCommand('Go to File...');
		await input().fill('election.log');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'election.log' }).first().click();
		await lens(/^Quorum: Cluster had no leader/).click();
		await webviewOf(window).getByText('It recovered at 2026-01-02T03:02').waitFor();
		await window.screenshot('explain-recovered');
	});

	it('explains pasted text from a CodeLens', async () => {
		await window.runCommand('View: Close All Editors');
		await window.runCommand('File: New Untitled Text File');
		await window.page.locator('.editor-instance .monaco-editor.focused').waitFor();
		await window.page.keyboard.insertText('Error: etcdserver: mvcc: database space exceeded');
		await lens(/^Quorum: .*quota/).click();
		await headline(/quota/).waitFor();
		await window.screenshot('explain-paste');
	});

	it('explains the selection of the terminal, and leaves an image on the clipboard', async () => {
		await window.page.evaluate(`(async () => {
			const canvas = new OffscreenCanvas(1, 1);
			canvas.getContext('2d');
			const text = new Blob(['milk and bread'], { type: 'text/plain' });
			await navigator.clipboard.write([new ClipboardItem({ 'image/png': await canvas.convertToBlob(), 'text/plain': text })]);
		})()`);
		await window.runCommand('Terminal: Create New Terminal');
		const screen = window.page.locator('.terminal .xterm-screen');
		await screen.click();
		await window.page.keyboard.type(
			"clear; printf 'Unable to connect to the server: x509: certificate has %s or is not yet valid\\n' expired\n",
		);
		await window.page.locator('.terminal .xterm-rows', { hasText: 'has expired' }).waitFor();
		await window.runCommand('Terminal: Select All');
		await pointInOtherMenu(window, screen, 'Explain Terminal Selection');
		await window.page.keyboard.press('Enter');
		await headline(/expired/).waitFor();
		await window.screenshot('explain-terminal');
		const types = await window.page.evaluate<string[]>('navigator.clipboard.read().then(([item]) => item.types)');
		assert.deepEqual(types.toSorted(), ['image/png', 'text/plain']);
	});

	it('knows no cause in other text of the clipboard', async () => {
		await window.runCommand('Quorum: Explain Selection or Clipboard');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: /^Clipboard/ }).click();
		await headline(/^No known cause/).waitFor();
		await window.screenshot('explain-unknown');
	});

	it('offers "This machine" in a window on the node, and opens its own file', async function () {
		this.timeout(120_000);
		await window.close();
		window = await startWindow({ workspace: join(dir, 'infra'), launcher: cluster.hosts.host('cp-1').launcher() });
		await openView(window);
		await rowOf(window, 'This machine').click();
		await headline(/data-dirr/).waitFor({ timeout: 60_000 });
		await window.screenshot('nodes-this-machine');
		await webviewOf(window)
			.getByRole('link', { name: /etcd\.service:\d+/ })
			.first()
			.click();
		await window.page.locator('.tab.active', { hasText: /^etcd\.service/ }).waitFor();
		await window.page.locator('.statusbar-item', { hasText: `Ln ${brokenLine},` }).waitFor();
	});
});
