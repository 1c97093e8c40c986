import { window, workspace } from 'vscode';
import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { App } from '../app.ts';
import { targetOf, type Cluster } from '../clusters/cluster.ts';
import { addHostsOfCards } from './hosts-of-cards.ts';
import { knownAddresses, readNodeChoice } from './node-hosts.ts';
import { rememberedHosts, rememberedNodes, rememberHosts } from './remembered-hosts.ts';

/** In place of the question for a check of the nodes. */
export interface HostsQuestion {
	readonly title: string;
	readonly prompt: string;
	/** The proposed hosts. */
	readonly value: string;
}

/** Asks for the hosts of a cluster, or of none, and remembers them. `undefined` if the user cancels. */
export async function askHosts(
	app: App,
	cluster: Cluster | undefined,
	question?: HostsQuestion,
): Promise<NodeChoice | undefined> {
	const title = cluster ? t('Check the Nodes of {0}', cluster.name) : t('Check the Nodes');
	const text = await (question ? ask(app, cluster, question) : askHostsText(app, cluster, title));
	if (text === undefined) {
		return undefined;
	}
	// In another workspace, the same path can be a file with other hosts.
	await rememberHosts(app.workspaceState, cluster, text.trim());
	return readNodeChoice(text, workspace.workspaceFolders?.[0]?.uri.fsPath);
}

/** The hosts that the user last gave to `askHosts` for this cluster in this workspace. Undefined if they cannot be read. */
export async function readKnownHosts(app: App, key: string): Promise<NodeChoice | undefined> {
	const cluster = workspace.isTrusted ? await app.clusters.find(key) : undefined;
	const text = cluster && targetOf(cluster) !== undefined ? rememberedHosts(app.workspaceState, cluster) : undefined;
	if (text === undefined) {
		return undefined;
	}
	const folder = workspace.workspaceFolders?.[0]?.uri.fsPath;
	const problem = await problemOf(text, folder);
	if (problem !== undefined) {
		void window.showWarningMessage(t('The nodes are not checked: {0}', problem));
		return undefined;
	}
	return readNodeChoice(text, folder);
}

/** Like `askHosts`, but returns the valid text. */
export async function askHostsText(app: App, cluster: Cluster | undefined, title: string): Promise<string | undefined> {
	const known = rememberedHosts(app.globalState, cluster) ?? (cluster ? await addressesOf(app, cluster) : []).join(' ');
	return ask(app, cluster, {
		title,
		prompt: t('Hosts, or the path of a hosts file. Quorum connects with ssh, only reads, and installs nothing.'),
		value: cluster ? addHostsOfCards(known, app.clusters.stateOf(cluster.key).shown) : known,
	});
}

async function ask(app: App, cluster: Cluster | undefined, question: HostsQuestion): Promise<string | undefined> {
	const folder = workspace.workspaceFolders?.[0]?.uri.fsPath;
	const text = await window.showInputBox({
		...question,
		placeHolder: t('For example: {0}', ['cp1', 'ubuntu@10.0.0.2', 'cp3:2222'].join(' ')),
		ignoreFocusOut: true,
		validateInput: value => problemOf(value, folder),
	});
	if (text !== undefined) {
		await rememberHosts(app.globalState, cluster, text.trim());
	}
	return text;
}

async function addressesOf({ clusters, globalState }: App, cluster: Cluster): Promise<string[]> {
	const { key, access } = cluster;
	const urls = clusters.stateOf(key).members.map(({ endpoint }) => endpoint);
	if (access.kind === 'connection') {
		const { endpoints, lastKnown } = await clusters.connectionOf(access.saved);
		return knownAddresses([...urls, ...(lastKnown?.urls ?? endpoints)]);
	}
	return knownAddresses(
		[...urls, ...rememberedNodes(globalState, cluster)],
		access.kind === 'context' ? access.entry.server : '',
	);
}

async function problemOf(text: string, folder: string | undefined): Promise<string | undefined> {
	try {
		await readNodeChoice(text, folder);
		return undefined;
	} catch (error) {
		if (error instanceof ExpectedError) {
			return error.message;
		}
		throw error;
	}
}
