import { window } from 'vscode';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import type { ContextNode } from './context-node.ts';

/** The context to use: of a tree item, by key or name, or the user's choice. */
export async function chooseContext(app: App, named: unknown): Promise<ContextEntry | undefined> {
	if (isNode(named)) {
		return named.entry;
	}
	const { entries, problems } = await app.kubernetes.contexts();
	if (typeof named === 'string') {
		const found = entries.find(({ key }) => key === named) ?? entries.find(({ context }) => context.name === named);
		if (!found) {
			throw new ExpectedError(t('Context "{0}" not found.', named), { next: 'add-kubeconfig' });
		}
		return found;
	}
	if (entries.length === 0) {
		throw new ExpectedError(problems[0] ?? t('No kubeconfig contains a context.'), { next: 'add-kubeconfig' });
	}
	const items = entries.map(entry => ({
		label: entry.context.name,
		description: entry.server,
		detail: entry.file,
		entry,
	}));
	const placeHolder = t('Select a cluster');
	return (await window.showQuickPick(items, { placeHolder, matchOnDescription: true, ignoreFocusOut: true }))?.entry;
}

/** Checks properties instead of the class, which is loaded later. */
function isNode(named: unknown): named is ContextNode {
	return typeof named === 'object' && named !== null && 'entry' in named;
}
