import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import type { HostSecrets } from '../../net/ssh/ssh-host.ts';
import type { RecoveryHost } from './assessment.ts';

/** Hosts and, separately, their credentials. */
export interface HostsFile {
	readonly hosts: readonly RecoveryHost[];
	readonly secrets: Readonly<Record<string, HostSecrets>>;
}

/**
 * Parses `hosts.json` of etcd-recovery with all fields in both documented spellings, and also `port`, `sudo`, and `folder`
 * for local files. `configFile` replaces each `ssh_config`. Throws an error that names the invalid entry.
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

function listIn(text: string, where: string): readonly unknown[] {
	let value: unknown;
	try {
		value = JSON.parse(text);
	} catch (error) {
		throw new ExpectedError(t('{0} is not valid JSON: {1}', where, error instanceof Error ? error.message : ''));
	}
	if (!Array.isArray(value) || value.length === 0) {
		throw new ExpectedError(t('{0}: hosts must be a non-empty list.', where));
	}
	return value;
}

function parseHost(value: unknown, where: string, configFile: string | undefined) {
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
	if (name === undefined || (destination === undefined) === (folder === undefined) || !/^[\w.:@-]+$/.test(name)) {
		throw new ExpectedError(t('{0}: a host must have a simple name, and either "host" or "folder".', where));
	}
	const memberName = text('member_name', 'memberName');
	const shared = { name, ...(memberName !== undefined && { memberName }) };
	if (destination === undefined) {
		return { host: { ...shared, folder: folder ?? '' }, secrets: {} };
	}
	const user = text('username', 'user');
	const invalid = [destination, user ?? ''].find(each => /^-|[^\w.:@%/[\]+\\-]/.test(each));
	if (invalid !== undefined) {
		// ssh configurations can pass both to a shell.
		throw new ExpectedError(t('{0}: "{1}" is not a valid address or user name.', where, invalid));
	}
	const identityFile = text('private_key', 'privateKey');
	const manifestBackup = text('backedup_manifest', 'backedUpManifest');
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
				// Without a user, ssh's configuration determines it, and `sudo: true` is needed if it is not root.
				sudo: entry['sudo'] === true || (user !== undefined && user !== 'root'),
			},
			...(manifestBackup !== undefined && { manifestBackup }),
		},
		secrets: { ...(password !== undefined && { password }), ...(passphrase !== undefined && { passphrase }) },
	};
}
