import { Uri, ViewColumn, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { hasControlPlane } from '../../config/kubeadm/render.ts';
import type { App } from '../app.ts';
import { previewUri, startPreviews } from './control-plane-preview.ts';

/** Shows beside a file, by default the active one, the static pods that kubeadm makes of it. The focus stays in the file. */
export async function previewControlPlane(app: App, source?: unknown): Promise<Uri> {
	const document = source instanceof Uri ? await workspace.openTextDocument(source) : window.activeTextEditor?.document;
	if (!document) {
		throw new ExpectedError(t('Open a kubeadm file to preview its control plane.'));
	}
	const { file, rendering } = await startPreviews(app).read(document);
	// Invalid YAML is only half typed.
	if (
		'problem' in rendering &&
		!hasControlPlane(file.configs) &&
		!file.problems.some(({ kind }) => kind === 'invalid')
	) {
		throw new ExpectedError(rendering.problem);
	}
	const uri = previewUri(document.uri);
	const shown = window.visibleTextEditors.find(editor => editor.document.uri.toString() === uri.toString());
	app.documents.refresh(uri);
	await window.showTextDocument(uri, {
		viewColumn: shown?.viewColumn ?? ViewColumn.Beside,
		preserveFocus: true,
		preview: false,
	});
	return uri;
}
