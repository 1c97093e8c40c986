import { window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';

export async function filterContexts({ kubernetes }: App): Promise<void> {
	const prompt = t('Text to find in the names of contexts. Leave empty to show all.');
	const text = await window.showInputBox({ prompt, value: kubernetes.contextFilter, ignoreFocusOut: true });
	if (text !== undefined) {
		kubernetes.filterContexts(text);
	}
}
