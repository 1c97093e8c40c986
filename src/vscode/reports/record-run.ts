import { Uri, window, workspace } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { chooseRun } from '../ui/choose.ts';
import { writeUri } from '../write-uri.ts';

/** Saves the facts of the latest run without secrets, in a file that only the user can read; returns the file. */
export async function recordRun(
	app: App,
	cluster?: unknown,
	target?: unknown,
	anonymous?: unknown,
): Promise<Uri | undefined> {
	const run = await chooseRun(app, cluster);
	const anonymize = typeof anonymous === 'boolean' ? anonymous : run && (await askAnonymous());
	if (!run || anonymize === undefined) {
		return undefined;
	}
	const uri = target instanceof Uri ? target : await askTarget(`${run.source.name}.recording.json`);
	if (!uri) {
		return undefined;
	}
	const { record } = await import('../../app/runs/record.ts');
	const options = { quorum: app.version, skipVerify: run.source.skipVerify, anonymize };
	const text = record({ collected: run.collected, report: run.judged }, options);
	await writeUri(uri, text, { isPrivate: true });
	return uri;
}

async function askAnonymous(): Promise<boolean | undefined> {
	const items = [
		{ label: t('Original'), detail: t('Contains host names and addresses, but never passwords or keys'), value: false },
		{
			label: t('Anonymized'),
			detail: t('Host names, addresses, and certificate names are replaced consistently'),
			value: true,
		},
	];
	return (await window.showQuickPick(items, { placeHolder: t('Select the type of recording'), ignoreFocusOut: true }))
		?.value;
}

async function askTarget(fileName: string): Promise<Uri | undefined> {
	const folder = workspace.workspaceFolders?.[0]?.uri;
	const name = fileName.replace(/[/\\:*?"<>|]/g, '_');
	return window.showSaveDialog({
		filters: { JSON: ['json'] },
		...(folder && { defaultUri: Uri.joinPath(folder, name) }),
	});
}
