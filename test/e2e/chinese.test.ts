import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { BrowserWindow } from '../support/browser-window.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { openView, rowOf, startWindow, webviewOf } from './workbench.ts';

const chinese = /\p{Script=Han}/u;

describe('A window in Simplified Chinese @release', () => {
	let dir: string;
	let window: BrowserWindow;

	before(async function () {
		this.timeout(120_000);
		dir = makeTempDir('e2e');
		mkdirSync(join(dir, 'workspace'));
		window = await startWindow(
			{
				workspace: join(dir, 'workspace'),
				settings: { 'git.enabled': false },
				env: { XDG_CONFIG_HOME: join(dir, 'config') },
			},
			{ width: 1280, height: 800, language: 'zh-cn' },
		);
	});

	after(async () => {
		await window?.close();
		removeTempDir(dir);
	});

	it('shows its views and the welcome text in Chinese', async () => {
		await openView(window);
		const { page } = window;
		await page.locator('.pane-header', { hasText: '集群' }).waitFor();
		await page.locator('.welcome-view-content', { hasText: '未找到集群' }).waitFor();
		await window.screenshot('chinese-welcome');
	});

	it('shows the tree, the findings, and the report in Chinese', async () => {
		const { page } = window;
		await page.locator('.welcome-view-content a', { hasText: '打开示例报告' }).first().click();
		const report = webviewOf(window);
		await report.locator('.diagram').getByText('cp-3', { exact: true }).waitFor({ timeout: 20_000 });
		for (const heading of await report.locator('h1, h2, h3, h4').allInnerTexts()) {
			assert.match(heading, chinese);
		}
		await rowOf(window, /^cp-3/).waitFor();
		const rows = await page.locator('.sidebar .monaco-list-row').allInnerTexts();
		assert.ok(rows.length > 10);
		assert.deepEqual(
			// The row of a member contains only its name, its role, which is not translated, and numbers.
			rows.filter(row => !chinese.test(row) && !/^cp-\d/.test(row)),
			[],
		);
		await window.screenshot('chinese-report');
	});

	it('explains a finding in Chinese', async () => {
		await webviewOf(window).locator('a[href*="quorum.showCheck"]').filter({ visible: true }).first().click();
		await window.page.locator('.tab.active', { hasText: 'checks.zh-cn.md' }).waitFor();
		await webviewOf(window).getByText('处理方法').first().waitFor({ state: 'attached' });
		await window.screenshot('chinese-explain');
	});
});
