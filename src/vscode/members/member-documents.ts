import { Disposable, languages, workspace } from 'vscode';
import type { App } from '../app.ts';

const details = { scheme: 'quorum', pattern: '/member/*' };

/** The details of members, which follow the live state. */
export function registerMemberDocuments(app: App): Disposable {
	const { documents, clusters } = app;
	documents.register('member', async query => (await import('./member-document.ts')).renderMember(app, query));
	return Disposable.from(
		languages.registerCodeLensProvider(details, {
			provideCodeLenses: async ({ uri }) => (await import('./member-document.ts')).memberLenses(app, uri.query),
		}),
		clusters.onDidChange(() =>
			workspace.textDocuments
				.filter(document => languages.match(details, document) > 0)
				.forEach(({ uri }) => documents.refresh(uri)),
		),
	);
}
