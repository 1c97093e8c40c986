import { commands, window } from 'vscode';
import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { clusterKeyOf } from '../ui/choose.ts';
import { timeInWords } from './backup-node.ts';

/** The backup to use: of a tree item or key, the only open one, the user's choice, or a new one. */
export async function chooseBackup(app: App, which: unknown): Promise<BackupCluster | undefined> {
	const key = clusterKeyOf(which);
	const open = app.backups.all();
	if (key !== undefined || open.length === 0) {
		return app.backups.find(key ?? (await commands.executeCommand<string | undefined>('quorum.openBackup')));
	}
	const items = open.map(cluster => ({ label: cluster.name, description: timeInWords(cluster), cluster }));
	const placeHolder = t('Select a backup');
	return open.length === 1
		? open[0]
		: (await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true }))?.cluster;
}
