import {
	Disposable,
	EventEmitter,
	FileDecoration,
	StatusBarAlignment,
	ThemeColor,
	window,
	workspace,
	type Uri,
} from 'vscode';
import { t } from '../../../base/localize.ts';
import { asOf } from '../../ui/time.ts';
import type { NodeDraft } from './draft-store.ts';
import { findState, uriOf, type NodeDrafts } from './node-drafts.ts';

/** After a save, VS Code shows a draft like any saved file. So its tab and the status bar say whether the node has this text. */
export function showDraftStatus(drafts: NodeDrafts): Disposable {
	const item = window.createStatusBarItem('quorum.nodeFile', StatusBarAlignment.Left);
	item.name = t('File of a node');
	item.tooltip = t('Read the file on the node again');
	const changed = new EventEmitter<Uri>();
	const showActive = (): void => {
		const uri = window.activeTextEditor?.document.uri;
		const draft = uri && drafts.at(uri);
		if (!draft) {
			item.hide();
			return;
		}
		const difference = describeDifference(draft);
		item.text = difference ? `$(warning) ${difference}` : `$(vm) ${t('{0}: {1}', draft.host, asOf(draft.readAt))}`;
		item.backgroundColor = difference ? new ThemeColor('statusBarItem.warningBackground') : undefined;
		item.command = { title: '', command: 'quorum.editNodeFile', arguments: [uri] };
		item.show();
	};
	const update = (uri: Uri): void => {
		if (drafts.at(uri)) {
			changed.fire(uri);
			showActive();
		}
	};
	showActive();
	return Disposable.from(
		item,
		changed,
		window.onDidChangeActiveTextEditor(showActive),
		workspace.onDidChangeTextDocument(({ document }) => update(document.uri)),
		workspace.onDidSaveTextDocument(({ uri }) => update(uri)),
		drafts.onDidChange(draft => update(uriOf(draft))),
		window.registerFileDecorationProvider({
			onDidChangeFileDecorations: changed.event,
			provideFileDecoration(uri) {
				const draft = drafts.at(uri);
				const difference = draft && describeDifference(draft);
				return difference ? new FileDecoration('≠', difference, new ThemeColor('list.warningForeground')) : undefined;
			},
		}),
	);
}

function describeDifference(draft: NodeDraft): string | undefined {
	switch (findState(draft)) {
		case 'unsaved':
			return t('Not saved to {0}', draft.host);
		case 'outdated':
			return t('Changed on {0}', draft.host);
		case 'current':
			return undefined;
	}
}
