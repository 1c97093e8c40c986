import { commands, window } from 'vscode';
import type { BackupCluster } from '../../app/browse/backup-cluster.ts';
import type { Difference, Differences } from '../../app/kubernetes/compare-clusters.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { ContextEntry } from '../../kubernetes/client/kubeconfig/contexts.ts';
import type { ReadableCluster } from '../../kubernetes/client/open-cluster.ts';
import { objectLabel, type ObjectReference } from '../../model/kubernetes.ts';
import type { App } from '../app.ts';
import { withProgress } from '../ui/progress.ts';
import { timeInWords } from './backup-node.ts';
import { chooseBackup } from './choose-backup.ts';
import { chooseContext } from '../kubernetes/choose-context.ts';
import { contextStateInWords } from '../kubernetes/context-node.ts';
import { objectUri, objectTargetOf } from '../kubernetes/object-document.ts';

/** Returns the differences, or those of the object that is shown. */
export async function compareWithLive(app: App, which?: unknown, context?: unknown): Promise<unknown> {
	const target = objectTargetOf(which, undefined);
	const backup = await chooseBackup(app, target?.cluster ?? which);
	const entry = backup && (await chooseContext(app, context));
	if (!backup || !entry) {
		return undefined;
	}
	if (target) {
		await connect(app, entry);
		return showDifference(app, backup, entry.key, target.object);
	}
	const differences = await compareWithContext(app, backup, entry);
	if (differences) {
		// Not awaited, because the list stays open until the user closes it.
		void choose(app, backup, entry.key, differences);
	}
	return differences;
}

async function connect(app: App, entry: ContextEntry): Promise<ReadableCluster> {
	const live = await app.kubernetes.cluster(entry);
	const state = live.opened() ? live.state : await live.connect();
	const opened = live.opened();
	if (!opened) {
		throw new ExpectedError('reason' in state ? state.reason : contextStateInWords(state));
	}
	return opened;
}

/** Warns of the resources that it could not compare. Undefined if the user cancels. */
export async function compareWithContext(
	app: App,
	backup: BackupCluster,
	entry: ContextEntry,
): Promise<Differences | undefined> {
	const opened = await connect(app, entry);
	const { compareClusters } = await import('../../app/kubernetes/compare-clusters.ts');
	const title = t('Comparing {0} with {1}', backup.name, entry.context.name);
	const differences = await withProgress(title, ({ signal }) => compareClusters(backup.opened(), opened, signal));
	const gaps = differences?.gaps ?? [];
	if (gaps.length > 0) {
		app.log.warn(gaps.join('\n'));
		void window.showWarningMessage(
			t('{0} {0|resource|resources} could not be compared: {1}', gaps.length, gaps[0] ?? ''),
		);
	}
	return differences;
}

async function choose(app: App, backup: BackupCluster, live: string, { found }: Differences): Promise<void> {
	if (found.length === 0) {
		void window.showInformationMessage(t('No compared object differs from the backup.'));
		return;
	}
	const items = found.map(({ object, what }) => ({ label: objectLabel(object), description: inWords(what), object }));
	const placeHolder = t(
		'{0} {0|object has|objects have} changed since the backup. Select one to compare it.',
		found.length,
	);
	const chosen = await window.showQuickPick(items, { placeHolder, matchOnDescription: true, ignoreFocusOut: true });
	if (chosen) {
		await showDifference(app, backup, live, chosen.object);
	}
}

async function showDifference(app: App, backup: BackupCluster, live: string, object: ObjectReference): Promise<string> {
	const uris = [backup.key, live].map(cluster => objectUri({ cluster, object }));
	uris.forEach(uri => app.documents.refresh(uri));
	const title = t('{0}: backup of {1} ↔ live cluster', object.name, timeInWords(backup));
	await commands.executeCommand('vscode.diff', ...uris, title);
	return title;
}

function inWords(what: Difference['what']): string {
	return {
		deleted: t('deleted since'),
		changed: t('changed since'),
		replaced: t('deleted and created again'),
		created: t('created since'),
	}[what];
}
