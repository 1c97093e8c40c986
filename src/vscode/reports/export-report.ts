import { commands, Uri, window, workspace } from 'vscode';
import type { Format } from '../../report/index.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { chooseRun } from '../ui/choose.ts';
import { writeUri } from '../write-uri.ts';
import { renderShown } from './render-shown.ts';

const choices: readonly { readonly format: Format; readonly label: string; readonly extension: string }[] = [
	{ format: 'html', label: 'HTML', extension: 'html' },
	{ format: 'markdown', label: 'Markdown', extension: 'md' },
	{ format: 'json', label: 'JSON', extension: 'json' },
	{ format: 'sarif', label: 'SARIF 2.1.0', extension: 'sarif' },
	{ format: 'etcd-diagnosis', label: 'etcd-diagnosis JSON', extension: 'json' },
];

/** Writes what the page shows now. Diagnoses a cluster if there is no report, and asks for a missing format or target. */
export async function exportReport(
	app: App,
	cluster?: unknown,
	format?: unknown,
	target?: unknown,
): Promise<Uri | undefined> {
	if (cluster === undefined && app.session.all().length === 0) {
		await commands.executeCommand('quorum.diagnoseEtcd');
		if (app.session.all().length === 0) {
			return undefined;
		}
	}
	const run = await chooseRun(app, cluster);
	const choice =
		choices.find(each => each.format === format) ??
		(run && (await window.showQuickPick(choices, { placeHolder: t('Select a format'), ignoreFocusOut: true })));
	if (!run || !choice) {
		return undefined;
	}
	const { shown = run, course } = app.clusters.stateOf(run.source.key);
	// A diagnosis in progress has only a part of its result.
	const text = renderShown(app.session.early(run.source.key) ? run : shown, course, choice.format, app.version);
	if (target instanceof Uri) {
		await writeUri(target, text);
		return target;
	}
	return saveText(text, `${run.source.name}-${choice.format}.${choice.extension}`, {
		[choice.label]: [choice.extension],
	});
}

/** Prompts for a target, writes the file, and offers to open it. `undefined` if the user cancels. */
export async function saveText(
	text: string,
	fileName: string,
	filters: Record<string, string[]>,
): Promise<Uri | undefined> {
	const folder = workspace.workspaceFolders?.[0]?.uri;
	const name = fileName.replace(/[/\\:*?"<>|]/g, '_');
	const target = await window.showSaveDialog({ filters, ...(folder && { defaultUri: Uri.joinPath(folder, name) }) });
	if (target) {
		await writeUri(target, text);
		void offerToOpen(target);
	}
	return target;
}

async function offerToOpen(target: Uri): Promise<void> {
	const open = t('Open');
	const message = t('Saved {0}.', workspace.asRelativePath(target));
	if ((await window.showInformationMessage(message, open)) === open) {
		await window.showTextDocument(target);
	}
}
