import { basename } from 'node:path';
import { commands, window, type QuickPickItem } from 'vscode';
import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import { findObject } from '../../backup/node/find-object.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { PlanEnd } from '../../operations/run/execute-plan.ts';
import type { App } from '../app.ts';
import { chooseContext } from '../kubernetes/choose-context.ts';
import { restoreWanted } from '../operations/restore-to-cluster.ts';
import { listSnapshotsOf } from '../tree/snapshots-of.ts';
import { withProgress } from '../ui/progress.ts';
import { dayAndTime } from '../ui/time.ts';
import { timeInWords } from './backup-node.ts';

interface SourceItem extends QuickPickItem {
	/** Milliseconds since 1970; 0 if it is not known. */
	readonly takenAt: number;
	open(): PromiseLike<BackupCluster | undefined>;
}

/** Restores one object of a context from a backup that the user selects. `name` is `NAMESPACE/NAME`, or `NAME` without a namespace. */
export async function restoreObject(
	app: App,
	key?: unknown,
	kind?: unknown,
	name?: unknown,
): Promise<PlanEnd | undefined> {
	const entry = await chooseContext(app, String(key));
	const object = { kind: String(kind), name: String(name) };
	const placeHolder = t('Select a backup that has the {0} {1}', object.kind, object.name);
	const chosen = await window.showQuickPick(listSources(app, String(key)), { placeHolder, ignoreFocusOut: true });
	const source = await chosen?.open();
	if (!entry || !source) {
		return undefined;
	}
	const wanted = await withProgress(t('Reading {0}', source.name), async ({ signal }) => {
		const found = await findObject(source.backup, object, source.revision, signal);
		if (!found) {
			throw new ExpectedError(t('{0} has no {1} {2}. Try another backup.', source.name, object.kind, object.name));
		}
		return found;
	});
	return wanted && restoreWanted(app, source, wanted, entry);
}

async function listSources(app: App, key: string): Promise<SourceItem[]> {
	const open = app.backups.all();
	const snapshots = (await listSnapshotsOf(app, key)).filter(
		({ state, path }) => (state === 'good' || state === 'doubtful') && open.every(({ backup }) => backup.path !== path),
	);
	const known: SourceItem[] = [
		...snapshots.map(({ path, takenAt }) => ({
			label: dayAndTime(takenAt),
			description: t('snapshot {0}', basename(path)),
			takenAt,
			open: () => withProgress(t('Reading {0}', basename(path)), ({ signal }) => app.backups.open(path, signal)),
		})),
		...open.map(backup => ({
			label: timeInWords(backup),
			description: t('open backup {0}', backup.name),
			takenAt: backup.writtenAt ?? 0,
			open: async () => backup,
		})),
	];
	const openFile = async () => app.backups.find(await commands.executeCommand<string | undefined>('quorum.openBackup'));
	return [...known.sort((a, b) => b.takenAt - a.takenAt), { label: t('Select a File…'), takenAt: 0, open: openFile }];
}
