import { window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';

export async function filterFindings(app: App, text?: unknown): Promise<void> {
	const chosen =
		typeof text === 'string'
			? text
			: await window.showInputBox({
					title: t('Filter findings'),
					prompt: t(
						'Text to find in messages, checks, severities, and cluster names. Leave empty to show all findings.',
					),
					value: app.findingsView.filter,
					ignoreFocusOut: true,
				});
	if (chosen !== undefined) {
		app.findingsView.filterBy(chosen);
	}
}

export async function clearFilter(app: App): Promise<void> {
	app.findingsView.filterBy('');
}
