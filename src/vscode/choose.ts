import { commands, ThemeIcon, window } from 'vscode';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import type { App } from './app.ts';
import type { FoundCluster } from './found-cluster.ts';
import type { SavedConnection } from './connection/saved-connection.ts';
import type { SessionRun } from './session.ts';
import { asOf } from './time.ts';
import { summaryInWords } from './words-of.ts';

/** The key of a tree node or string argument; `undefined` from the command palette. */
export function clusterKeyOf(arg: unknown): string | undefined {
	if (typeof arg === 'string') {
		return arg;
	}
	// `Object()` accepts any value.
	const { key } = Object(arg) as { readonly key?: unknown };
	return typeof key === 'string' ? key : undefined;
}

/** The connection to use: the argument, the only one, or the user's choice. `undefined` if the user cancels. */
export async function chooseConnection(
	app: App,
	arg: unknown,
	fits: (saved: SavedConnection) => boolean = () => true,
): Promise<SavedConnection | undefined> {
	const key = clusterKeyOf(arg);
	if (key !== undefined) {
		const found = await app.connections.find(key);
		if (!found) {
			throw new ExpectedError(t('Connection "{0}" no longer exists.', key));
		}
		return found;
	}
	const all = (await app.connections.all()).filter(fits);
	if (all.length === 0) {
		void offerToAdd();
		return undefined;
	}
	return all.length === 1 ? all[0] : pickConnection(all);
}

/** Offers the cluster that the workspace describes, which needs no further input. */
async function offerToAdd(): Promise<void> {
	const found = await (await import('./found-cluster.ts')).findCluster();
	const items = [
		...(found
			? [
					{
						label: foundInFiles(found),
						iconPath: new ThemeIcon('search'),
						detail: found.endpoints.join(', '),
						command: 'quorum.addConnection',
					},
				]
			: []),
		{ label: t('Add Connection…'), iconPath: new ThemeIcon('add'), detail: '', command: 'quorum.addConnection' },
		{ label: t('Open Sample'), iconPath: new ThemeIcon('output'), detail: '', command: 'quorum.openSample' },
	];
	const chosen = await window.showQuickPick(items, { placeHolder: t('There are no connections yet.') });
	const args = found && chosen === items[0] ? [found.endpoints.join(','), found.folder] : [];
	if (chosen) {
		await commands.executeCommand(chosen.command, ...args);
	}
}

export function foundInFiles({ members, folder }: FoundCluster): string {
	return members === 1 ? t('Diagnose etcd in {0}', folder) : t('Diagnose etcd in {0} ({1} members)', folder, members);
}

async function pickConnection(all: readonly SavedConnection[]): Promise<SavedConnection | undefined> {
	const items = all.map(saved => ({
		label: saved.connection.name,
		description: [
			...(saved.connection.skipVerify ? [t('⚠ TLS not verified')] : []),
			...(saved.origin === 'workspace' ? [t('from workspace settings')] : []),
		].join(', '),
		detail: saved.connection.discoverySrv ?? saved.connection.endpoints.join(', '),
		saved,
	}));
	return (await window.showQuickPick(items, { placeHolder: t('Select a cluster') }))?.saved;
}

/** The run to use, chosen in the same way. */
export async function chooseRun(app: App, arg: unknown): Promise<SessionRun | undefined> {
	const key = clusterKeyOf(arg);
	const runs = app.session.all().filter(run => key === undefined || run.source.key === key || run.source.name === key);
	if (runs.length === 0) {
		throw new ExpectedError(t('No report available. Run "Diagnose etcd" first.'));
	}
	if (runs.length === 1) {
		return runs[0];
	}
	const items = runs.map(run => ({
		label: run.source.name,
		description: asOf(run.report.takenAt),
		detail: summaryInWords(run.report),
		run,
	}));
	return (await window.showQuickPick(items, { placeHolder: t('Select a report') }))?.run;
}
