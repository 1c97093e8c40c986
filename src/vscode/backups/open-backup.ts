import { basename, dirname } from 'node:path';
import { commands, Uri, window } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { showClusterPage } from '../page/cluster-page.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { withProgress } from '../ui/progress.ts';

/** Adds a snapshot or data directory to the clusters; prompts for the file if it is missing. Returns its key. */
export async function openBackup(app: App, file?: unknown): Promise<string | undefined> {
	const path = file instanceof Uri ? file.fsPath : (clusterKeyOf(file) ?? (await askFile()));
	if (path === undefined) {
		return undefined;
	}
	const { openChoosing } = await import('../storage/choose-in-archive.ts');
	const title = t('Reading {0}', basename(path));
	const opened = await withProgress(title, ({ signal }) =>
		openChoosing(wholeOf(path), each => app.backups.open(each, signal)),
	);
	if (opened) {
		await commands.executeCommand('quorum.clusters.focus');
		await showClusterPage(app, opened.key, true);
	}
	return opened?.key;
}

async function askFile(): Promise<string | undefined> {
	const title = t('Select a snapshot of etcd, member/snap/db in a data directory, or state.db of K3s');
	const [uri] = (await window.showOpenDialog({ title, canSelectMany: false })) ?? [];
	return uri?.fsPath;
}

/** The data directory of a database, because its WAL goes back further. */
function wholeOf(path: string): string {
	const folders = [dirname(path), dirname(dirname(path))] as const;
	const isOfMember = basename(path) === 'db' && basename(folders[0]) === 'snap' && basename(folders[1]) === 'member';
	return isOfMember ? dirname(folders[1]) : path;
}
