import assert from 'node:assert/strict';
import { join } from 'node:path';
import { errors, type FrameLocator, type Locator } from 'playwright-core';
import { run } from '../../scripts/setup/exec.mjs';
import { root } from '../../scripts/setup/paths.mjs';
import { accessibilityProblems, openWindow, type BrowserWindow } from '../support/browser-window.ts';
import { startVsCodeServer } from '../support/vscode-server.ts';

/** Starts VS Code with the installed VSIX of the current build, and opens a window on it. Closing the window ends VS Code. */
export async function startWindow(
	options: Parameters<typeof startVsCodeServer>[0],
	look: Parameters<typeof openWindow>[1] = { width: 1280, height: 800 },
): Promise<BrowserWindow> {
	const server = await startVsCodeServer({ vsix: 'build', ...options });
	try {
		const window = await openWindow(server.url(), look);
		return { ...window, close: () => window.close().finally(() => server.close()) };
	} catch (error) {
		await server.close();
		throw error;
	}
}

/** Creates in `dir` the VSIX of a test double of another extension, from its folder in `test/fixtures`. */
export async function packageDouble(name: string, dir: string): Promise<string> {
	const [vsce, vsix] = [join(root, 'node_modules', '@vscode', 'vsce', 'vsce'), join(dir, `${name}.vsix`)];
	const flags = ['--no-dependencies', '--skip-license', '--allow-missing-repository', '--out', vsix];
	await run(process.execPath, [vsce, 'package', ...flags], { cwd: join(root, 'test', 'fixtures', name) });
	return vsix;
}

/** Opens a file by its name. Retries because the list closes when it loses the focus, for example while the window is still loading. */
export async function openFile({ page }: BrowserWindow, name: string): Promise<void> {
	const row = page.locator('.quick-input-list .monaco-list-row', { hasText: name }).first();
	for (const deadline = Date.now() + 40_000; ; await page.keyboard.press('Escape')) {
		await page.keyboard.press('Control+P');
		try {
			await page.locator('.quick-input-widget input[type=text]').first().fill(name, { timeout: 3000 });
			await row.click({ timeout: 5000 });
			await page.locator('.tab.active', { hasText: name }).waitFor({ timeout: 5000 });
			return;
		} catch (error) {
			if (!(error instanceof errors.TimeoutError) || Date.now() > deadline) throw error;
		}
	}
}

/** Opens the menu of the lightbulb at the cursor with one press, and returns its actions. */
export async function openLightbulb({ page }: BrowserWindow, text: string): Promise<Locator> {
	const actions = page.locator('.action-widget .monaco-list-row.action');
	// VS Code asks for the actions 250 ms after the cursor has moved, and drops a request for the menu that is still waiting.
	await page.waitForTimeout(1000);
	await page.locator('.editor-instance [class*="codicon-"][class*="light"][class*="bulb"]:visible').first().waitFor();
	await page.keyboard.press('Control+.');
	await actions.filter({ hasText: text }).first().waitFor();
	return actions;
}

const timedChecks = [
	'heartbeats-late',
	'leader-changes',
	'one-slow-disk',
	'packets-lost',
	'process-pauses',
	'slow-apply',
	'slow-backend-commit',
	'slow-peer-round-trip',
	'slow-read',
	'slow-requests',
	'slow-wal-fsync',
];

/** Settings that turn off the checks which a busy machine can fail. */
export const withoutTimedChecks = {
	'quorum.severity': Object.fromEntries(timedChecks.map(name => [`etcd/${name}`, 'off'])),
};

/** Opens the view container of the extension from the activity bar. */
export async function openView({ page }: BrowserWindow): Promise<void> {
	await page.locator('.activitybar .action-item', { has: page.locator('[aria-label^="Quorum"]') }).click();
	await page.locator('.pane-header', { hasText: /clusters|集群/i }).waitFor();
}

/** The visible page or custom editor. Hidden ones keep their webviews. */
export function webviewOf({ page }: BrowserWindow): FrameLocator {
	const shown = page.locator('iframe.webview.ready').filter({ visible: true });
	return shown.contentFrame().frameLocator('#active-frame');
}

/** Checks the visible page or custom editor against the accessibility rules of axe-core. */
export async function assertAccessible(window: BrowserWindow): Promise<void> {
	const body = await webviewOf(window).locator('body').elementHandle();
	const frame = await body?.ownerFrame();
	assert.ok(frame);
	assert.deepEqual(await accessibilityProblems(frame), []);
}

/** The first row of a tree in the side bar that contains this text. */
export function rowOf({ page }: BrowserWindow, text: string | RegExp): Locator {
	return page.locator('.sidebar .monaco-list-row', { hasText: text }).first();
}

/**
 * Waits for a row, and until the side bar has drawn no row for a moment, and waits for none. VS Code forgets the rows below one that
 * it redraws until it has them again, also if they look the same. In that time it drops their expansion and the row of a menu's command.
 */
export async function untilAtRest(row: Locator): Promise<Locator> {
	await row.waitFor({ timeout: 60_000 });
	const sideBar = row.page().locator('.part.sidebar');
	await sideBar.evaluate(async element => {
		let isBusy = true;
		const observer = new element.ownerDocument.defaultView.MutationObserver(() => (isBusy = true));
		observer.observe(element, { subtree: true, childList: true, characterData: true });
		while (isBusy || element.querySelector('.pane .monaco-progress-container.active')) {
			isBusy = false;
			await new Promise(resolve => setTimeout(resolve, 500));
		}
		observer.disconnect();
	});
	return row;
}

export async function toggleRow(row: Locator): Promise<void> {
	await untilAtRest(row);
	await row.locator('.monaco-tl-twistie').click();
}

/** Clicks at most once, and waits for the children of an opened row. */
export async function foldRow(row: Locator, wanted: 'open' | 'closed'): Promise<void> {
	await untilAtRest(row);
	if ((await row.getAttribute('aria-expanded')) !== String(wanted === 'open')) {
		await row.locator('.monaco-tl-twistie').click();
	}
	const hasChildren = () =>
		row.evaluate(each => {
			const next = each.parentElement?.querySelector(`[data-index="${Number(each.dataset['index']) + 1}"]`);
			return Number(next?.getAttribute('aria-level')) > Number(each.getAttribute('aria-level'));
		});
	for (const deadline = Date.now() + 60_000; (await hasChildren()) !== (wanted === 'open');) {
		assert.ok(Date.now() < deadline, `${await row.innerText()} is not ${wanted}`);
		await row.page().waitForTimeout(100);
	}
}

/** Waits for a notification to pop up. Pop-ups fade, and only three fit, so it then looks in the notification center. */
export async function notification(window: BrowserWindow, text: string | RegExp): Promise<Locator> {
	const shown = window.page.locator('.notification-list-item', { hasText: text }).filter({ visible: true }).first();
	try {
		await shown.waitFor({ timeout: 15_000 });
		return shown;
	} catch (error) {
		if (!(error instanceof errors.TimeoutError)) throw error;
	}
	const listed = window.page.locator('.notifications-center .notification-list-item', { hasText: text }).first();
	// If the notification center was already open, the click closes it and the next attempt opens it again.
	for (const deadline = Date.now() + 30_000; ;) {
		await window.page.locator('.statusbar [id="status.notifications"]').click();
		try {
			await listed.waitFor({ timeout: 2000 });
			return listed;
		} catch (error) {
			if (!(error instanceof errors.TimeoutError) || Date.now() > deadline) throw error;
		}
	}
}

/** Drags the border of the side bar to the right, so that its text is not cut off. */
export async function widenSideBar({ page }: BrowserWindow, width: number): Promise<void> {
	const box = await page.locator('.part.sidebar').boundingBox();
	if (!box) throw new Error('There is no side bar.');
	const y = box.y + box.height / 2;
	await page.mouse.move(box.x + box.width + 1, y);
	await page.mouse.down();
	await page.mouse.move(box.x + width, y, { steps: 5 });
	await page.mouse.up();
}

/** Opens the context menu of a file or folder in the explorer and points at an action, which Enter then runs. */
export function pointInExplorerMenu(window: BrowserWindow, name: string, action: string): Promise<void> {
	const rows = window.page.locator('.explorer-folders-view .monaco-list-row');
	return pointInOtherMenu(window, rows.filter({ hasText: new RegExp(`^${name}$`) }), action);
}

/** The same for any view of VS Code itself. Retries because its menu lacks the action until the extension or a selection is there. */
export async function pointInOtherMenu(window: BrowserWindow, place: Locator, action: string): Promise<void> {
	for (const deadline = Date.now() + 40_000; ; await window.page.keyboard.press('Escape')) {
		try {
			return await pointInMenu(window, place, action, 2000);
		} catch (error) {
			if (!(error instanceof errors.TimeoutError) || Date.now() > deadline) throw error;
		}
	}
}

/** The same for a row of the extension, with one click. */
export async function pointInMenu(
	{ page }: BrowserWindow,
	row: Locator,
	action: string,
	timeout = 30_000,
): Promise<void> {
	await untilAtRest(row);
	await row.click({ button: 'right' });
	await page.locator('.context-view .action-label', { hasText: action }).hover({ timeout });
}

/** Saves `NAME-light.png` and `NAME-dark.png`. */
export async function photographInBothThemes(window: BrowserWindow, name: string): Promise<void> {
	for (let count = 0; count < 2; count++) {
		const isDark = (await window.page.locator('.monaco-workbench.vs-dark').count()) > 0;
		await window.screenshot(`${name}-${isDark ? 'dark' : 'light'}`);
		await window.runCommand('Preferences: Toggle between Light/Dark Themes');
		await window.page.locator(`.monaco-workbench.${isDark ? 'vs' : 'vs-dark'}`).waitFor();
		await window.page.waitForTimeout(500);
	}
}

/** Runs a command from the palette, and selects one item in each list that follows. */
export async function runAndPick(window: BrowserWindow, command: string, ...items: (string | RegExp)[]): Promise<void> {
	await window.runCommand(command);
	for (const hasText of items) {
		await window.page.locator('.quick-input-list .monaco-list-row', { hasText }).first().click();
	}
}

/** Shows the row of the checks, through the menu of the Clusters view. */
export async function showChecks({ page }: BrowserWindow): Promise<void> {
	const header = page.locator('.pane-header', { hasText: 'Clusters' });
	await header.hover();
	await header.locator('[aria-label^="More Actions"]').click();
	await page.locator('.context-view .action-label', { hasText: 'Show or Hide Checks' }).hover();
	await page.keyboard.press('Enter');
}

/** A lens moves or scrolls the lines when it arrives, also from outside the view, and VS Code then closes its hover. */
export async function waitForLens({ page }: BrowserWindow, title: string): Promise<void> {
	await page
		.locator('.codelens-decoration', { hasText: title })
		.first()
		.waitFor({ state: 'attached', timeout: 60_000 });
}
