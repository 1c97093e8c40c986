import { ExpectedError, messageOf } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { positionIn } from '../../config/parse/location.ts';
import type { HostSecrets } from '../../net/ssh/ssh-host.ts';
import type { RecoveryHost } from './assessment.ts';

/** Hosts and, separately, their credentials. */
export interface HostsFile {
	readonly hosts: readonly RecoveryHost[];
	readonly secrets: Readonly<Record<string, HostSecrets>>;
}

/**
 * Parses `hosts.json` of etcd-recovery with all fields in both documented spellings, and also `port`, `unit`, `data_dir`,
 * `lost`, and `folder` for local files. `configFile` replaces each `ssh_config`. Throws an error that names the invalid entry.
 */
export function parseHostsFile(text: string, where: string, configFile?: string): HostsFile {
	const entries = listIn(text, where).map((entry, index) =>
		parseHost(entry, t('{0}, host {1}', where, index + 1), configFile),
	);
	const names = entries.map(({ host }) => host.name);
	const duplicate = names.find((name, index) => names.indexOf(name) !== index);
	if (duplicate !== undefined) {
		throw new ExpectedError(t('{0}: two hosts have the name {1}.', where, duplicate));
	}
	return {
		hosts: entries.map(({ host }) => host),
		secrets: Object.fromEntries(entries.map(({ host, secrets }) => [host.name, secrets])),
	};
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

function parseHost(
	value: unknown,
	where: string,
	configFile: string | undefined,
): { host: RecoveryHost; secrets: HostSecrets } {
	// Each property is validated before use.
	const entry = Object(value) as Record<string, unknown>;
	const text = (...names: readonly string[]): string | undefined => {
		const found = names.map(name => entry[name]).find(each => each !== undefined && each !== '');
		if (found !== undefined && typeof found !== 'string') {
			throw new ExpectedError(t('{0}: "{1}" must be a string.', where, names[0] ?? ''));
		}
		return found;
	};
	const destination = text('host');
	const folder = text('folder');
	const name = text('name') ?? destination ?? folder?.split(/[/\\]+/).findLast(part => part !== '');
	const isLost = entry['lost'] ?? false;
	if (typeof isLost !== 'boolean') {
		throw new ExpectedError(t('{0}: "{1}" must be true or false.', where, 'lost'));
	}
	const places = [destination, folder].filter(place => place !== undefined).length;
	if (name === undefined || places > 1 || (places === 0 && !isLost) || !/^[\w.:@-]+$/.test(name)) {
		throw new ExpectedError(t('{0}: a host must have a simple name, and either "host" or "folder".', where));
	}
	const memberName = text('member_name', 'memberName');
	const shared = { name, ...(memberName !== undefined && { memberName }), ...(isLost && { isLost }) };
	if (destination === undefined) {
		return { host: folder === undefined ? { ...shared, isLost: true } : { ...shared, folder }, secrets: {} };
	}
	const user = text('username', 'user');
	const invalid = [destination, user ?? ''].find(each => /^-|[^\w.:@%/[\]+\\-]/.test(each));
	if (invalid !== undefined) {
		// ssh configurations can pass both to a shell.
		throw new ExpectedError(t('{0}: "{1}" is not a valid address or user name.', where, invalid));
	}
	const identityFile = text('private_key', 'privateKey');
	const manifestBackup = text('backedup_manifest', 'backedUpManifest');
	const unit = text('unit')?.replace(/(?:\.service)?$/, '.service');
	const dataDir = text('data_dir', 'dataDir');
	if (unit !== undefined && !/^\w[\w.:@-]*$/.test(unit)) {
		throw new ExpectedError(t('{0}: "unit" must be the name of a systemd service.', where));
	}
	if (dataDir?.startsWith('/') === false) {
		throw new ExpectedError(t('{0}: "data_dir" must be an absolute path.', where));
	}
	const password = text('password');
	const passphrase = text('passphrase');
	const config = configFile ?? text('ssh_config');
	return {
		host: {
			...shared,
			ssh: {
				name,
				destination,
				...(user !== undefined && { user }),
				...(identityFile !== undefined && { identityFile }),
				...(typeof entry['port'] === 'number' && { port: entry['port'] }),
				...(config !== undefined && { configFile: config }),
				// The assessment corrects this, once it knows the user.
				sudo: entry['sudo'] === true || (user !== undefined && user !== 'root'),
			},
			...(manifestBackup !== undefined && { manifestBackup }),
			...(unit !== undefined && { unit }),
			...(dataDir !== undefined && { dataDir }),
		},
		secrets: { ...(password !== undefined && { password }), ...(passphrase !== undefined && { passphrase }) },
	};
}
