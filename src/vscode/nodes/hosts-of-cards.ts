import type { Run } from '../../app/diagnosis.ts';
import { explain } from '../../engine/explain.ts';
import { listOwnNames } from '../../host/analysis/machine.ts';
import type { Facts } from '../../model/facts.ts';
import { itemsOf, textOf } from '../../model/kubernetes.ts';
import { resolveHostsPath } from './node-hosts.ts';

/** Adds the hosts that the steps of a run ask to diagnose to those in `text`, unless it names them or a hosts file. */
export function addHostsOfCards(text: string, run: Run | undefined): string {
	if (!run) {
		return text;
	}
	const commands = explain(run.report).causes.flatMap(({ steps }) => steps.flatMap(step => step.commands ?? []));
	return addHosts(text, commands.flatMap(listHostsOf), run.collected.facts);
}

/** Adds names or addresses to the hosts in `text`, unless it names their nodes or a hosts file. */
export function addHosts(text: string, names: readonly string[], facts: Partial<Facts>): string {
	if (resolveHostsPath(text) !== undefined) {
		return text;
	}
	const given = text.split(/[\s,]+/).filter(word => word !== '');
	const known = new Set(given.flatMap(word => listAliases(hostIn(word), facts)));
	const added = [...new Set(names)].filter(name => !known.has(name));
	// All nodes of a cluster usually have the same login.
	const users = new Set(given.map(word => /^[^@]+@/.exec(word)?.[0] ?? ''));
	const [user = ''] = users.size === 1 ? users : [];
	return added.length === 0 ? text : [...added.map(name => `${user}${name}`), ...given].join(' ');
}

function listHostsOf(command: string): string[] {
	const [, names = ''] = /^quorum diagnose --ssh (.+)$/.exec(command) ?? [];
	return names.split(' ').filter(name => /^\w[\w.-]*$/.test(name));
}

function hostIn(destination: string): string {
	return destination.slice(destination.indexOf('@') + 1).replace(/^([^:]+):\d+$/, '$1');
}

/** A node has a name and addresses, and the user can know it by any of them. */
function listAliases(name: string, { nodes, hosts = [] }: Partial<Facts>): string[] {
	const ofNodes = (nodes?.objects ?? []).map(node => [
		node.metadata.name,
		...itemsOf(node, 'status', 'addresses').flatMap(each => textOf(each, 'address') ?? []),
	]);
	return [name, ...[...ofNodes, ...hosts.map(listOwnNames)].filter(names => names.includes(name)).flat()];
}
