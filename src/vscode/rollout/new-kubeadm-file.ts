import { SnippetString, window, type Uri } from 'vscode';
import { t } from '../../base/localize.ts';
import { listKubeadmTemplates } from '../../config/editor/skeletons.ts';
import type { App } from '../app.ts';
import { readTargets } from '../settings.ts';
import { openUntitled } from './documents.ts';

/** Opens a template as a new file. Connects to nothing, and writes nothing to the disk. */
export async function newKubeadmFile(app: App): Promise<Uri | undefined> {
	const kubernetes = await findConnectedVersion(app);
	const templates = listKubeadmTemplates({ ...readTargets(), ...(kubernetes !== undefined && { kubernetes }) });
	const chosen = await window.showQuickPick(
		templates.map(({ title, kinds, snippet }) => ({ label: title, description: kinds.join(', '), snippet })),
		{ placeHolder: t('Select a template'), matchOnDescription: true, ignoreFocusOut: true },
	);
	if (!chosen) {
		return undefined;
	}
	const editor = await window.showTextDocument(await openUntitled('kubeadm'), { preview: false });
	await editor.insertSnippet(new SnippetString(chosen.snippet));
	return editor.document.uri;
}

/** Of several connected contexts, the current one counts. */
async function findConnectedVersion({ kubernetes }: App): Promise<string | undefined> {
	const { entries } = await kubernetes.contexts();
	return entries
		.toSorted((a, b) => Number(b.isCurrent) - Number(a.isCurrent))
		.map(({ key }) => kubernetes.known(key)?.state)
		.find(state => state?.kind === 'connected')?.version;
}
