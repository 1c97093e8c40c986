import { env, workspace } from 'vscode';
import { placeCommand, type PlacedCommand, type StepCommand } from '../../app/terminal/command-place.ts';
import { writeTerminalLine } from '../../app/terminal/terminal-line.ts';
import type { SshHost } from '../../net/ssh/ssh-host.ts';
import type { App } from '../app.ts';
import { targetOf, type Cluster } from '../clusters/cluster.ts';
import { parseDestinations, resolveHostsPath } from '../nodes/node-hosts.ts';
import { rememberedHosts } from '../nodes/remembered-hosts.ts';
import { chooseShell } from './terminal-shell.ts';

/** Where a terminal would run a command of this cluster. Undefined if it is not offered. */
export function findTerminalOffer(
	app: App,
	cluster: Cluster,
	wanted: StepCommand,
	given?: readonly SshHost[],
): PlacedCommand | undefined {
	if (!workspace.isTrusted || !isOwnCluster(cluster)) {
		return undefined;
	}
	const { facts, diagnosis } = app.clusters.stateOf(cluster.key);
	const placed = placeCommand(
		wanted,
		{ ...diagnosis?.collected.facts, ...facts },
		given ?? listGivenHosts(app, cluster),
	);
	if (!placed || placed.destination !== undefined) {
		return placed;
	}
	const { kind } = chooseShell(env.shell, process.platform);
	return writeTerminalLine(placed.command, kind) === undefined ? undefined : placed;
}

/** A file can be of anyone's cluster, and its author chooses the commands and the hosts. */
function isOwnCluster({ access }: Cluster): boolean {
	return access.kind === 'report'
		? access.source.kind === 'nodes' || access.source.kind === 'statefulset'
		: access.kind === 'connection' || access.kind === 'context';
}

/** The page cannot wait for a hosts file. Its hosts are in the facts once they were read. */
function listGivenHosts({ workspaceState }: App, cluster: Cluster): SshHost[] {
	const text = targetOf(cluster) === undefined ? undefined : rememberedHosts(workspaceState, cluster);
	return text === undefined || resolveHostsPath(text) !== undefined ? [] : parseDestinations(text);
}
