import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { plainSecret } from '../support/secret-kinds.ts';
import { startStaticPodCluster, type StaticPodCluster } from '../support/static-pod-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import {
	notification,
	openLightbulb,
	openView,
	pointInMenu,
	rowOf,
	startWindow,
	webviewOf,
	withoutTimedChecks,
} from './workbench.ts';

const unit = '/etc/systemd/system/etcd.service';

/** Prints the line of the fault. The double of the kubelet goes, because it has no runtime, which would be the first cause. */
const breakUnit = `systemctl stop kubelet etcd; cd /etc/systemd/system; rm -r kubelet.service /var/lib/kubelet /etc/kubernetes
sed -i 's/.DAEMON_ARGS/--initial-cluster-token=${plainSecret} \\\\\\n\\t--snapshot-cont=123456/' etcd.service
systemctl daemon-reload; systemctl start etcd; grep -n snapshot-cont etcd.service`;

describe('Editing the file of a node @release', function () {
	this.timeout(180_000);
	let brokenLine: number;
	let dir: string;
	let cluster: StaticPodCluster;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e');
		['infra', 'config/quorum'].forEach(folder => mkdirSync(join(dir, folder), { recursive: true }));
		cluster = await startStaticPodCluster({ size: 1, supervisor: 'systemd' });
		brokenLine = Number.parseInt(await cluster.hosts.run('cp-1', breakUnit));
		const hosts = [{ host: 'cp-1', ssh_config: cluster.hosts.configFile }];
		writeFileSync(join(dir, 'infra', 'nodes.json'), JSON.stringify(hosts));
		const connections = [{ name: 'prod', endpoints: [cluster.member('cp-1').clientUrl], isProduction: true }];
		writeFileSync(join(dir, 'config', 'quorum', 'connections.json'), JSON.stringify(connections));
		// A shared connection needs no login, so the log of sshd would not show each call.
		appendFileSync(cluster.hosts.configFile, `\nMatch exec "echo >>${dir}/calls"\n`);
		window = await startWindow({
			workspace: join(dir, 'infra'),
			serverDataDir: join(dir, 'server'),
			settings: {
				'quorum.metricsWindow': '0',
				'quorum.timeout': '20s',
				'files.autoSave': 'afterDelay',
				'files.autoSaveDelay': 200,
				...withoutTimedChecks,
			},
			env: {
				XDG_CONFIG_HOME: join(dir, 'config'),
				XDG_STATE_HOME: join(dir, 'state'),
			},
		});
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot('edit-node-failed');
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const input = () => window.page.locator('.quick-input-box input');
	const editor = (hasText: string | RegExp) => window.page.locator('.editor-instance .view-lines', { hasText });
	const status = (hasText: string | RegExp) => window.page.locator('.statusbar-item', { hasText }).first();
	const press = (key: string) => window.page.keyboard.press(key);
	const onNode = () => cluster.hosts.run('cp-1', `cat ${unit}`);
	const countCalls = () => readFileSync(join(dir, 'calls')).length;

	async function showDraft(): Promise<void> {
		await window.page
			.locator('.tab', { hasText: /^etcd\.service/ })
			.last()
			.click();
		await editor('__secret_').click();
	}

	async function append(text: string): Promise<void> {
		await press('Control+End');
		await window.page.keyboard.insertText(text);
		await status('Not saved to cp-1').waitFor();
		await window.page.locator('.tab.dirty').waitFor({ state: 'hidden' });
	}

	async function save(): Promise<void> {
		await showDraft();
		await press('Control+S');
	}

	async function runPlan(): Promise<void> {
		await pressInPlan(window, 'Run Plan…');
		await input().fill('prod');
		await input().press('Enter');
	}

	async function checkNodes(): Promise<void> {
		await pointInMenu(window, rowOf(window, /^prod/), 'Check the Nodes');
		await press('Enter');
		await input().fill('nodes.json');
		await window.page.locator('.quick-input-message', { hasText: 'only reads' }).waitFor();
		await input().press('Enter');
	}

	it('offers Edit on the card, above the line and in the message of the read-only view', async () => {
		await openView(window);
		await checkNodes();
		await webviewOf(window).getByRole('link', { name: 'Edit on cp-1' }).first().waitFor({ timeout: 60_000 });
		await webviewOf(window)
			.getByRole('link', { name: /etcd\.service:\d+/ })
			.first()
			.click();
		await editor('--snapshot-cont=__removed__').waitFor();
		await window.page.locator('.editor-actions [aria-label^="Edit on Node"]').waitFor();
		const lenses = window.page.locator('.codelens-decoration a');
		await lenses.filter({ hasText: /Edit.on.cp-1/ }).waitFor();
		assert.deepEqual(
			(await lenses.allInnerTexts()).map(each => each.replace(/\s/g, ' ')),
			['Fix…', 'Edit on cp-1'],
		);
		await window.screenshot('edit-node-view');
		await press('x');
		const link = window.page.locator('.monaco-editor-overlaymessage a', { hasText: 'Edit on Node' });
		await link.waitFor();
		await window.screenshot('edit-node-read-only');
		await link.click();
	});

	it('opens the real file at that line, with a placeholder for its secret, the quick fix and the fix of the card', async () => {
		await editor('--snapshot-cont=123456').waitFor();
		await status(`Ln ${brokenLine},`).waitFor();
		await status(/cp-1: as of/).waitFor();
		assert.match(await editor('etcd').innerText(), /--initial-cluster-token=__secret_[\da-f]{8}__/);
		await window.page.locator('.squiggly-error').first().waitFor({ state: 'attached' });
		const actions = await openLightbulb(window, 'snapshot-count');
		assert.match((await actions.allInnerTexts()).join(), /snapshot-count.*Fix….*Explain/s);
		await window.screenshot('edit-node-draft');
		await actions.filter({ hasText: 'snapshot-count' }).first().click({ force: true });
		await editor('--snapshot-count=123456').waitFor();
	});

	it('keeps what Auto Save has saved as a draft, also after a reload, and does not connect', async () => {
		const calls = countCalls();
		await append('# edited\n');
		await window.screenshot('edit-node-unsaved');
		await window.reload();
		await editor(/--snapshot-count=123456.*edited/s).waitFor({ timeout: 60_000 });
		await status('Not saved to cp-1').waitFor();
		assert.equal(countCalls(), calls);
		assert.match(await onNode(), /snapshot-cont=/);
	});

	it('creates no plan over a change on the node before the user has seen it', async () => {
		await cluster.hosts.run('cp-1', `echo '# by a colleague' >>${unit}`);
		await save();
		const dialog = window.page.locator('.monaco-dialog-box', { hasText: 'was changed on cp-1 after you opened it' });
		await dialog.getByRole('button', { name: 'Compare' }).click();
		await window.page.locator('.monaco-diff-editor', { hasText: /colleague/ }).waitFor();
		await window.screenshot('edit-node-conflict');
		await window.runCommand('View: Close Editor');
		await window.page.locator('.monaco-diff-editor').waitFor({ state: 'hidden' });
	});

	it('shows the plan after an explicit save, and keeps the text if it is canceled', async () => {
		await save();
		await pressInPlan(window, 'Unlock for Operations');
		await buttonOfPlan(window, 'Run Plan…');
		assert.match(await planOf(window).innerText(), /--snapshot-count=123456/);
		await window.screenshot('edit-node-plan');
		await pressInPlan(window, 'Cancel');
		await showDraft();
		await status('Not saved to cp-1').waitFor();
		assert.match(await onNode(), /snapshot-cont=/);
	});

	it('writes the file with its secret', async () => {
		await save();
		await runPlan();
		await planOf(window, /: completed/).waitFor({ timeout: 60_000 });
		await buttonOfPlan(window, 'Undo…');
		await window.screenshot('edit-node-written');
		assert.match(await onNode(), new RegExp(`token=${plainSecret} \\\\\n\t--snapshot-count=123456\n\\s*# edited`));
		await cluster.etcdctl(['endpoint', 'health']);
		await showDraft();
		await status(/cp-1: as of/).waitFor();
	});

	it('says when a diagnosis finds another text on the node, and loads it on a click', async () => {
		await cluster.hosts.run('cp-1', `echo '# later' >>${unit}`);
		await checkNodes();
		await window.page.locator('.tab .monaco-icon-label[aria-label*="Changed on cp-1"]').waitFor({ timeout: 60_000 });
		await showDraft();
		await status('Changed on cp-1').click();
		await editor('later').waitFor();
		await status(/cp-1: as of/).waitFor();
	});

	it('keeps CRLF, a byte order mark and the lack of a final newline', async () => {
		const before = Buffer.from(`\uFEFF${(await onNode()).trimEnd().replaceAll('\n', '\r\n')} in Notepad`);
		await cluster.hosts.run('cp-1', `echo ${before.toString('base64')} | base64 -d >${unit}`);
		await status(/cp-1: as of/).click();
		await editor('Notepad').click();
		await append('\n# größer');
		await save();
		await runPlan();
		await planOf(window, /: completed/).waitFor({ timeout: 60_000 });
		const after = Buffer.from(await cluster.hosts.run('cp-1', `base64 ${unit}`), 'base64');
		assert.equal(after.toString(), `${before}\r\n# größer`);
		await showDraft();
		await status(/cp-1: as of/).waitFor();
	});

	it('keeps the text of an edit that is put back, and stores no secret', async () => {
		const before = await onNode();
		// Without Auto Save, VS Code would store the unsaved text.
		const settings = join(dir, 'server', 'data', 'Machine', 'settings.json');
		writeFileSync(settings, readFileSync(settings, 'utf8').replace('"afterDelay"', '"off"'));
		await window.reload();
		await editor('later').click({ timeout: 60_000 });
		await append('\nExecStartPre=/bin/false\n# password=typed-zq9\n');
		await save();
		await runPlan();
		await planOf(window, /: put back/).waitFor({ timeout: 150_000 });
		await window.screenshot('edit-node-put-back');
		assert.equal(await onNode(), before);
		await showDraft();
		await editor('ExecStartPre').waitFor();
		await status('Not saved to cp-1').waitFor();
		const search = (text: string) =>
			spawnSync('grep', ['-rl', '--exclude-dir=extensions', text, join(dir, 'server'), join(dir, 'state')], {
				encoding: 'utf8',
			}).stdout;
		assert.match(search('ExecStartPre=/bin/false'), /node-files/);
		assert.equal(search(plainSecret) + search('typed-zq9'), '');
	});

	it('continues a closed draft from the row of the member, and discards it', async () => {
		await window.runCommand('View: Close All Editors');
		await pointInMenu(window, rowOf(window, /^cp-1(?!:)/), 'Edit on Node');
		await press('Enter');
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'etcd.service' }).click();
		await editor('ExecStartPre').waitFor();
		await (
			await notification(window, 'are not saved to cp-1')
		)
			.getByRole('button', { name: 'Discard Changes' })
			.click();
		await editor('ExecStartPre').waitFor({ state: 'hidden' });
		await status(/cp-1: as of/).waitFor();
	});

	it('offers the same plan in a window on the node, and moves unsaved changes to it', async () => {
		await window.close();
		const before = await onNode();
		window = await startWindow({
			workspace: join(dir, 'infra'),
			launcher: cluster.hosts.host('cp-1').launcher(),
			settings: { 'quorum.metricsWindow': '0', 'files.autoSave': 'off', ...withoutTimedChecks },
		});
		await openView(window);
		await window.runCommand('Go to File...');
		await input().fill(unit);
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'etcd.service' }).first().click();
		await editor(plainSecret).click();
		await press('Control+End');
		await window.page.keyboard.insertText('# on the node\n');
		await (
			await notification(window, 'configures this node')
		)
			.getByRole('button', { name: 'Edit with a Plan' })
			.click();
		await editor(/__secret_.*on.the.node/s).waitFor({ timeout: 60_000 });
		await window.screenshot('edit-node-local');
		assert.equal(await window.page.locator('.tab.dirty').count(), 1);
		assert.equal(await onNode(), before);
		await save();
		await buttonOfPlan(window, 'Cancel');
		await planOf(window, '# on the node').waitFor({ timeout: 60_000 });
	});
});
