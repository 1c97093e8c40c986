import { commands, Uri } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { objectUri, objectTargetOf } from './object-document.ts';
import { findWorkspaceManifests } from '../manifest-files.ts';

export async function compareObject(app: App, cluster?: unknown, object?: unknown): Promise<unknown> {
	const target = objectTargetOf(cluster, object);
	if (!target) {
		return undefined;
	}
	const { kind, name, namespace } = target.object;
	const { describesObject } = await import('../../config/parse/describes-object.ts');
	const file = (await findWorkspaceManifests()).find(({ text }) =>
		describesObject(text, { kind, name, ...(namespace !== undefined && { namespace }) }),
	);
	if (!file) {
		throw new ExpectedError(t('No file in this workspace defines {0}.', `${kind}/${name}`));
	}
	const uri = objectUri(target);
	app.documents.refresh(uri);
	await commands.executeCommand('vscode.diff', Uri.parse(file.uri), uri, t('{0}: file ↔ cluster', name));
	return file.uri;
}
