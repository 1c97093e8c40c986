import { ViewColumn, window, type Uri, type WebviewPanel } from 'vscode';
import { explainCopied } from '../../app/explain-text.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Report } from '../../engine/report.ts';
import type { Location } from '../../model/finding.ts';
import { textPageOf } from '../../report/page/text-page.ts';
import { commandLink, pageCommands } from '../page/command-link.ts';
import { lintOptions } from '../language/finding-diagnostics.ts';

export interface CopiedText {
	readonly name: string;
	readonly text: string;
	/** Where it begins, if it is one part of a document. `line` is zero-based. */
	readonly start?: { readonly uri: Uri; readonly line: number } | undefined;
}

/** Each explanation replaces the one before. */
let panel: WebviewPanel | undefined;

/** Shows the cause in a text on a page. Sends nothing and stores nothing. */
export async function showExplanation({ name, text, start }: CopiedText): Promise<Report> {
	if (text.trim() === '') {
		throw new ExpectedError(t('There is no text to explain. Select or copy an error or a log first.'));
	}
	const report = await explainCopied(text, name, lintOptions());
	const fileAt = ({ line }: Location): string | undefined =>
		start && commandLink(pageCommands.show, start.uri.toString(), start.line + line - 1);
	const title = t('Explanation of {0}', name);
	if (!panel) {
		const viewColumn = window.activeTextEditor ? ViewColumn.Beside : ViewColumn.Active;
		const enableCommandUris = [pageCommands.check, pageCommands.show, pageCommands.diagnose];
		const options = { enableCommandUris, localResourceRoots: [] };
		panel = window.createWebviewPanel('quorum.explanation', title, { viewColumn, preserveFocus: true }, options);
		panel.onDidDispose(() => (panel = undefined));
	} else {
		panel.title = title;
		panel.reveal(undefined, true);
	}
	const actions = [{ label: t('Check in a Cluster…'), href: commandLink(pageCommands.diagnose) }];
	panel.webview.html = textPageOf(report, name, { check: id => commandLink(pageCommands.check, id), fileAt, actions });
	return report;
}
