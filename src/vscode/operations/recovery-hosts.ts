import { Uri, window, workspace } from 'vscode';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { Secrets } from '../../connect/connect.ts';
import { destinationOf } from '../../net/ssh/ssh-host.ts';
import { parseHostsFile, type HostsFile } from '../../operations/recovery/hosts-file.ts';
import { hostsAt, readHosts } from '../../operations/run/recover/recover.ts';
import type { App } from '../app.ts';
import { clusterOf } from '../clusters/cluster.ts';
import { secretsFor } from '../connection/ask-secrets.ts';
import type { SavedConnection } from '../connection/saved-connection.ts';
import { askHostsText } from '../nodes/ask-hosts.ts';
import { parseDestinations, resolveHostsPath } from '../nodes/node-hosts.ts';
import { rememberedHosts, rememberHosts } from '../nodes/remembered-hosts.ts';
import { chooseDirectConnection, type Alternative } from '../ui/choose-direct-connection.ts';
import { knownHostsOf } from './known-hosts.ts';

export interface ChosenHosts {
	readonly hosts: HostsFile;
	/** The path of the hosts file, if they are from one. */
	readonly file?: string | undefined;
}

/** A cluster with the access to its hosts and to etcd. */
export interface ClusterHosts extends ChosenHosts {
	readonly saved: SavedConnection;
	readonly secrets: Secrets;
}

/** `arg` is a cluster or a hosts file; asks for the rest. `undefined` if the user cancels. */
export async function chooseClusterHosts(
	app: App,
	arg: unknown,
	withoutConnection: readonly Alternative[] = [],
): Promise<ClusterHosts | undefined> {
	if (!workspace.isTrusted) {
		throw new ExpectedError(
			t(
				'Recovery starts ssh with settings from a file, which an untrusted workspace could use to run programs. Trust this workspace, or open an empty window.',
			),
			{ next: 'trust-workspace' },
		);
	}
	const file = arg instanceof Uri ? arg.fsPath : typeof arg === 'string' && arg.endsWith('.json') ? arg : undefined;
	const saved = await chooseDirectConnection(app, file === undefined ? arg : undefined, withoutConnection);
	const chosen = saved && (await (file === undefined ? chooseHosts(app, saved) : readHostsFile(app, saved, file)));
	const secrets = saved && chosen && (await secretsFor(app, saved));
	return saved && chosen && secrets && { ...chosen, saved, secrets };
}

/** From a file of the workspace, or by their addresses, with the user's ssh configuration. */
export async function chooseHosts(app: App, saved: SavedConnection): Promise<ChosenHosts | undefined> {
	const found = await workspace.findFiles('**/hosts.json', '**/node_modules/**', 20);
	const last = rememberedHosts(app.globalState, clusterOf(saved));
	const isListed = found.some(({ fsPath }) => fsPath === last);
	const items = [
		...found.map(uri => ({ label: workspace.asRelativePath(uri), read: () => readHostsFile(app, saved, uri.fsPath) })),
		...(last && !isListed
			? [{ label: t('Hosts that you used last'), detail: last, read: () => readText(app, saved, last) }]
			: []),
		...knownHostsOf(app.session.all(), saved).map(({ source, addresses }) => ({
			label: t('Hosts of {0}', source),
			detail: addresses.join(', '),
			read: async () => ({ hosts: hostsAt(addresses, saved.connection.name) }),
		})),
		{ label: t('Other hosts…'), read: () => askOtherHosts(app, saved) },
		{ label: t('Other file…'), read: () => askOtherFile(app, saved) },
	];
	const placeHolder = t('Select the hosts. Quorum connects with ssh and first only reads.');
	return (await window.showQuickPick(items, { placeHolder, ignoreFocusOut: true }))?.read();
}

/** Offers these logins the next time, also for checking the nodes. */
export async function rememberLogins(app: App, { saved, hosts, file }: ClusterHosts): Promise<void> {
	if (file === undefined) {
		const logins = hosts.hosts.flatMap(host => ('ssh' in host ? destinationOf(host.ssh).replace('ssh://', '') : []));
		await rememberHosts(app.globalState, clusterOf(saved), logins.join(' '));
	}
}

async function askOtherHosts(app: App, saved: SavedConnection): Promise<ChosenHosts | undefined> {
	const text = await askHostsText(app, clusterOf(saved), t('Hosts of {0}', saved.connection.name));
	return text === undefined ? undefined : readText(app, saved, text);
}

async function askOtherFile(app: App, saved: SavedConnection): Promise<ChosenHosts | undefined> {
	const [picked] = (await window.showOpenDialog({ filters: { JSON: ['json'] } })) ?? [];
	return picked && readHostsFile(app, saved, picked.fsPath);
}

async function readText(app: App, saved: SavedConnection, text: string): Promise<ChosenHosts> {
	const path = resolveHostsPath(text, workspace.workspaceFolders?.[0]?.uri.fsPath);
	if (path !== undefined) {
		return readHostsFile(app, saved, path);
	}
	const entries = parseDestinations(text).map(({ name, destination, user, port }) => ({
		name,
		host: destination,
		user,
		port,
	}));
	return { hosts: parseHostsFile(JSON.stringify(entries), saved.connection.name) };
}

/** A valid file is then also offered for checking the nodes. */
async function readHostsFile(app: App, saved: SavedConnection, file: string): Promise<ChosenHosts> {
	const hosts = await readHosts(file);
	await rememberHosts(app.globalState, clusterOf(saved), file);
	return { hosts, file };
}
