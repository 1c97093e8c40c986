import { resolve } from 'node:path';
import type { Secrets } from '../connect/connect.ts';
import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import { readText } from '../base/node/read-file.ts';
import type { Connection } from '../etcd/connection/connection.ts';
import { askPassword } from './ask-password.ts';
import { variableOf } from './etcdctl-flags.ts';
import type { ConnectionFlags, Flags } from './flags.ts';
import { notify } from './print.ts';

export type ThroughFlags = ConnectionFlags & Pick<Connection, 'through' | 'installation'>;

export type EnterFlags = Omit<ThroughFlags, 'through'> & Partial<Pick<Flags, 'kubeconfig' | 'context' | 'route'>>;

interface Entered {
	readonly connection: Connection;
	readonly secrets: Secrets;
}

/** The connection that the options name or describe. */
export async function connectionOf(flags: ThroughFlags): Promise<Entered> {
	const { connection: name, passphraseFile } = flags;
	const { connection, secrets } = await (name === undefined ? typedConnection(flags) : savedConnection(name, flags));
	const passphrase = passphraseFile === undefined ? {} : { passphrase: await firstLineOf(passphraseFile) };
	return { connection, secrets: { ...secrets, ...passphrase } };
}

/** The options without the values that variables gave to them, except for `kept`. */
export function withoutVariables<F extends ConnectionFlags>(flags: F, kept: readonly string[] = []): F {
	const { fromVariables = [] } = flags;
	const unset = fromVariables.filter(name => !kept.includes(name)).map(name => [name, undefined]);
	return { ...flags, ...Object.fromEntries(unset), fromVariables: fromVariables.filter(name => kept.includes(name)) };
}

/**
 * A saved connection of the user or the repository; options override it. Its password is only in the editor. Variables can
 * say who the user is, but not where the cluster is, and they cannot turn off the verification of its certificates.
 */
async function savedConnection(name: string, given: ThroughFlags): Promise<Entered> {
	const { findConnection } = await import('../app/connections.ts');
	const { connection: saved, file } = await findConnection(name, process.cwd());
	if (file !== undefined) {
		notify(t('Connection "{0}" is defined in {1}.', name, file));
	}
	const flags = withoutVariables(given, [
		...['cert', 'key', 'user', 'password'],
		...(saved.caFile === undefined ? ['cacert'] : []),
		...(saved.user === undefined ? ['authJwtToken'] : []),
	]);
	const used = flags.fromVariables?.filter(option => option !== 'password') ?? [];
	if (used.length > 0) {
		notify(t('Connecting to "{0}" with {1}.', name, used.map(variableOf).join(', ')));
	}
	if (flags.cacert === undefined && given.cacert !== undefined && resolve(given.cacert) !== saved.caFile) {
		notify(
			t(
				'Warning: ETCDCTL_CACERT is ignored because the connection "{0}" has its own CA. To replace it, use --cacert.',
				name,
			),
		);
	}
	const { user, ...secrets } = await credentialsOf({ ...flags, user: flags.user ?? saved.user });
	if (user !== undefined && secrets.password === undefined) {
		throw new ExpectedError(t('The connection "{0}" requires a password. Use --password-file FILE.', name));
	}
	const { user: _user, ...anonymous } = saved;
	return { connection: { ...anonymous, ...accessFlags(flags), ...(user !== undefined && { user }) }, secrets };
}

async function typedConnection(flags: ThroughFlags): Promise<Entered> {
	const { endpoints, discoverySrv, fromVariables = [] } = flags;
	if (endpoints === undefined && discoverySrv === undefined) {
		throw new ExpectedError(
			t('No source specified. Use --endpoints A,B,C, --discovery-srv DOMAIN or --connection NAME.'),
		);
	}
	if (discoverySrv !== undefined && endpoints && !fromVariables.includes('endpoints')) {
		notify(t('As in etcdctl, --discovery-srv replaces --endpoints.'));
	}
	const { user, ...secrets } = await credentialsOf(flags);
	return {
		connection: {
			name: '',
			// Go dials this machine if the host is missing.
			endpoints: discoverySrv === undefined ? listOf(endpoints).map(url => url.replace(/^:/, 'localhost:')) : [],
			acceptsSockets: true,
			...(discoverySrv !== undefined && { discoverySrv }),
			...accessFlags(flags),
			...(user !== undefined && { user }),
		},
		secrets,
	};
}

export function accessFlags(flags: ThroughFlags): Partial<Connection> {
	const { discoverySrv, insecureDiscovery = true } = flags;
	const serverName = flags.serverName ?? (insecureDiscovery ? undefined : discoverySrv);
	return {
		...(flags.through && { through: flags.through }),
		...(flags.installation && { installation: flags.installation }),
		...(flags.cacert !== undefined && { caFile: flags.cacert }),
		...(flags.cert !== undefined && { certFile: flags.cert }),
		...(flags.key !== undefined && { keyFile: flags.key }),
		...(serverName !== undefined && { serverName }),
		...(flags.insecureSkipTlsVerify !== undefined && { skipVerify: flags.insecureSkipTlsVerify }),
		...(flags.insecureTransport === false && { defaultsToTls: true }),
		...(flags.discoverySrvName !== undefined && { discoverySrvName: flags.discoverySrvName }),
		...(!insecureDiscovery && { discoversOnlyTls: true }),
		...(flags.dialTimeout ? { dialTimeoutMs: flags.dialTimeout } : {}),
		...(flags.discover !== undefined && { discover: flags.discover }),
		...(flags.metricsEndpoints !== undefined && { metricsEndpoints: listOf(flags.metricsEndpoints) }),
	};
}

function listOf(text = ''): string[] {
	return text.split(',').filter(url => url.trim() !== '');
}

/** As in etcdctl, a token replaces the user, and the name can contain a colon if the password is given by itself. */
async function credentialsOf({
	user,
	password,
	passwordFile,
	authJwtToken: token,
}: Omit<ConnectionFlags, 'user'> & { readonly user?: string | undefined }): Promise<Secrets & { user?: string }> {
	if (token !== undefined) {
		if (!/^[!-~]+$/.test(token.trim())) {
			throw new ExpectedError(t('The token contains characters that a JWT cannot have.'));
		}
		return { token: token.trim() };
	}
	if (user === undefined) {
		if (passwordFile !== undefined) {
			throw new ExpectedError(t('--password-file requires --user NAME.'));
		}
		return {};
	}
	const [, name = '', inline] = /^([^:]*)(?::(.*))?$/s.exec(user) ?? [];
	if (passwordFile !== undefined) {
		return { user: name, password: await firstLineOf(passwordFile) };
	}
	if (password !== undefined) {
		return { user: inline === password ? name : user, password };
	}
	const entered = inline ?? (await askPassword(name));
	return { user: name, ...(entered !== undefined && { password: entered }) };
}

async function firstLineOf(path: string): Promise<string> {
	return (await readText(path)).split(/\r?\n/)[0] ?? '';
}
