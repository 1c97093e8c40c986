import { existsSync, readFileSync } from 'node:fs';
import type { Locator } from 'playwright-core';
import type { BrowserWindow } from '../support/browser-window.ts';
import { openLightbulb, pointInMenu, rowOf, waitForLens } from './workbench.ts';

/** From the menu of a context in the sidebar. */
export async function chooseEditConfiguration(window: BrowserWindow, context: RegExp): Promise<void> {
	await pointInMenu(window, rowOf(window, context), 'Edit Cluster Configuration');
	await window.page.keyboard.press('Enter');
}

/** Saves the active editor, and waits until the file has this text. */
export async function saveUntil({ page }: BrowserWindow, file: string, wanted: string): Promise<string> {
	await page.locator('.tab.active .label-name').click();
	await page.keyboard.press('Control+S');
	for (const deadline = Date.now() + 30_000; Date.now() < deadline; await page.waitForTimeout(100)) {
		const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
		if (text.includes(wanted)) {
			await page.locator('.tab.active:not(.dirty)').waitFor();
			return text;
		}
	}
	throw new Error(`${file} was not saved with ${wanted}`);
}

/** Opens the lightbulb on the line `apiServer:`, and returns this action. */
export async function findRecipe(window: BrowserWindow, title: string): Promise<Locator> {
	await waitForLens(window, 'Roll Out…');
	await window.page.locator('.view-line', { hasText: /^apiServer:/ }).click({ position: { x: 20, y: 8 } });
	return (await openLightbulb(window, title)).filter({ hasText: title });
}

/** A click on a row of the lightbulb's menu counts only after the pointer has moved over it. */
export async function pressAction({ page }: BrowserWindow, action: Locator): Promise<void> {
	const box = await action.boundingBox();
	if (!box) throw new Error('The action is not visible.');
	await page.mouse.move(box.x + 40, box.y + box.height / 2, { steps: 3 });
	await action.click();
}

export async function pressRollOut({ page }: BrowserWindow): Promise<void> {
	await page.locator('.editor-actions .action-label[aria-label^="Roll Out"]').click();
}

/** The input box that asks for the hosts of a rollout. */
export async function waitForHostsQuestion({ page }: BrowserWindow): Promise<Locator> {
	await page.locator('.quick-input-title', { hasText: 'Roll Out to' }).waitFor({ timeout: 60_000 });
	return page.locator('.quick-input-box input');
}
