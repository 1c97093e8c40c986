import { window } from 'vscode';
import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import type { Wanted } from '../../backup/node/undelete.ts';
import { t } from '../../base/localize.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import { objectLabel } from '../../model/kubernetes.ts';
import type { App } from '../app.ts';
import { compareWithContext } from './compare-with-live.ts';

/** Lists the objects of a backup that a cluster lacks, with check boxes. None is checked: some were deleted on purpose. */
export async function chooseMissing(app: App, backup: BackupCluster, entry: ContextEntry): Promise<Wanted | undefined> {
	const differences = await compareWithContext(app, backup, entry);
	if (!differences) {
		return undefined;
	}
	const missing = differences.found.filter(({ what }) => what === 'deleted').map(({ object }) => objectLabel(object));
	if (missing.length === 0) {
		void window.showInformationMessage(t('The cluster has all compared objects of the backup.'));
		return undefined;
	}
	const placeHolder = t('Select the objects to restore');
	const only = await window.showQuickPick(missing, { placeHolder, canPickMany: true, ignoreFocusOut: true });
	return only && only.length > 0 ? { only, at: backup.revision, all: false } : undefined;
}
