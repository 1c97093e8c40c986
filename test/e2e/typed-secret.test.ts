import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { plainSecret } from '../support/secret-kinds.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { buttonOfPlan, planOf, pressInPlan } from './plan.ts';
import { openView, pointInMenu, rowOf, startWindow } from './workbench.ts';

/** VS Code stores unsaved text one second after the last key. */
const backupMs = 3000;

describe('A secret that is typed into the value of a key, without Auto Save', function () {
	this.timeout(120_000);
	let dir: string;
	let cluster: Cluster;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e');
		['workspace', 'config/quorum'].forEach(folder => mkdirSync(join(dir, folder), { recursive: true }));
		cluster = await startCluster({ size: 1 });
		await cluster.etcdctl(['put', 'config', 'host: db\nport: 5432']);
		const connections = [{ name: 'prod', endpoints: [cluster.member(0).clientUrl] }];
		writeFileSync(join(dir, 'config', 'quorum', 'connections.json'), JSON.stringify(connections));
		window = await startWindow({
			workspace: join(dir, 'workspace'),
			serverDataDir: join(dir, 'server'),
			settings: { 'files.autoSave': 'off' },
			env: { XDG_CONFIG_HOME: join(dir, 'config'), XDG_STATE_HOME: join(dir, 'state') },
		});
	});

	afterEach(async function () {
		if (this.currentTest?.isFailed()) await window.screenshot('typed-secret-failed');
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const editor = (hasText: string) => window.page.locator('.editor-instance .view-lines', { hasText });

	/** Whether the server or the browser has stored a text. */
	async function isStored(text: string): Promise<boolean> {
		await window.page.waitForTimeout(backupMs);
		const inBrowser = await window.page.evaluate<string>(`(async () => {
			const done = request => new Promise(resolve => (request.onsuccess = () => resolve(request.result)));
			const texts = [];
			for (const { name } of await indexedDB.databases()) {
				const database = await done(indexedDB.open(name));
				for (const store of database.objectStoreNames) {
					const values = await done(database.transaction(store).objectStore(store).getAll());
					texts.push(...values.map(each => (ArrayBuffer.isView(each) ? new TextDecoder().decode(each) : String(each))));
				}
			}
			return texts.join();
		})()`);
		return inBrowser.includes(text) || spawnSync('grep', ['-rq', text, dir]).status === 0;
	}

	it('is not stored, unlike other unsaved text', async () => {
		await openView(window);
		await window.runCommand('Quorum: Browse Keys');
		await pointInMenu(window, rowOf(window, /^config/), 'Change Value');
		await window.page.keyboard.press('Enter');
		await editor('host').click();
		await window.page.keyboard.press('Control+End');
		await window.page.keyboard.type('\nuser: plain-user \n', { delay: 30 });
		assert.ok(await isStored('plain-user'));
		await window.page.keyboard.type(`password: ${plainSecret} `, { delay: 30 });
		assert.ok(!(await isStored(plainSecret.slice(0, -2))));
		await editor(plainSecret).waitFor();
	});

	it('gets a plan only with an explicit save, which says where the old value is kept', async () => {
		assert.equal(await window.page.locator('iframe.webview').count(), 0);
		await window.page.keyboard.press('Control+S');
		await pressInPlan(window, 'Unlock for Operations');
		await buttonOfPlan(window, 'Run Plan');
		assert.ok((await planOf(window).innerText()).includes(`rm ${join(dir, 'state', 'quorum', 'old-values')}`));
		await window.screenshot('typed-secret-plan');
	});
});
