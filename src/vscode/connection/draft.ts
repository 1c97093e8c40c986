import { isSecure, kubeadmCertificates, normalizeEndpoint, type Connection } from '../../etcd/connection/connection.ts';
import type { Secrets } from '../../connect/connect.ts';
import { t } from '../../base/localize.ts';

export type Security = 'plain' | 'files' | 'kubeadm' | 'system' | 'unverified';

export interface Draft {
	readonly connection: Connection;
	/** The endpoints as they were typed, while it is open whether they use TLS. */
	readonly typedEndpoints?: readonly string[] | undefined;
	readonly security?: Security;
	/** The files were found in a folder, so no step asks for them. */
	readonly hasFoundFiles?: boolean;
	readonly isKeyEncrypted: boolean;
	readonly hasUser: boolean;
	readonly secrets: Secrets;
}

export const emptyDraft: Draft = {
	connection: { name: '', endpoints: [], discover: true },
	isKeyEncrypted: false,
	hasUser: false,
	secrets: {},
};

export function draftOf(connection: Connection, secrets: Secrets): Draft {
	return {
		connection,
		security: securityOf(connection),
		isKeyEncrypted: secrets.passphrase !== undefined,
		hasUser: connection.user !== undefined,
		secrets,
	};
}

function securityOf(connection: Connection): Security {
	if (connection.skipVerify) {
		return 'unverified';
	}
	if (isSecure(connection)) {
		return connection.caFile === kubeadmCertificates.caFile ? 'kubeadm' : 'files';
	}
	return connection.endpoints.some(endpoint => endpoint.startsWith('https:')) ? 'system' : 'plain';
}

/** `a:1, b:2` → the endpoints it names. */
export function splitEndpoints(text: string): string[] {
	return text.split(/[\s,]+/).filter(part => part !== '');
}

/** Sets the endpoints' scheme for the selected security and removes files that it does not use. */
export function secured(draft: Draft, security: Security): Draft {
	const { caFile, certFile, keyFile, serverName, skipVerify: _, ...rest } = draft.connection;
	const isTls = security !== 'plain';
	const scheme = isTls ? 'https' : 'http';
	const endpoints = rest.endpoints.map(each => normalizeEndpoint(each, isTls).replace(/^https?/i, scheme));
	const files = { ...(caFile && { caFile }), ...(certFile && { certFile }), ...(keyFile && { keyFile }) };
	const { hasFoundFiles: _found, ...others } = draft;
	return {
		...others,
		security,
		typedEndpoints: undefined,
		isKeyEncrypted: security === 'files' || security === 'unverified' ? draft.isKeyEncrypted : false,
		connection: {
			...rest,
			endpoints,
			...(security === 'files' || security === 'unverified' ? files : {}),
			...(security === 'kubeadm' && kubeadmCertificates),
			...(isTls && serverName !== undefined && { serverName }),
			...(security === 'unverified' && { skipVerify: true }),
		},
	};
}

/** Sets a field, or removes it if the text is empty. */
export function withText(
	connection: Connection,
	field: 'caFile' | 'certFile' | 'keyFile' | 'serverName' | 'user' | 'discoverySrv',
	text: string,
): Connection {
	const { [field]: _, ...rest } = connection;
	return text === '' ? rest : { ...rest, [field]: text };
}

/** The endpoints without TLS for which the user has not chosen that. */
export function guessedPlain({ connection, typedEndpoints = [] }: Draft): string[] {
	return connection.endpoints.filter(
		(url, at) => url.startsWith('http:') && !/^http:/i.test(typedEndpoints[at] ?? url),
	);
}

/** Whether the connections have no address in common. The scheme does not count. */
export function pointsElsewhere(before: Connection, after: Connection): boolean {
	const addressesOf = ({ endpoints, discoverySrv }: Connection): string[] =>
		(discoverySrv ? [discoverySrv] : endpoints.map(url => normalizeEndpoint(url, true).replace(/^https?:/, ''))).map(
			address => address.toLowerCase(),
		);
	return !addressesOf(after).some(address => addressesOf(before).includes(address));
}

/** Why the text cannot be the name of a connection. `taken` are the names of the others. */
export function nameProblem(name: string, taken: readonly string[]): string | undefined {
	if (name === '') {
		return t('Enter a name.');
	}
	return taken.includes(name) ? t('A connection with this name already exists.') : undefined;
}

/** Default name: the first host. */
export function suggestedName({ endpoints, discoverySrv }: Connection): string {
	return discoverySrv ?? URL.parse(endpoints[0] ?? '')?.hostname ?? '';
}

/** The secrets that the selected options need. */
export function secretsOf({ hasUser, isKeyEncrypted, secrets }: Draft): Secrets {
	const { password, passphrase } = secrets;
	return {
		...(hasUser && password !== undefined && { password }),
		...(isKeyEncrypted && passphrase !== undefined && { passphrase }),
	};
}
