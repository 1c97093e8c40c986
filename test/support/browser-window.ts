import { join } from 'node:path';
import axe, { type AxeResults } from 'axe-core';
import { chromium, errors, type Browser, type Frame, type Page } from 'playwright-core';
import { ensureChromium } from '../../scripts/setup/chromium.mjs';
import { root } from '../../scripts/setup/paths.mjs';

export interface BrowserWindow {
	page: Page;
	console: string[];
	/** Runs a command from the command palette by its title. */
	runCommand(title: string): Promise<void>;
	/** Saves `out/screenshots/NAME.png`. */
	screenshot(name: string): Promise<void>;
	/** Reloads the window, which starts a new extension host, and waits for its workbench. */
	reload(): Promise<void>;
	close(): Promise<void>;
}

/** No sandbox, because the browser may run as root; no background requests. */
const flags = [
	'--no-sandbox',
	'--disable-gpu',
	'--disable-quic',
	'--no-first-run',
	'--disable-background-networking',
	'--disable-component-update',
	'--disable-sync',
];

/**
 * The palette only lists commands that existed when it was opened, so it is reopened until the extension is loaded. It closes if
 * a page that has just been loaded takes the focus.
 */
async function runCommand(page: Page, title: string): Promise<void> {
	const input = page.locator('.quick-input-widget input[type=text]').first();
	const row = page.locator('.quick-input-list .monaco-list-row', { hasText: title }).first();
	for (const deadline = Date.now() + 30_000; ; await page.keyboard.press('Escape')) {
		await page.keyboard.press('F1');
		try {
			await input.fill(`>${title}`, { timeout: 3000 });
			await row.waitFor({ timeout: 1500 });
			// On a busy machine, a click that ends at a short limit can still arrive, and the command would run twice.
			await row.click({ timeout: 10_000 });
			return;
		} catch (error) {
			if (!(error instanceof errors.TimeoutError) || Date.now() > deadline) throw error;
		}
	}
}

/** Runs in the page before VS Code starts and sets the language for extensions, but not of VS Code itself. */
function setLanguage(language: string): void {
	Object.defineProperty(globalThis, '_VSCODE_NLS_LANGUAGE', { get: () => language, set: () => undefined });
}

export async function startBrowser(): Promise<Browser> {
	return chromium.launch({
		executablePath: await ensureChromium(),
		args: flags,
		// Signals are handled in `exec.mjs`.
		handleSIGINT: false,
		handleSIGTERM: false,
		handleSIGHUP: false,
	});
}

/** Violations of accessibility rules in a page or frame, one line for each rule. Ignores its content security policy. */
export async function accessibilityProblems(frame: Pick<Frame, 'evaluate'>): Promise<string[]> {
	await frame.evaluate(axe.source);
	// Runs in the page, where `axe` is a global variable.
	const { violations } = await frame.evaluate<AxeResults>('axe.run()');
	return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(' ')}`);
}

/** Opens a VS Code window in headless Chromium and waits for its workbench. */
export async function openWindow(
	url: string,
	{ width = 1400, height = 900, language = '' } = {},
): Promise<BrowserWindow> {
	const browser = await startBrowser();
	try {
		const context = await browser.newContext({ viewport: { width, height } });
		await context.grantPermissions(['clipboard-read', 'clipboard-write']);
		const page = await context.newPage();
		if (language !== '') await page.addInitScript(setLanguage, language);
		const lines: string[] = [];
		page.on('console', message => lines.push(`${message.type()}: ${message.text()}`));
		page.on('pageerror', error => lines.push(`page error: ${error.message}`));
		await page.goto(url, { timeout: 180_000 });
		const waitForWorkbench = () => page.waitForSelector('.monaco-workbench .part.statusbar', { timeout: 180_000 });
		await waitForWorkbench();
		return {
			page,
			console: lines,
			runCommand: title => runCommand(page, title),
			async screenshot(name) {
				await page.screenshot({ path: join(root, 'out', 'screenshots', `${name}.png`), animations: 'disabled' });
			},
			async reload() {
				// Unlike a reload by the browser, the command lets VS Code save its state first.
				await Promise.all([
					page.waitForEvent('load', { timeout: 180_000 }),
					runCommand(page, 'Developer: Reload Window'),
				]);
				await waitForWorkbench();
			},
			close: () => browser.close(),
		};
	} catch (error) {
		await browser.close();
		throw error;
	}
}
