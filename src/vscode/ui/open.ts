import { commands, window } from 'vscode';
import { t } from '../../base/localize.ts';

/** Asks what to open, because a file dialog cannot offer files and folders together on every system. */
export async function open(): Promise<unknown> {
	const item = (command: string, label: string, description: string) => ({ command, label, description });
	const items = [
		item('quorum.openBundle', t('Support Bundle'), t('also saved output of kubectl')),
		item('quorum.openBackup', t('Backup as Cluster'), t('the Kubernetes objects in a snapshot of etcd')),
		item('quorum.openDataDirectory', t('Data Directory'), t('members, keys and WAL of one member')),
		item('quorum.openEtcdDatabase', t('etcd Database'), t('the keys in a snapshot or database file')),
		item('quorum.replayRecording', t('Recording'), t('saved by Quorum')),
		item('quorum.importReport', t('Report'), t('written by etcd-diagnosis')),
	];
	const chosen = await window.showQuickPick(items, {
		placeHolder: t('Select what to open'),
		matchOnDescription: true,
		ignoreFocusOut: true,
	});
	return chosen && commands.executeCommand(chosen.command);
}
