import { basename } from 'node:path';
import { commands, Uri, window, type QuickPickItem } from 'vscode';
import { leadSources } from '../../app/leads/sources/index.ts';
import { readBaseline } from '../../app/states/baseline.ts';
import { compareWithEarlier } from '../../app/states/earlier-state.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { isBackupKey } from '../backups/backups.ts';
import { placeAgain } from '../files/manifests.ts';
import { showClusterPage } from '../page/cluster-page.ts';
import { pageCommands, withKnownHosts } from '../page/command-link.ts';
import type { SessionRun } from '../session.ts';
import { listSnapshotsOf } from '../tree/snapshots-of.ts';
import { chooseRun } from '../ui/choose.ts';
import { withProgress } from '../ui/progress.ts';
import { dayAndTime } from '../ui/time.ts';
import { chosenBaselines } from './chosen-baselines.ts';

interface Choice extends QuickPickItem {
	/** Undefined if the user cancels; null for the states that Quorum keeps. */
	pick(): PromiseLike<string | null | undefined>;
}

/** Shows what has changed in a cluster since a recording, a support bundle or a snapshot. Asks for the file if it is missing. */
export async function compareWith(app: App, cluster?: unknown, file?: unknown): Promise<void> {
	const run = await chooseRun(app, cluster);
	const path = run && (file instanceof Uri ? file.fsPath : await choosePath(app, run.source.key));
	if (!run || path === undefined) {
		return;
	}
	const { key, kind } = run.source;
	if (path === null) {
		chosenBaselines.delete(key);
		// Hosts of no listed cluster are read again only by their own command.
		await (kind !== 'nodes' && commands.executeCommand(pageCommands.diagnose, key, withKnownHosts));
		return;
	}
	const compared = await withProgress(t('Reading {0}', basename(path)), async ({ signal }) => {
		const baseline = await readBaseline(path, { signal, bug: error => app.log.bug(error) });
		// These have no next diagnosis.
		if (kind !== 'recording' && kind !== 'import') {
			chosenBaselines.set(key, baseline);
		}
		const states = { baseline, usesKept: false };
		return isPolled(run) ? run : compareWithEarlier({ ...run, report: run.judged }, states, leadSources, signal);
	});
	if (compared === run) {
		// The live state goes on from a diagnosis, and so needs a new one.
		await commands.executeCommand(pageCommands.diagnose, key, withKnownHosts);
	} else if (compared) {
		const placed = await placeAgain({ ...compared, judged: compared.report });
		app.session.replace(placed);
		await showClusterPage(app, placed);
	}
}

function isPolled({ source: { kind, key } }: SessionRun): boolean {
	return kind === 'connection' || (kind === 'kubernetes' && !isBackupKey(key));
}

async function choosePath(app: App, key: string): Promise<string | null | undefined> {
	const title = t('Select a recording, a support bundle or a snapshot of etcd');
	const open = (isFolder: boolean) => async () =>
		(await window.showOpenDialog({ title, canSelectFiles: !isFolder, canSelectFolders: isFolder }))?.[0]?.fsPath;
	const snapshots = (await listSnapshotsOf(app, key)).filter(({ state }) => state === 'good');
	const choices: Choice[] = [
		...snapshots
			.toSorted((a, b) => b.takenAt - a.takenAt)
			.map(({ path, takenAt }) => ({
				label: dayAndTime(takenAt),
				description: t('snapshot {0}', basename(path)),
				pick: async () => path,
			})),
		{ label: t('Select a File…'), pick: open(false) },
		{ label: t('Select a Folder…'), pick: open(true) },
		...(chosenBaselines.has(key) ? [{ label: t('The States That Quorum Keeps'), pick: async () => null }] : []),
	];
	return (await window.showQuickPick(choices, { placeHolder: title, ignoreFocusOut: true }))?.pick();
}
