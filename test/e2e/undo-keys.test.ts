import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from 'playwright-core';
import type { BrowserWindow } from '../support/browser-window.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { planOf, pressInPlan } from './plan.ts';
import { foldRow, openView, pointInMenu, rowOf, startWindow } from './workbench.ts';

describe('A change of keys in the sidebar @release', function () {
	this.timeout(120_000);
	const config = '\ufeffpassword: canary\r\nmode: on\nhost: db1';
	let dir: string;
	let cluster: Cluster;
	let window: BrowserWindow;

	before(async () => {
		dir = makeTempDir('e2e-undo');
		cluster = await startCluster({ size: 1 });
		for (const [key, value] of Object.entries({ '/dir/': 'own', '/dir/x': '1', '/dir/y': '2', config })) {
			await cluster.etcdctl(['put', key, value]);
		}
		['quorum', 'workspace'].forEach(name => mkdirSync(join(dir, name)));
		const connection = { name: 'shop', endpoints: cluster.endpoints, access: 'operations' };
		writeFileSync(join(dir, 'quorum', 'connections.json'), JSON.stringify([connection]));
		window = await startWindow({
			workspace: join(dir, 'workspace'),
			settings: { 'quorum.metricsWindow': '0', 'git.enabled': false },
			env: { XDG_CONFIG_HOME: dir, XDG_STATE_HOME: join(dir, 'state') },
		});
		await openView(window);
		await window.runCommand('Quorum: Browse Keys');
	});

	after(async () => {
		await window?.close();
		await cluster?.close();
		removeTempDir(dir);
	});

	const folder = (): Locator => rowOf(window, /^\/dir\/\d keys/);
	const stored = async (): Promise<string> =>
		(await cluster.etcdctl(['get', '/dir/', '--prefix'])).replaceAll('\n', ' ').trim();

	async function inMenu(row: Locator, action: string): Promise<void> {
		await pointInMenu(window, row, action);
		await window.page.keyboard.press('Enter');
	}

	async function runPlan(title: string): Promise<void> {
		await planOf(window, `${title} on cluster shop?`).waitFor();
		await pressInPlan(window, 'Run Plan');
		await planOf(window, `${title}: completed`).waitFor();
	}

	it('lists the keys of a folder, and brings them back with Undo', async () => {
		await inMenu(folder(), 'Delete Key');
		await planOf(window, /deletes 3 keys:\s*\/dir\/\s*\/dir\/x\s*\/dir\/y/).waitFor();
		await runPlan('Delete 3 keys with the prefix /dir/');
		assert.equal(await stored(), '');
		await pressInPlan(window, 'Undo…');
		await runPlan('Undo "Delete 3 keys with the prefix /dir/"');
		assert.equal(await stored(), '/dir/ own /dir/x 1 /dir/y 2');
	});

	it('deletes only the key that has the name of its folder', async () => {
		await foldRow(folder(), 'open');
		await inMenu(rowOf(window, /^\/dir\/3 B$/), 'Delete Key');
		await runPlan('Delete /dir/');
		assert.equal(await stored(), '/dir/x 1 /dir/y 2');
	});

	it('hides a password in the editor, and changes only the edited bytes', async () => {
		await inMenu(rowOf(window, /^config\d+ B$/), 'Change Value');
		const editor = window.page.locator('.editor-group-container.active .view-lines', { hasText: 'db1' }).last();
		await editor.click();
		assert.match(await editor.innerText(), /password:\s\(removed\s1\)/);
		await window.page.keyboard.press('Control+End');
		await window.page.keyboard.type('!');
		await window.page.keyboard.press('Control+S');
		await runPlan('Set the value of config');
		assert.equal(await cluster.etcdctl(['get', 'config', '--print-value-only']), `${config}!\n`);
	});
});
