import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { positionIn } from '../../config/parse/location.ts';
import { assertNewName, readHostEntry, type HostEntry } from '../../config/schema/host-entry.ts';
import type { HostSecrets } from '../../net/ssh/ssh-host.ts';
import type { RecoveryHost } from './assessment.ts';

/** Hosts and, separately, their credentials. */
export interface HostsFile {
	readonly hosts: readonly RecoveryHost[];
	readonly secrets: Readonly<Record<string, HostSecrets>>;
}

/** Parses `hosts.json`. `configFile` replaces each `ssh_config`. Throws an error that names the invalid entry. */
export function parseHostsFile(text: string, where: string, configFile?: string): HostsFile {
	const entries: HostEntry[] = [];
	for (const [index, value] of listIn(text, where).entries()) {
		const entry = readHostEntry(value, t('{0}, host {1}', where, index + 1));
		assertNewName(entry, entries, where);
		entries.push(entry);
	}
	return {
		hosts: entries.map(entry => recoveryHost(entry, configFile)),
		secrets: Object.fromEntries(entries.map(({ name, secrets }) => [name, secrets])),
	};
}

function recoveryHost({ ssh, folder, secrets: _secrets, ...host }: HostEntry, configFile?: string): RecoveryHost {
	if (ssh) {
		return { ...host, ssh: { name: host.name, ...ssh, ...(configFile !== undefined && { configFile }) } };
	}
	return folder === undefined ? { ...host, isLost: true } : { ...host, folder };
}

/** Declares hosts lost. A name that is not in the file is that of a member. */
export function withLost({ hosts, secrets }: HostsFile, names: readonly string[]): HostsFile {
	const isNamed = ({ name, memberName }: RecoveryHost, lost: string) => lost === name || lost === memberName;
	const others = [...new Set(names)].filter(name => !hosts.some(host => isNamed(host, name)));
	return {
		hosts: [
			...hosts.map(host => (names.some(name => isNamed(host, name)) ? { ...host, isLost: true as const } : host)),
			...others.map(name => ({ name, isLost: true as const })),
		],
		secrets,
	};
}

/** Names the host whose data a recovery keeps. */
export function withSourceHost({ hosts, secrets }: HostsFile, name: string): HostsFile {
	const source = hosts.find(host => host.name === name) ?? hosts.find(({ memberName }) => memberName === name);
	if (!source) {
		throw new ExpectedError(
			t('There is no host {0}. The hosts are: {1}.', name, hosts.map(host => host.name).join(', ')),
		);
	}
	return { hosts: hosts.map(host => ({ ...host, isSource: host === source })), secrets };
}

/** The position at which a text stops being JSON. The message of `JSON.parse` can quote a password instead of naming it. */
function errorOffsetIn(text: string): number {
	const isPrefix = (length: number) => {
		try {
			JSON.parse(text.slice(0, length));
			return true;
		} catch (error) {
			const message = messageOf(error);
			return message.startsWith('Unexpected end') || Number(/JSON at position (\d+)/.exec(message)?.[1]) >= length;
		}
	};
	let [low, high] = [0, text.length];
	while (low < high) {
		const middle = Math.ceil((low + high) / 2);
		[low, high] = isPrefix(middle) ? [middle, high] : [low, middle - 1];
	}
	return low;
}

function listIn(text: string, where: string): readonly unknown[] {
	let value: unknown;
	try {
		value = JSON.parse(text);
	} catch {
		const { line, column } = positionIn({ path: where, text }, errorOffsetIn(text));
		throw new ExpectedError(t('{0} is not valid JSON: line {1}, column {2}.', where, line, column));
	}
	if (!Array.isArray(value) || value.length === 0) {
		throw new ExpectedError(t('{0}: hosts must be a non-empty list.', where));
	}
	return value;
}
