import assert from 'node:assert/strict';
import { createPrivateKey } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { backupBytes, canary } from '../support/kubernetes-backup.ts';
import { until } from '../support/odd-api-server.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import {
	foldRow,
	notification,
	openView,
	pointInExplorerMenu,
	pointInMenu,
	rowOf,
	startWindow,
	webviewOf,
} from './workbench.ts';
import { buttonOfPlan, pressInPlan } from './plan.ts';

const pod = (image: string) =>
	JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a' }, spec: { image } });
/** Six times the time limit for connecting, and three keep-alive pings. */
const watchedMs = 30_000;

/** `test/servers/live-keys.test.ts` tests the other versions of etcd. */
describe('A connection and the keys of its cluster @release', function () {
	this.timeout(180_000);
	let dir: string;
	let window: BrowserWindow;
	let cluster: Cluster;
	let plain: Cluster;
	let watchedSince: number;

	before(async () => {
		dir = makeTempDir('e2e-keys');
		const workspace = join(dir, 'keys');
		mkdirSync(workspace);
		writeFileSync(join(workspace, 'shop.db'), backupBytes);
		cluster = await startCluster({ version: '3.7', size: 1, tls: true });
		plain = await startCluster({ version: '3.4', size: 1 });
		await plain.etcdctl(['user', 'add', 'root:not-real']);
		await plain.etcdctl(['auth', 'enable']);
		await cluster.etcdctl(['put', '/registry/pods/a', pod('web:1')]);
		await cluster.etcdctl(['put', '/registry/secrets/a', 'hunter2']);
		await cluster.etcdctl(['put', 'config', 'one\ntwo']);
		window = await startWindow(
			{
				workspace,
				settings: {
					'git.enabled': false,
					'remote.autoForwardPorts': false,
					'files.autoSave': 'afterDelay',
					'files.autoSaveDelay': 100,
					// Not a valid interval, so no snapshot is saved.
					'quorum.snapshotSchedule': { '127.0.0.1': 'never' },
				},
				env: { XDG_CONFIG_HOME: join(dir, 'config'), XDG_STATE_HOME: join(dir, 'state') },
			},
			{ width: 1400, height: 1100 },
		);
		await openView(window);
	});

	afterEach(() => press('Escape'));

	after(async () => {
		await window?.close();
		await Promise.all([cluster?.close(), plain?.close()]);
		removeTempDir(dir);
	});

	const editor = (text: string | RegExp) =>
		window.page.locator('.editor-group-container.active .view-lines', { hasText: text }).last();
	const asks = (text: string | RegExp) =>
		window.page.locator('.quick-input-widget:visible', { hasText: text }).waitFor();
	const input = () => window.page.locator('.quick-input-widget .quick-input-box input').first();
	const press = (key: string) => window.page.keyboard.press(key);
	const type = async (text: string, next?: string | RegExp) => {
		await input().fill(text);
		await press('Enter');
		if (next) await asks(next);
	};
	const pick = (text: string | RegExp) =>
		window.page.locator('.quick-input-list .monaco-list-row', { hasText: text }).first().click();
	const goBack = async (to: string) => {
		await window.page.locator('.quick-input-widget .codicon-quick-input-back').click();
		await asks(to);
	};
	const answer = (question: string, button: string) =>
		window.page.locator('.monaco-dialog-box', { hasText: question }).getByRole('button', { name: button }).click();
	const inMenu = async (row: RegExp, action: string) => {
		await pointInMenu(window, rowOf(window, row), action);
		await press('Enter');
	};
	const saved = (): Record<string, unknown>[] =>
		JSON.parse(readFileSync(join(dir, 'config', 'quorum', 'connections.json'), 'utf8'));
	const addressOf = (of: Cluster) => new URL(of.member(0).clientUrl).host;
	const storedValue = () => cluster.etcdctl(['get', 'config', '--print-value-only']);
	const showWatch = () => window.page.getByRole('tab', { name: /Changes of/ }).click();

	it('is added by host and port, with each file checked in its step and no input lost', async () => {
		const { pki } = cluster;
		assert.ok(pki);
		const expired = await pki.issue('expired', { notAfter: new Date('2020-02-03') });
		const key = join(dir, 'encrypted.key');
		const how = { type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc', passphrase: 'open sesame' } as const;
		writeFileSync(key, createPrivateKey(readFileSync(pki.client.key)).export(how));

		await window.runCommand('Quorum: Add Connection…');
		await asks('Client URLs');
		await type(addressOf(cluster), /Add an etcd connection[^:]*TLS with a folder/s);
		assert.match((await input().getAttribute('placeholder')) ?? '', /server certificate is not trusted/);
		assert.doesNotMatch(await window.page.locator('.quick-input-list').innerText(), /No TLS/);
		await window.screenshot('wizard-tls');
		await pick('TLS with certificate files');
		await asks(/\(1\/3\).*CA certificate file/s);
		await type(`${pki.ca.cert}x`, 'Cannot read file');
		await goBack('TLS with certificate files');
		await goBack('Client URLs');
		await press('Escape');
		await window.runCommand('Quorum: Add Connection…');
		await asks('Client URLs');
		assert.equal(await input().inputValue(), addressOf(cluster));
		await press('Enter');
		await pick('TLS with certificate files');
		await asks('Cannot read file');
		assert.equal(await input().inputValue(), `${pki.ca.cert}x`);
		await type(pki.ca.cert, 'Client certificate file');
		await type(key, 'contains a private key, not a certificate');
		await type(expired.cert, 'expired on 2020-02-03. Press Enter again');
		await window.screenshot('wizard-expired');
		await type(pki.client.cert, /\(3\/3\).*Private key file/s);
		await type(pki.server.key, 'does not match');
		await type(key, 'Passphrase of');
		await type('wrong', 'The passphrase is wrong');
		await type(how.passphrase);
		await webviewOf(window).locator('.diagram').waitFor({ timeout: 60_000 });
		const { endpoints, caFile, keyFile } = saved()[0] ?? {};
		assert.deepEqual([endpoints, caFile, keyFile], [cluster.endpoints, pki.ca.cert, key]);
	});

	it('gets its files from a folder, and asks only between equal certificates', async () => {
		const { pki } = cluster;
		assert.ok(pki);
		const other = await pki.issue('other', { usages: ['clientAuth'] });
		await inMenu(/^127\.0\.0\.1/, 'Edit Connection');
		await pick(/^TLS/);
		await pick('TLS with a folder');
		await asks('Select the folder');
		// The dialog of VS Code overwrites its input when it has listed the first folder.
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: '..' }).first().waitFor();
		await input().fill(`${pki.dir}/`);
		await window.page.locator('.quick-input-widget').getByRole('button', { name: 'OK' }).click();
		await asks('CN=other');
		await window.screenshot('wizard-folder');
		await pick('CN=other');
		await asks('Done');
		const { caFile, certFile, keyFile } = saved()[0] ?? {};
		assert.deepEqual([caFile, certFile, keyFile], [pki.ca.cert, other.cert, other.key]);
	});

	it('shows keys without the values of Secrets, and watches one', async () => {
		await window.runCommand('Quorum: Browse Keys');
		await rowOf(window, /\/registry\/.*2 keys/).click();
		await rowOf(window, /^secrets\//).click();
		await rowOf(window, /^a\d+ B$/).click();
		await editor('hidden secret value').waitFor();
		await rowOf(window, /^secrets\//).click();
		await rowOf(window, /^pods\//).click();
		await rowOf(window, /^a\d+ B$/).hover();
		await rowOf(window, /^a\d+ B$/)
			.locator('.action-label[aria-label^="Watch Key"]')
			.click();
		await editor('Close this tab to stop watching').waitFor();
		watchedSince = Date.now();
		await cluster.etcdctl(['put', '/registry/pods/a', pod('web:2')]);
		await editor('spec.image: web:1 → web:2').waitFor();
		await editor(/\d\d:\d\d:\d\d\s+revision\s\d+/).waitFor();
	});

	it('changes a value of several lines in the editor: not by Auto Save, and not over another change', async () => {
		await inMenu(/^config7 B$/, 'Change Value');
		await editor(/one.*two/s).click();
		await press('Control+End');
		await window.page.keyboard.type('!');
		await editor('two!').waitFor();
		await window.page.locator('.tab.dirty').waitFor({ state: 'hidden' });
		await window.page.locator('.codelens-decoration', { hasText: 'Save to Cluster' }).waitFor();
		await window.screenshot('value-editor');
		assert.equal(await storedValue(), 'one\ntwo\n');
		await cluster.etcdctl(['put', 'config', 'one\nother']);
		await window.page.locator('.codelens-decoration a', { hasText: 'Save to Cluster' }).click();
		await answer('was changed after you opened it', 'Compare');
		await window.page.getByRole('tab', { name: /in the cluster ↔ your value/ }).waitFor();
		await window.screenshot('value-conflict');
		await window.runCommand('View: Close Editor');
		await window.page.locator('.monaco-diff-editor').waitFor({ state: 'hidden' });
		await editor('two!').click();
		await press('Control+S');
		await pressInPlan(window, 'Unlock for Operations');
		await buttonOfPlan(window, 'Run Plan');
		await window.screenshot('value-plan');
		assert.equal(await storedValue(), 'one\nother\n');
		await pressInPlan(window, 'Run Plan');
		await webviewOf(window).getByText('config: completed').waitFor();
		assert.equal(await storedValue(), 'one\ntwo!\n');
	});

	it('creates a key with a plan, but none that exists or looks like a secret, and finds it by its beginning', async () => {
		await window.runCommand('Quorum: New Key…');
		await asks('The whole key');
		await type('config', 'config already exists');
		await type('/app/password', 'can contain a secret');
		await input().fill('/app/größe');
		await asks('The whole key');
		await type('/app/größe', 'Value of /app/größe');
		await type('large');
		await pressInPlan(window, 'Run Plan');
		await webviewOf(window).getByText('/app/größe: completed').waitFor();
		assert.equal(await cluster.etcdctl(['get', '/app/größe', '--print-value-only']), 'large\n');
		await window.runCommand('Quorum: Go to Key…');
		await asks('/registry/pods/a');
		await input().fill('/nothing');
		await asks('No key starts with this text');
		await input().fill('/app/grö');
		await asks('/app/größe');
		await window.screenshot('go-to-key');
		await press('Enter');
		await editor('large').waitFor();
	});

	it('is renamed with its passphrase, lock, report, page and snapshot schedule', async () => {
		await inMenu(/^127\.0\.0\.1/, 'Rename Connection');
		await asks('Name of this connection');
		await type('', 'Enter a name');
		await type('prod');
		await rowOf(window, /^prod/).waitFor();
		assert.deepEqual(
			saved().map(({ name, access }) => [name, access]),
			[['prod', 'operations']],
		);
		await window.page.locator('.tab', { hasText: /prod/ }).click();
		await webviewOf(window).locator('.diagram').waitFor();
		await rowOf(window, 'Cluster has a single voter').waitFor();
		await window.screenshot('renamed');
		await inMenu(/^prod/, 'Test Connection');
		await notification(window, 'prod: all endpoints respond');
		// The diagnosis that follows the plan of the previous test can still run during the rename.
		assert.equal(await window.page.locator('.tab', { hasText: /127\.0\.0\.1/ }).count(), 0);
		await window.runCommand('Preferences: Open Remote Settings (JSON)');
		await editor(/"prod":\s*"never"/).waitFor();
		// Escape closes notifications first.
		while (await window.page.locator('.monaco-modal-editor-block').isVisible()) await press('Escape');
	});

	it('still watches the key after 30 s without an error, and continues after a restart of the member', async () => {
		await until('the end of the time to watch', () => Date.now() > watchedSince + watchedMs, 2 * watchedMs);
		await showWatch();
		const lines = async (last: string) => {
			await cluster.etcdctl(['put', '/registry/pods/a', pod(last)]);
			const text = await editor(`→ ${last}`).innerText();
			return text.replaceAll('\u00a0', ' ');
		};
		assert.deepEqual((await lines('web:3')).match(/^#.{8}/gm), ['# Changes']);
		await window.screenshot('key-watched');
		await cluster.member(0).restart();
		const text = await lines('web:4');
		assert.deepEqual(text.match(/→ web:\d/g)?.sort(), ['→ web:2', '→ web:3', '→ web:4']);
		assert.match(text, /connection was lost/);
	});

	it('is edited in a list of fields, and is locked and forgets its cluster if it points elsewhere', async () => {
		await inMenu(/^prod/, 'Edit Connection');
		await asks(/Endpoints.*Client certificate.*Members to query/s);
		await window.screenshot('edit-connection');
		// A diagnosis that began just before the rename leaves no findings under the old name.
		assert.equal(await rowOf(window, /^127\.0\.0\.1/).count(), 0);
		await pick('Server name');
		await asks('Host name expected');
		await type('localhost', /Server name.*localhost/s);
		assert.equal(saved()[0]?.['access'], 'operations');
		await pick('Endpoints');
		await asks('Client URLs');
		await type(addressOf(plain), 'Members to query');
		await pick('Done');
		assert.deepEqual([saved()[0]?.['endpoints'], saved()[0]?.['access']], [[`https://${addressOf(plain)}`], undefined]);
		await rowOf(window, 'Cluster has a single voter').waitFor({ state: 'hidden' });
		await showWatch();
		await editor('The watch has ended').waitFor();
	});

	it('sends no password without TLS unless the user agrees', async () => {
		const logins = () =>
			plain
				.member(0)
				.log()
				.match(/invalid (password|authentication)/g)?.length ?? 0;
		await window.runCommand('Quorum: Add Connection…');
		await asks('Client URLs');
		await type(`etcdctl --endpoints ${addressOf(plain)} --user root:wrong`);
		await answer('Send the password unencrypted?', 'Cancel');
		await asks('Client URLs');
		assert.equal(logins(), 0);
		await press('Enter');
		await answer('Send the password unencrypted?', 'Send Without TLS');
		await asks('User name in etcd');
		await until('the failed login in the log', () => logins() > 0);
		await type('root', 'Password. It is');
		await type('not-real');
		await until('the saved connection', () => saved().length === 2);
		assert.deepEqual(saved()[1]?.['endpoints'], plain.endpoints);
		await window.page.locator('.tab', { hasText: /127\.0\.0\.1/ }).waitFor();
		await webviewOf(window).locator('.diagram').waitFor();
	});

	it('saves a deleted Secret of a backup only after a question, for its owner alone', async () => {
		await window.page
			.locator('.activitybar .action-item', { has: window.page.locator('[aria-label^="Explorer"]') })
			.click();
		await pointInExplorerMenu(window, 'shop.db', 'Open Backup as Cluster');
		await press('Enter');
		await window.page.locator('.pane-header', { hasText: 'Findings' }).click();
		await foldRow(rowOf(window, /^Deleted objects/), 'open');
		await inMenu(/^Secret\/shop-system/, 'Save Manifest');
		await answer('Save the values of Secret/shop-system', 'Save with Values');
		await asks('Save the manifest of');
		const file = join(dir, 'secret.yaml');
		await window.page.locator('.quick-input-list .monaco-list-row').first().waitFor();
		await input().fill(file);
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText: 'encrypted.key' }).waitFor();
		await press('Enter');
		await until('the manifest', () => existsSync(file));
		assert.equal(statSync(file).mode & 0o777, 0o600);
		assert.ok(readFileSync(file, 'utf8').includes(btoa(canary)));
	});
});
