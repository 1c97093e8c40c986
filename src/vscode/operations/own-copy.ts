import { isDeepStrictEqual } from 'node:util';
import { isSecure, normalizeEndpoint, type Connection } from '../../etcd/connection/connection.ts';
import { sameUrl } from '../../model/members.ts';

/**
 * The unlocked user connection for one of a workspace, whose paths are resolved. It is an earlier copy if there is one,
 * and never replaces another connection.
 */
export function ownCopyOf(connection: Connection, own: readonly Connection[]): Connection {
	const earlier = own.find(each => isDeepStrictEqual(accessIn(each), accessIn(connection)));
	let { name } = connection;
	for (let number = 2; own.some(each => each.name === name); number++) {
		name = `${connection.name}-${number}`;
	}
	const copy: Connection = { ...(earlier ?? { ...connection, name }), access: 'operations' };
	return isProductionAmong(connection, own) ? { ...copy, isProduction: true } : copy;
}

function accessIn({ name: _name, access: _access, isProduction: _mark, ...others }: Connection): object {
	return others;
}

/** A second way to a member of a production cluster must not avoid the typed name. */
export function isProductionAmong(connection: Connection, others: readonly Connection[]): boolean {
	const urlsOf = (each: Connection) => each.endpoints.map(url => normalizeEndpoint(url, isSecure(each)));
	const urls = urlsOf(connection);
	const isSame = (other: Connection) =>
		(other.discoverySrv !== undefined && other.discoverySrv === connection.discoverySrv) ||
		urlsOf(other).some(url => urls.some(each => sameUrl(each, url)));
	return connection.isProduction === true || others.some(other => other.isProduction && isSame(other));
}
