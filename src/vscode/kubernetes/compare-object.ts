import { commands, Uri, window } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { objectUri, objectTargetOf } from './object-document.ts';
import { knownFactsOf, openManifests } from '../files/manifests.ts';

export async function compareObject(app: App, cluster?: unknown, object?: unknown): Promise<unknown> {
	const target = objectTargetOf(cluster, object);
	if (!target) {
		return undefined;
	}
	const { kind, name, namespace } = target.object;
	const { describesObject } = await import('../../config/parse/describes-object.ts');
	const manifests = await openManifests(app, target.cluster);
	const files = manifests.files.filter(({ text }) =>
		describesObject(text, { kind, name, ...(namespace !== undefined && { namespace }) }),
	);
	if (files.length === 0) {
		throw new ExpectedError(t('No file in this workspace defines {0}.', `${kind}/${name}`));
	}
	const sorted = new Map(manifests.sort(await knownFactsOf(app, target.cluster)).files.map(each => [each.path, each]));
	const own = files.filter(({ path }) => sorted.get(path)?.answer === 'yes');
	const items = (own.length > 0 ? own : files).map(({ path, uri }) => ({
		label: path,
		description: sorted.get(path)?.reason ?? '',
		uri,
	}));
	const file =
		items.length === 1
			? items[0]
			: await window.showQuickPick(items, { title: t('File to compare with {0}', name), ignoreFocusOut: true });
	if (!file) {
		return undefined;
	}
	const uri = objectUri(target);
	app.documents.refresh(uri);
	await commands.executeCommand('vscode.diff', Uri.parse(file.uri), uri, t('{0}: file ↔ cluster', name));
	return file.uri;
}
