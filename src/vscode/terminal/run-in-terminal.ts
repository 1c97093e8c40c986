import { workspace } from 'vscode';
import { listLogins } from '../../app/nodes/node-choice.ts';
import type { PlacedCommand } from '../../app/terminal/command-place.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { explain } from '../../engine/explain.ts';
import { destinationOf, type SshHost } from '../../net/ssh/ssh-host.ts';
import type { App } from '../app.ts';
import { targetOf, type Cluster } from '../clusters/cluster.ts';
import { readNodeChoice } from '../nodes/node-hosts.ts';
import { rememberedHosts } from '../nodes/remembered-hosts.ts';
import { findTerminalOffer } from './terminal-offer.ts';
import { typeInTerminal } from './type-in-terminal.ts';

/** Types a command of a card. Any extension can call this, so the arguments only select among the steps of the present report. */
export async function runInTerminal(app: App, key?: unknown, command?: unknown, host?: unknown): Promise<string> {
	const cluster = await app.clusters.find(String(key));
	const report = cluster && app.clusters.stateOf(cluster.key).shown?.report;
	const wanted = (report ? explain(report).causes : [])
		.flatMap(({ steps }) => steps)
		.flatMap(step => (step.commands ?? []).map(each => ({ command: each, host: step.host })))
		.find(each => each.command === command && each.host === (host ?? undefined));
	if (!cluster || !wanted) {
		throw new ExpectedError(t('This step is no longer in the report.'));
	}
	const offer = findTerminalOffer(app, cluster, wanted);
	if (!offer) {
		throw new ExpectedError(t('Quorum does not know where to run this command. Copy it instead.'));
	}
	return typeOffer(app, cluster, offer);
}

/** Returns the line. */
export async function typeOffer(app: App, cluster: Cluster, { command, destination }: PlacedCommand): Promise<string> {
	return typeInTerminal(command, destination === undefined ? undefined : await readLogin(app, cluster, destination));
}

/** The port, the key and the configuration come from the user, never from a report. */
async function readLogin({ workspaceState }: App, cluster: Cluster, destination: string): Promise<SshHost> {
	const text = rememberedHosts(workspaceState, targetOf(cluster) === undefined ? undefined : cluster);
	const folder = workspace.workspaceFolders?.[0]?.uri.fsPath;
	const choice = text === undefined ? undefined : await readNodeChoice(text, folder);
	const logins = listLogins(choice);
	const [login, ...others] = logins.filter(({ ssh }) => destinationOf(ssh) === destination);
	if (!login || others.length > 0) {
		throw new ExpectedError(t('{0} is no longer one of your hosts. Check the nodes again.', destination));
	}
	return login.ssh;
}
