import { splitWords } from '../../base/shell/shell-words.ts';
import { addressesOf } from '../nodes/step-sites.ts';
import type { Facts } from '../../model/facts.ts';
import type { HostReply } from '../../model/host.ts';
import type { LocalPlace } from '../../model/kubernetes.ts';
import { destinationOf, type SshHost } from '../../net/ssh/ssh-host.ts';
import { findPlace } from '../../procedures/find-place.ts';
import { commandOf } from '../../procedures/in-words.ts';
import { inLocalNode } from '../../procedures/local-nodes.ts';
import { validName } from '../../procedures/place-signs.ts';
import { inNewShell, toOneLine } from './terminal-line.ts';

/** One command of a step, and the host that the step names. */
export interface StepCommand {
	readonly command: string;
	readonly host?: string | undefined;
}

export interface PlacedCommand {
	readonly command: string;
	/** What follows `ssh`; missing for this machine. */
	readonly destination?: string;
}

interface NamedHost {
	readonly destination: string | undefined;
	readonly names: readonly string[];
}

/** Where a command of a live cluster runs. `given` are the hosts that the user has named. Undefined if that is not certain. */
export function placeCommand(
	{ command, host }: StepCommand,
	facts: Partial<Facts>,
	given: readonly SshHost[],
): PlacedCommand | undefined {
	const line = toOneLine(command);
	if (line === undefined) {
		return undefined;
	}
	const place = findPlace(facts);
	const local = place && 'tool' in place ? place : undefined;
	const hosts = listHosts(facts, given);
	if (host === undefined) {
		const isOnNode = hosts.some(({ destination }) => destination === undefined);
		return isOnNode || isForThisMachine(line, local) ? { command: line } : undefined;
	}
	const [found, ...others] = hosts.filter(({ names }) => names.includes(host));
	if (!found) {
		return local && placeInLocalNode(line, host, local, facts);
	}
	if (others.length > 0) {
		return undefined;
	}
	return found.destination === undefined ? { command: line } : { command: line, destination: found.destination };
}

function listHosts({ hosts = [], nodes }: Partial<Facts>, given: readonly SshHost[]): NamedHost[] {
	const read = hosts.filter(host => !('state' in host && (host.state.isSaved || host.isFollowUp)));
	const unread = given.filter(host => read.every(({ destination }) => destination !== destinationOf(host)));
	const ofNodes = (nodes?.objects ?? []).map(node => [node.metadata.name, ...addressesOf(node)]);
	return [
		...read.map(host => ({ destination: host.destination, names: listNames(host) })),
		...unread.map(host => ({ destination: destinationOf(host), names: [host.destination] })),
	].map(({ destination, names }) => ({
		destination,
		names: [...names, ...ofNodes.filter(own => own.some(name => names.includes(name))).flat()],
	}));
}

/** Not the address of its login, which can be that of a gateway. */
function listNames(host: HostReply): string[] {
	if (!('state' in host)) {
		return [host.name];
	}
	const { hostname, nodeName = hostname, addresses } = host.state;
	return [host.name, nodeName, ...addresses];
}

/** A step also names no host if its node is not known. So only a client that names its cluster is for this machine. */
function isForThisMachine(line: string, local: LocalPlace | undefined): boolean {
	const [program, ...args] = splitWords(line).map(({ text }) => text);
	const hasOption = (...names: string[]): boolean => args.some(word => names.includes(word.split('=')[0] ?? ''));
	switch (program) {
		case 'ssh':
			return true;
		case 'kubectl':
			return hasOption('--context', '--kubeconfig');
		case 'etcdctl':
			return hasOption('--endpoints');
		case 'talosctl':
			return hasOption('--nodes');
		case 'quorum':
			return hasOption('--endpoints', '--connection', '--context', '--kubeconfig', '--ssh', '--hosts');
		default:
			return local !== undefined && (program === local.tool || program === (local.runtime ?? 'docker'));
	}
}

function placeInLocalNode(
	line: string,
	host: string,
	local: LocalPlace,
	{ nodes }: Partial<Facts>,
): PlacedCommand | undefined {
	const node = nodes?.objects.find(each => [each.metadata.name, ...addressesOf(each)].includes(host));
	const name = validName(node?.metadata.name);
	const call = name === undefined ? undefined : inLocalNode(local, name, inNewShell(line));
	return call && { command: commandOf(call.args) };
}
