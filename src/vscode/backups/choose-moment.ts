import { window, type QuickPickItem } from 'vscode';
import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import { utcTime } from '../../base/utc-time.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { timeInWords } from './backup-node.ts';
import { chooseBackup } from './choose-backup.ts';

interface Item extends QuickPickItem {
	/** A revision or time; the newest revision if undefined. */
	readonly at?: string;
	readonly isOther?: true;
}

/** Shows a backup as it was at another moment: before a deletion, or at any revision or time that it has. */
export async function chooseMoment(app: App, which?: unknown, moment?: unknown): Promise<number | undefined> {
	const cluster = await chooseBackup(app, which);
	const chosen = cluster && (typeof moment === 'string' ? { at: moment } : await askMoment(cluster));
	if (!chosen) {
		return undefined;
	}
	const { key, revision } = await app.backups.move(cluster, chosen.at);
	// It describes another moment.
	app.session.forget(key);
	return revision;
}

async function askMoment(cluster: BackupCluster): Promise<Item | undefined> {
	const { history, times } = cluster.backup;
	const [from, to] = [times.timeOf(history.oldest), times.timeOf(history.newest)];
	const { found } = await cluster.deletions();
	const items: Item[] = [
		{ label: t('Newest'), description: timeInWords({ writtenAt: to, revision: history.newest }) },
		{ label: t('Enter a Time or Revision…'), isOther: true },
		...found
			.filter(({ isCompacted }) => !isCompacted)
			.toSorted((a, b) => b.revision - a.revision)
			.map(({ label, time, revision }) => ({
				label: t('Before {0} was deleted', label),
				description: timeInWords({ writtenAt: time, revision }),
				at: String(revision - 1),
			})),
	];
	const chosen = await window.showQuickPick(items, {
		placeHolder: t('Select the moment to show'),
		ignoreFocusOut: true,
	});
	if (!chosen?.isOther) {
		return chosen;
	}
	const prompt = t(
		'The backup goes from {0} (revision {1}) to {2} (revision {3}).',
		...[utcTime(from), history.oldest, utcTime(to), history.newest],
	);
	const at = await window.showInputBox({ prompt, value: utcTime(cluster.writtenAt), ignoreFocusOut: true });
	return at === undefined ? undefined : { ...chosen, at };
}
