import { homedir } from 'node:os';
import { isAbsolute, join } from 'node:path';
import type { NodeChoice } from '../../app/nodes/node-choice.ts';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { readDocument } from '../../base/node/read-file.ts';
import { parseDestination, type SshHost } from '../../net/ssh/ssh-host.ts';
import { parseHostsFile } from '../../operations/recovery/hosts-file.ts';

/** Each host gets its own ssh processes. Quorum default. */
export const maxHosts = 50;

/** The hosts of `urls` that are not this machine. The server of a context is often a load balancer, so it is the last resort. */
export function knownAddresses(urls: readonly string[], server = ''): string[] {
	const [addresses = []] = [urls.flatMap(hostOfUrl), hostOfUrl(server)]
		.map(all => all.filter(address => !/^(?:localhost$|127\.|::1$|0\.0\.0\.0$)/.test(address)))
		.filter(all => all.length > 0);
	return [...new Set(addresses)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

function hostOfUrl(url: string): string[] {
	const host = URL.parse(url)?.hostname.replace(/^\[|\]$/g, '');
	return host ? [host] : [];
}

/** Parses hosts, or reads the hosts file that `text` names relative to `folder`. Connects to nothing. Throws `ExpectedError`. */
export async function readNodeChoice(text: string, folder?: string): Promise<NodeChoice> {
	const path = resolveHostsPath(text, folder);
	if (path !== undefined) {
		const { hosts, secrets } = parseHostsFile(await readDocument(path), path);
		const logins = hosts.flatMap(host =>
			'ssh' in host && !host.isLost ? [{ ssh: host.ssh, secrets: secrets[host.name] }] : [],
		);
		if (logins.length === 0) {
			throw new ExpectedError(t('{0} has no host with an address.', path));
		}
		return { kind: 'ssh', hosts: logins };
	}
	return { kind: 'ssh', hosts: parseDestinations(text).map(ssh => ({ ssh })) };
}

/** Undefined if the text does not name a hosts file. */
export function resolveHostsPath(text: string, folder: string = homedir()): string | undefined {
	const given = text.trim();
	if (!given.endsWith('.json')) {
		return undefined;
	}
	return isAbsolute(given) ? given : /^~[/\\]/.test(given) ? join(homedir(), given.slice(2)) : join(folder, given);
}

/** Throws `ExpectedError`. */
export function parseDestinations(text: string): SshHost[] {
	const destinations = [...new Set(text.split(/[\s,]+/).filter(word => word !== ''))];
	if (destinations.length === 0 || destinations.length > maxHosts) {
		throw new ExpectedError(t('Enter 1 to {0} hosts.', maxHosts));
	}
	return destinations.map(destination => parseDestination(destination));
}
