import { type Uri, commands } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import type { SessionRun } from '../session.ts';
import { documentUri } from './virtual-documents.ts';

export function reportUri({ source }: SessionRun): Uri {
	return documentUri('report', `${source.name}.md`, source.key);
}

/** Compared with the run before, or with an earlier one by its time. */
export function comparisonUri({ source }: SessionRun, takenAt?: number): Uri {
	const key = takenAt === undefined ? source.key : `${source.key}@${takenAt}`;
	return documentUri('comparison', t('Comparison of {0}', source.name).concat('.md'), key);
}

export function statusUri({ source }: SessionRun): Uri {
	return documentUri('status', `${source.name}.yaml`, source.key);
}

/** Shows the page of the cluster. Returns the URI of the same report in Markdown. */
export async function showReportOf(app: App, run: SessionRun): Promise<Uri> {
	const { showClusterPage } = await import('../page/cluster-page.ts');
	await showClusterPage(app, run);
	return reportUri(run);
}

export async function showPreview(app: App, uri: Uri): Promise<Uri> {
	app.documents.refresh(uri);
	await commands.executeCommand('markdown.showPreview', uri);
	return uri;
}

/** Shows a document for a prompt that follows. The focus stays, because Enter would otherwise not reach the prompt. */
export async function showBehindPrompt(app: App, uri: Uri): Promise<void> {
	app.documents.refresh(uri);
	const options = { preserveFocus: true, preview: true };
	await commands.executeCommand('vscode.openWith', uri, 'vscode.markdown.preview.editor', options);
}
