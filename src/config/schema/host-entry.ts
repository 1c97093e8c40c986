import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';

/** The fields of a host in `hosts.json`, with their other spellings. The README of etcd-recovery uses some of those. */
const spellings = {
	name: [],
	member_name: ['memberName'],
	host: [],
	folder: [],
	lost: [],
	username: ['user'],
	password: [],
	private_key: ['privateKey'],
	passphrase: [],
	port: [],
	ssh_config: [],
	sudo: [],
	backedup_manifest: ['backedUpManifest'],
	unit: [],
	data_dir: ['dataDir'],
	ssh: [],
	vmtools: [],
} as const satisfies Record<string, readonly string[]>;

type HostField = keyof typeof spellings;

/** All keys that are read. */
export const hostKeys: readonly string[] = Object.entries(spellings).flat(2);

/** These can also be in the object `ssh`, where etcd-recovery has the login. */
const loginFields: readonly HostField[] = ['username', 'password', 'private_key', 'passphrase', 'port'];

/** The keys that are read in `ssh`. */
export const loginKeys: readonly string[] = loginFields.flatMap(field => [field, ...spellings[field]]);

/** A valid host of `hosts.json`. It has `ssh`, has `folder`, or is lost. */
export interface HostEntry {
	readonly name: string;
	readonly memberName?: string;
	readonly isLost?: true;
	readonly folder?: string;
	readonly ssh?: {
		readonly destination: string;
		readonly user?: string;
		readonly identityFile?: string;
		readonly port?: number;
		readonly configFile?: string;
		readonly sudo: boolean;
	};
	readonly manifestBackup?: string;
	readonly unit?: string;
	readonly dataDir?: string;
	readonly secrets: { readonly password?: string; readonly passphrase?: string };
}

export class InvalidHostError extends ExpectedError {
	/** The keys to the invalid value, as written; empty if the host as a whole is invalid. */
	readonly path: readonly string[];

	constructor(message: string, ...path: readonly string[]) {
		super(message);
		this.path = path;
	}
}

/** Reads one host for recovery and for lint. Throws `InvalidHostError`, whose message starts with `where`. */
export function readHostEntry(value: unknown, where: string): HostEntry {
	const fields = readFields(value, where);
	const { valueOf, text } = fields;
	if (valueOf('vmtools')) {
		throw new InvalidHostError(
			t(
				'{0}: Quorum cannot connect through VMware Tools. Replace "vmtools" with a login in "ssh". Without SSH, copy the data directory, and replace "host" and "vmtools" with "folder".',
				where,
			),
			'vmtools',
		);
	}
	const destination = text('host');
	const folder = text('folder');
	const name = text('name') ?? destination ?? folder?.split(/[/\\]+/).findLast(part => part !== '');
	const isLost = valueOf('lost') ?? false;
	if (typeof isLost !== 'boolean') {
		throw new InvalidHostError(t('{0}: "{1}" must be true or false.', where, 'lost'), 'lost');
	}
	const places = [destination, folder].filter(place => place !== undefined).length;
	if (name === undefined || places > 1 || (places === 0 && !isLost) || !/^[\w.:@-]+$/.test(name)) {
		throw new InvalidHostError(t('{0}: a host must have a simple name, and either "host" or "folder".', where));
	}
	const memberName = text('member_name');
	const shared = { name, ...(memberName !== undefined && { memberName }), ...(isLost && { isLost }) };
	if (destination === undefined) {
		return { ...shared, ...(folder !== undefined && { folder }), secrets: {} };
	}
	return { ...shared, ...readSshHost(destination, fields, where) };
}

interface Fields {
	/** The keys with which the entry sets a field. */
	readonly pathOf: (field: HostField) => readonly string[];
	/** Undefined if it is missing or empty. */
	readonly valueOf: (field: HostField) => unknown;
	/** Throws if it is not a string. */
	readonly text: (field: HostField) => string | undefined;
}

function readFields(value: unknown, where: string): Fields {
	// Each property is validated before use.
	const entry = Object(value) as Record<string, unknown>;
	const login = (entry['ssh'] ?? {}) as Record<string, unknown>;
	if (typeof login !== 'object' || Array.isArray(login)) {
		throw new InvalidHostError(t('{0}: "ssh" must be an object, such as {1}.', where, '{"username": "root"}'), 'ssh');
	}
	const find = (field: HostField): { readonly path: readonly string[]; readonly value?: unknown } => {
		const [outer, inner] = [entry, loginFields.includes(field) ? login : {}].map(object =>
			[field, ...spellings[field]].find(key => object[key] !== undefined && object[key] !== ''),
		);
		if (outer !== undefined && inner !== undefined) {
			throw new InvalidHostError(t('{0}: "{1}" is also set in "ssh". Remove one of them.', where, outer), outer);
		}
		if (inner !== undefined) {
			return { path: ['ssh', inner], value: login[inner] };
		}
		return outer === undefined ? { path: [] } : { path: [outer], value: entry[outer] };
	};
	const text = (field: HostField): string | undefined => {
		const { path, value: found } = find(field);
		if (found !== undefined && typeof found !== 'string') {
			throw new InvalidHostError(t('{0}: "{1}" must be a string.', where, field), ...path);
		}
		return found;
	};
	return { pathOf: field => find(field).path, valueOf: field => find(field).value, text };
}

function readSshHost(destination: string, { pathOf, valueOf, text }: Fields, where: string): Omit<HostEntry, 'name'> {
	for (const field of ['host', 'username'] as const) {
		const word = text(field) ?? '';
		// ssh configurations can pass both to a shell.
		if (/^-|[^\w.:@%/[\]+\\-]/.test(word)) {
			throw new InvalidHostError(t('{0}: "{1}" is not a valid address or user name.', where, word), ...pathOf(field));
		}
	}
	const user = text('username');
	const port = valueOf('port');
	const identityFile = text('private_key');
	const manifestBackup = text('backedup_manifest');
	const unit = text('unit')?.replace(/(?:\.service)?$/, '.service');
	const dataDir = text('data_dir');
	if (unit !== undefined && !/^\w[\w.:@-]*$/.test(unit)) {
		throw new InvalidHostError(t('{0}: "unit" must be the name of a systemd service.', where), 'unit');
	}
	if (dataDir?.startsWith('/') === false) {
		throw new InvalidHostError(t('{0}: "data_dir" must be an absolute path.', where), ...pathOf('data_dir'));
	}
	const password = text('password');
	const passphrase = text('passphrase');
	const configFile = text('ssh_config');
	return {
		ssh: {
			destination,
			...(user !== undefined && { user }),
			...(identityFile !== undefined && { identityFile }),
			...(typeof port === 'number' && { port }),
			...(configFile !== undefined && { configFile }),
			// The assessment corrects this, once it knows the user.
			sudo: valueOf('sudo') === true || (user !== undefined && user !== 'root'),
		},
		...(manifestBackup !== undefined && { manifestBackup }),
		...(unit !== undefined && { unit }),
		...(dataDir !== undefined && { dataDir }),
		secrets: { ...(password !== undefined && { password }), ...(passphrase !== undefined && { passphrase }) },
	};
}

/** Throws `InvalidHostError` if an earlier host has the name. */
export function assertNewName({ name }: HostEntry, earlier: readonly HostEntry[], where: string): void {
	if (earlier.some(host => host.name === name)) {
		throw new InvalidHostError(t('{0}: two hosts have the name {1}.', where, name), 'name');
	}
}

/** Whether the items of a list, given by their keys, are hosts. Lists of other programs also have `name` and `host`. */
export function areHosts(items: readonly (readonly string[])[]): boolean {
	const keys = items.flat();
	const has = (pattern: RegExp): boolean => keys.some(key => pattern.test(key));
	const hasOwnKey = has(/^(?:backedup_?manifest|member_name|lost|vmtools)$/i);
	const hasLogin = has(/^(?:password|private_?key|username)$/i);
	const isOwn = keys.every(key => hostKeys.includes(key)) || hasOwnKey || (hasLogin && has(/^name$/));
	return has(/^(?:host|folder)$/) && isOwn && !has(/^(?:hosts|tasks|roles|apiVersion)$/);
}
