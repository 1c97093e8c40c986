import { env, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { findTarget } from './find-target.ts';
import { nameTarget } from './target.ts';

export async function copyName(app: App, ...args: readonly unknown[]): Promise<string | undefined> {
	const target = await findTarget(app, ...args);
	const name = target && nameTarget(target);
	if (name !== undefined) {
		await env.clipboard.writeText(name);
		window.setStatusBarMessage(t('Copied {0}', name), 5000);
	}
	return name;
}
