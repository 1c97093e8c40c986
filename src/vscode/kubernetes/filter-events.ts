import { window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { chooseContext } from './choose-context.ts';

/** Filters the events of a cluster; prompts for the text if it is missing. */
export async function filterEvents(app: App, section: unknown, text: unknown): Promise<void> {
	const key = (typeof section === 'object' && clusterKeyOf(section)) || (await chooseContext(app, section))?.key;
	if (key === undefined) {
		return;
	}
	const chosen =
		typeof text === 'string'
			? text
			: await window.showInputBox({
					title: t('Filter events'),
					prompt: t(
						'Text or filters (severity:warning, namespace:, reason:, category:, node:, object:). Leave empty to show the warnings.',
					),
					value: app.kubernetes.eventFilter(key),
					ignoreFocusOut: true,
				});
	if (chosen !== undefined) {
		app.kubernetes.filterEvents(key, chosen);
	}
}
