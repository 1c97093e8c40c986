import { window, workspace, type TextDocument } from 'vscode';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';

/** Opens a new file with a backup job or timer for the user to review and deploy. */
export async function generateBackup(_app?: App): Promise<TextDocument | undefined> {
	const { backupCronJob, backupTimer, usualBackup } = await import('../../operations/maintenance/backup-documents.ts');
	const items = [
		{
			label: t('Kubernetes CronJob'),
			detail: t('Runs on a kubeadm control plane node'),
			language: 'yaml',
			text: backupCronJob,
		},
		{
			label: t('systemd timer'),
			detail: t('Service and timer for a host with etcdctl'),
			language: 'ini',
			text: backupTimer,
		},
	];
	const chosen = await window.showQuickPick(items, {
		placeHolder: t('Select how snapshots are scheduled'),
		ignoreFocusOut: true,
	});
	if (!chosen) {
		return undefined;
	}
	const document = await workspace.openTextDocument({ language: chosen.language, content: chosen.text(usualBackup) });
	await window.showTextDocument(document);
	return document;
}
