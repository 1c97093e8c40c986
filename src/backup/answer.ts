import { ExpectedError } from '../base/errors.ts';
import { t } from '../base/localize.ts';
import type { KubeObject } from '../model/kubernetes.ts';
import { groupList, apiGroupAnswer, groupsOf, resourceList, versionPage } from './discovery-answers.ts';
import { indexedTermOf, selecting } from './request-selectors.ts';
import { groupVersionOf, type StoredResource } from './resources.ts';
import { findApiServerVersion, findServed, type ServedCluster } from './served-cluster.ts';
import { isUnreadable, markedIncomplete, type Unreadable } from './stored-object.ts';
import { listFieldsOutsideTable, metadataAlone, tableOf } from './tables.ts';

/** A GET request to an API server. */
export interface ReadRequest {
	/** Percent-encoded, without the query. */
	readonly path: string;
	readonly query: URLSearchParams;
	/** The media types that the client accepts. */
	readonly accept: string;
}

export interface ReadOptions {
	/** Reference time for ages in tables, in milliseconds since 1970. */
	readonly now: number;
	/**
	 * Handling of objects that cannot be read, for example because they are encrypted: `list` shows their names with the
	 * reason in an annotation, `fail` rejects requests that need their content.
	 */
	readonly unreadable: 'list' | 'fail';
	/** Gets what is missing in the response. */
	readonly warn?: (message: string) => void;
}

/** An error that an API server returns as a `Status`. */
export class RequestError extends ExpectedError {
	readonly status: number;
	readonly reason: string;

	constructor(status: number, reason: string, message: string) {
		super(message);
		this.status = status;
		this.reason = reason;
	}

	get body(): object {
		const { status: code, reason, message } = this;
		return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, reason, code };
	}
}

/** A bundle lacks what was asked for. `kubectl describe` goes on without a related object only after the status 404. */
export class NotCollectedError extends RequestError {
	constructor(message: string) {
		super(404, 'NotCollected', message);
	}
}

/** The response of a kube-apiserver that has these objects. Throws `RequestError`. */
export function answerRead(cluster: ServedCluster, request: ReadRequest, options: ReadOptions): object {
	const [root = '', ...rest] = request.path
		.split('/')
		.filter(segment => segment !== '')
		.map(decodeURIComponent);
	if (root === 'version' && rest.length === 0) {
		const version = findApiServerVersion(cluster);
		if (version === undefined) {
			throw new RequestError(404, 'NotFound', t('The backup does not contain the version of the API server.'));
		}
		return versionPage(version);
	}
	if (root !== 'api' && root !== 'apis') {
		throw cluster.source === 'bundle'
			? new NotCollectedError(t('Quorum serves only the objects and logs of a bundle, not {0}.', request.path))
			: new RequestError(404, 'NotFound', t('{0} is not part of a backup: only objects are in etcd.', request.path));
	}
	if (rest.length === 0) {
		return root === 'api' ? { kind: 'APIVersions', versions: ['v1'] } : groupList(groupsOf(cluster));
	}
	const [group = '', version, ...path] = root === 'api' ? ['', ...rest] : rest;
	const versions = groupsOf(cluster).get(group);
	if (versions === undefined || (version !== undefined && !versions.includes(version))) {
		throw unknownPath();
	}
	if (version === undefined) {
		return { kind: 'APIGroup', apiVersion: 'v1', ...apiGroupAnswer(group, versions) };
	}
	return path.length === 0
		? resourceList(cluster, group, version)
		: answerObjects(cluster, { group, version, path }, request, options);
}

function unknownPath(): RequestError {
	return new RequestError(404, 'NotFound', t('the server could not find the requested resource'));
}

interface ObjectPath {
	readonly group: string;
	readonly version: string;
	/** Path segments after the version: `[namespaces, NAME,] RESOURCE [, NAME]`. */
	readonly path: readonly string[];
}

function answerObjects(
	cluster: ServedCluster,
	{ group, version, path }: ObjectPath,
	request: ReadRequest,
	options: ReadOptions,
): object {
	if (cluster.aggregated.get(group)?.includes(version)) {
		throw new RequestError(
			503,
			'ServiceUnavailable',
			t('{0} is served by an aggregated API server. Its objects are not in etcd.', `${group}/${version}`),
		);
	}
	const isInNamespace = path[0] === 'namespaces' && path.length > 2;
	const namespace = isInNamespace ? path[1] : undefined;
	const [plural = '', name, subresource] = isInNamespace ? path.slice(2) : path;
	const resource = findServed(cluster, group, version, plural);
	if (resource === undefined) {
		throw unknownPath();
	}
	if (subresource !== undefined && subresource !== 'status') {
		throw cluster.source === 'bundle'
			? new NotCollectedError(t('Quorum serves only the objects and logs of a bundle, not {0}.', subresource))
			: new RequestError(
					404,
					'NotFound',
					t('"{0}" needs a running cluster. A backup contains only objects.', subresource),
				);
	}
	const shown = presenting(resource, request, options);
	const gap = cluster.findGap?.(resource, namespace, name);
	if (name !== undefined) {
		const found = cluster.one(resource, namespace, name);
		if (found === undefined) {
			const fullName = group === '' ? plural : `${plural}.${group}`;
			const message = `${fullName} "${name}" not found`;
			throw gap ? new NotCollectedError(`${message}. ${gap.message}`) : new RequestError(404, 'NotFound', message);
		}
		if (gap) {
			options.warn?.(gap.message);
		}
		return shown.one(readable(found, keyOf(resource, namespace, name), resource, shown.isWhole, options));
	}
	if (gap?.isTotal && !(options.warn && asksForRelated(request))) {
		throw new NotCollectedError(gap.message);
	}
	if (gap) {
		options.warn?.(gap.message);
	}
	const accept = selectionOf(request.query);
	const limit = Number(request.query.get('limit')) || Infinity;
	const items: KubeObject[] = [];
	let next: string | undefined;
	const { query } = request;
	const isOnlyTable =
		request.accept.includes('as=Table') && query.get('includeObject') !== 'Object' && !query.get('fieldSelector');
	const skipped = isOnlyTable ? listFieldsOutsideTable(resource) : undefined;
	const candidates = cluster.objects(resource, namespace, startOf(query), indexedTermOf(query), skipped);
	for (const [key, object] of candidates) {
		if (items.length >= limit) {
			next = key;
			break;
		}
		const item = readable(object, key, resource, shown.isWhole, options);
		if (accept(item)) {
			items.push(item);
		}
	}
	const metadata = { resourceVersion: String(cluster.revision), ...(next !== undefined && { continue: btoa(next) }) };
	return shown.list(items, metadata);
}

/** `kubectl describe` selects the pods and events of an object. After an error, it would not show the object either. */
function asksForRelated({ query, accept }: ReadRequest): boolean {
	return Boolean(query.get('labelSelector') || query.get('fieldSelector')) && !accept.includes('as=Table');
}

function keyOf({ prefix }: StoredResource, namespace: string | undefined, name: string): string {
	return `${prefix}${namespace === undefined ? '' : `${namespace}/`}${name}`;
}

function selectionOf(query: URLSearchParams): (object: KubeObject) => boolean {
	try {
		return selecting(query);
	} catch (error) {
		throw error instanceof SyntaxError
			? new RequestError(400, 'BadRequest', t('Invalid selector: {0}', error.message))
			: error;
	}
}

function startOf(query: URLSearchParams): string | undefined {
	const token = query.get('continue') ?? '';
	try {
		return token === '' ? undefined : atob(token);
	} catch {
		throw new RequestError(400, 'BadRequest', t('Invalid continue token.'));
	}
}

/** Identifies an unreadable object by its key. */
function readable(
	object: KubeObject | Unreadable,
	key: string,
	resource: StoredResource,
	isWhole: boolean,
	{ unreadable }: ReadOptions,
): KubeObject {
	if (!isUnreadable(object)) {
		return object;
	}
	const [name = '', namespace] = key.slice(resource.prefix.length).split('/').reverse();
	if (isWhole && unreadable === 'fail') {
		throw new RequestError(500, 'InternalError', t('{0} cannot be read: {1}', key, object.reason));
	}
	const metadata = object.metadata ?? { name, uid: '', ...(namespace !== undefined && { namespace }) };
	const annotations = { ...metadata.annotations, 'quorum/unreadable': object.reason };
	return {
		apiVersion: groupVersionOf(resource),
		kind: resource.kind,
		metadata: markedIncomplete({ ...metadata, annotations }),
	};
}

/** Converts objects to the format that the client accepts: complete, metadata only, or a table. */
function presenting(resource: StoredResource, { accept, query }: ReadRequest, { now }: ReadOptions) {
	if (accept.includes('as=Table')) {
		const table = (items: readonly KubeObject[], metadata: object) =>
			tableOf(resource, items, metadata, { now, include: query.get('includeObject') ?? 'Metadata' });
		return { isWhole: true, one: (object: KubeObject) => table([object], {}), list: table };
	}
	const isWhole = !accept.includes('as=PartialObjectMetadata');
	const one = isWhole ? (object: KubeObject): object => object : metadataAlone;
	const [apiVersion, kind] = isWhole
		? [groupVersionOf(resource), resource.kind]
		: ['meta.k8s.io/v1', 'PartialObjectMetadata'];
	const list = (items: readonly KubeObject[], metadata: object) => ({
		kind: `${kind}List`,
		apiVersion,
		metadata,
		items: items.map(one),
	});
	return { isWhole, one, list };
}
