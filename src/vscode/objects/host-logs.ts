import { workspace } from 'vscode';
import { listLogins } from '../../app/nodes/node-choice.ts';
import { findLogin, openHostLog, type HostProgram } from '../../app/objects/host-log.ts';
import type { LogSource } from '../../app/objects/log-source.ts';
import { itemsOf, textOf } from '../../model/kubernetes.ts';
import type { App } from '../app.ts';
import type { Cluster } from '../clusters/cluster.ts';
import { hostOfMember } from '../members/host-commands.ts';
import { podOf } from '../members/member-pods.ts';
import { readNodeChoice } from '../nodes/node-hosts.ts';
import { rememberedHosts } from '../nodes/remembered-hosts.ts';
import type { Target } from './target.ts';

/** The names and addresses of the machine of a member or a node, the best known first. */
export function listHostNames({ clusters }: App, { cluster, member, object }: Target): string[] {
	const { facts } = clusters.stateOf(cluster);
	const name = member ? podOf(member.member, facts)?.node : object.name;
	const node = facts.nodes?.objects.find(({ metadata }) => metadata.name === name);
	return [
		name,
		member && hostOfMember(member.member, facts).replace(/^\[|\]$/g, ''),
		member?.member.name,
		...itemsOf(node, 'status', 'addresses').map(each => textOf(each, 'address')),
	].filter(each => each !== undefined);
}

/** Undefined unless the user has given this host for Check the Nodes. Connects to nothing yet. */
export async function findHostLog(
	app: App,
	cluster: Cluster,
	target: Target,
	previous: boolean,
): Promise<LogSource | undefined> {
	const isRunning = cluster.access.kind === 'connection' || cluster.access.kind === 'context';
	const hosts = isRunning && workspace.isTrusted ? rememberedHosts(app.globalState, cluster) : undefined;
	const choice =
		hosts === undefined ? undefined : await readNodeChoice(hosts, workspace.workspaceFolders?.[0]?.uri.fsPath);
	const replies = app.clusters.stateOf(cluster.key).facts.hosts ?? [];
	const login = findLogin(listLogins(choice), listHostNames(app, target), replies);
	[login?.secrets?.password, login?.secrets?.passphrase].forEach(secret => app.log.hide(secret));
	const program: HostProgram = target.member ? 'etcd' : 'kubelet';
	return login && openHostLog(login, program, previous);
}
