import { commands, ThemeIcon, window, type QuickPickItem } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import type { FoundCluster } from '../connection/found-cluster.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import type { SessionRun } from '../session.ts';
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
			throw new ExpectedError(t('Connection "{0}" no longer exists.', key), { next: 'add-connection' });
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

async function offerToAdd(): Promise<void> {
	const chosen = await window.showQuickPick(addItems(), {
		placeHolder: t('There are no connections yet.'),
		ignoreFocusOut: true,
	});
	await chosen?.run();
}

export interface CommandItem extends QuickPickItem {
	run(): Thenable<unknown>;
}

/** The ways to a first connection. The cluster that the workspace describes is first, because it needs no further input. */
export async function addItems(): Promise<CommandItem[]> {
	const found = await (await import('../connection/found-cluster.ts')).findCluster();
	const items = [addConnectionItem(), commandItem(t('Open Sample'), 'output', 'quorum.openSample')];
	if (found) {
		const { endpoints, folder } = found;
		const item = commandItem(foundInFiles(found), 'search', 'quorum.addConnection', endpoints.join(','), folder);
		items.unshift({ ...item, detail: endpoints.join(', ') });
	}
	return items;
}

export function addConnectionItem(): CommandItem {
	return commandItem(t('Add Connection…'), 'add', 'quorum.addConnection');
}

function commandItem(label: string, icon: string, command: string, ...args: readonly string[]): CommandItem {
	return { label, iconPath: new ThemeIcon(icon), run: () => commands.executeCommand(command, ...args) };
}

export function foundInFiles({ members, folder }: FoundCluster): string {
	return members === 1 ? t('Diagnose etcd in {0}', folder) : t('Diagnose etcd in {0} ({1} members)', folder, members);
}

async function pickConnection(all: readonly SavedConnection[]): Promise<SavedConnection | undefined> {
	const items = all.map(saved => ({ ...connectionItem(saved), saved }));
	return (await window.showQuickPick(items, { placeHolder: t('Select a cluster'), ignoreFocusOut: true }))?.saved;
}

export function connectionItem({ connection, origin }: SavedConnection): QuickPickItem {
	return {
		label: connection.name,
		description: [
			...(connection.skipVerify ? [t('⚠ TLS not verified')] : []),
			...(origin === 'workspace' ? [t('from workspace settings')] : []),
		].join(', '),
		detail: connection.discoverySrv ?? connection.endpoints.join(', '),
	};
}

/** The run to use, chosen in the same way. */
export async function chooseRun(app: App, arg: unknown): Promise<SessionRun | undefined> {
	const key = clusterKeyOf(arg);
	const runs = app.session.all().filter(run => key === undefined || run.source.key === key || run.source.name === key);
	if (runs.length === 0) {
		throw new ExpectedError(t('No report available. Run "Diagnose etcd" first.'), { next: 'diagnose' });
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
	return (await window.showQuickPick(items, { placeHolder: t('Select a report'), ignoreFocusOut: true }))?.run;
}
