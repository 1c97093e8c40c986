import { commands, Disposable, languages, MarkdownString, workspace } from 'vscode';
import { t } from '../../../base/localize.ts';
import type { App } from '../../app.ts';
import { onDidSaveExplicitly } from '../../documents/explicit-save.ts';
import type { NodeDrafts } from './node-drafts.ts';
import { watchOwnNodeFiles } from './own-node-files.ts';
import { draftScheme, viewScheme } from './schemes.ts';
import { TextFiles } from './text-files.ts';

/** The editors for the files of nodes. They read only what is stored, so a restored one connects to nothing. */
export function registerNodeFiles(app: App): Disposable {
	return Disposable.from(
		registerViews(app),
		registerDrafts(app),
		onDidSaveExplicitly(draftScheme, uri => commands.executeCommand('quorum.saveNodeFile', uri)),
		watchOwnNodeFiles(app),
	);
}

function registerViews(app: App): Disposable {
	let modifiedAt = Date.now();
	const views = new TextFiles({
		read: async uri => ({ text: await app.documents.provideTextDocumentContent(uri), modifiedAt }),
	});
	const message = new MarkdownString(
		`${t('This is the file as it was during the diagnosis.')} [${t('Edit on Node')}](command:quorum.editNodeFile)`,
	);
	message.isTrusted = { enabledCommands: ['quorum.editNodeFile'] };
	return Disposable.from(
		views,
		workspace.registerFileSystemProvider(viewScheme, views, { isCaseSensitive: true, isReadonly: message }),
		languages.registerCodeLensProvider(
			{ scheme: viewScheme },
			{
				onDidChangeCodeLenses: listener => app.session.onDidChange(() => listener()),
				provideCodeLenses: async document => (await import('./node-actions.ts')).listViewLenses(app, document),
			},
		),
		app.session.onDidChange(() => {
			modifiedAt = Math.max(Date.now(), modifiedAt + 1);
			workspace.textDocuments.filter(({ uri }) => uri.scheme === viewScheme).forEach(({ uri }) => views.refresh(uri));
		}),
	);
}

function registerDrafts(app: App): Disposable {
	let started: Promise<NodeDrafts> | undefined;
	const start = (): Promise<NodeDrafts> =>
		(started ??= import('./follow-drafts.ts').then(({ followDrafts }) => followDrafts(app, files)));
	const files: TextFiles = new TextFiles({
		read: async uri => (await start()).at(uri),
		write: async (uri, content) => (await start()).save(uri, content),
	});
	return Disposable.from(files, workspace.registerFileSystemProvider(draftScheme, files, { isCaseSensitive: true }));
}
