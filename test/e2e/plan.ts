import type { Locator } from 'playwright-core';
import type { BrowserWindow } from '../support/browser-window.ts';
import { webviewOf } from './workbench.ts';

/** The plan on the visible cluster page, if it contains this text. */
export function planOf(window: BrowserWindow, hasText: string | RegExp = ''): Locator {
	return webviewOf(window).locator('section.plan', { hasText });
}

/** Waits until the plan has this button, and it is enabled. */
export async function buttonOfPlan(window: BrowserWindow, name: string, timeout = 60_000): Promise<Locator> {
	const button = planOf(window).getByRole('link', { name, exact: true });
	await button.waitFor({ timeout });
	return button;
}

export async function pressInPlan(window: BrowserWindow, name: string): Promise<void> {
	await (await buttonOfPlan(window, name)).click();
}
