import { window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ObjectReference } from '../../model/kubernetes.ts';
import type { App } from '../app.ts';
import { documentUri } from '../documents/virtual-documents.ts';
import { chooseBackup } from './choose-backup.ts';
import { objectTargetOf } from '../kubernetes/object-document.ts';

type Described = Pick<ObjectReference, 'kind' | 'name' | 'namespace'>;

/** Shows who changed an object, from a backup: that of the tree item, or that which the open file describes. */
export async function showObjectHistory(app: App, cluster?: unknown, object?: unknown): Promise<unknown> {
	const target = objectTargetOf(cluster, object);
	const described = target?.object ?? (await describedByEditor());
	const backup = await chooseBackup(app, target?.cluster);
	if (!backup) {
		return undefined;
	}
	const { kind, name, namespace } = described;
	const fullName = namespace === undefined ? name : `${namespace}/${name}`;
	const uri = documentUri('history', `${kind}.${name}.txt`, JSON.stringify([backup.key, kind, fullName]));
	app.documents.refresh(uri);
	await window.showTextDocument(await workspace.openTextDocument(uri), { preview: true });
	return uri;
}

async function describedByEditor(): Promise<Described> {
	const editor = window.activeTextEditor;
	const { objectAt } = await import('../../config/parse/describes-object.ts');
	const found = editor && objectAt(editor.document.getText(), editor.selection.active.line);
	if (!found) {
		throw new ExpectedError(t('Open a manifest and place the cursor in the object, or select an object of a backup.'));
	}
	return found;
}

export async function renderHistory({ backups }: App, key: string): Promise<string | undefined> {
	// Written by `showObjectHistory`.
	const [cluster, kind, name] = JSON.parse(key) as [string, string, string];
	const backup = backups.find(cluster)?.backup;
	if (!backup) {
		return undefined;
	}
	const { historyLines, historyOf } = await import('../../backup/node/object-history.ts');
	try {
		const { lines, notes } = historyLines(historyOf(backup, { kind, name }), false);
		return [...notes, '', ...lines, ''].join('\n');
	} catch (error) {
		if (error instanceof ExpectedError) {
			return error.message;
		}
		throw error;
	}
}
