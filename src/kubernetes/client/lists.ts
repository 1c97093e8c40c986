import { ExpectedError } from '../../base/errors.ts';
import type { KubeObject, Listing } from '../../model/kubernetes.ts';
import { resourceInWords, type KubernetesResource } from '../../model/kubernetes-resources.ts';
import { PermissionError } from '../../model/permission.ts';
import { isObject } from '../../base/shapes.ts';
import { t } from '../../base/localize.ts';
import { finish, inTurn } from '../../base/node/yielding.ts';
import { ProbeError } from '../../net/request-failure.ts';
import { ApiError, type ApiReader } from './api-client.ts';
import { apiCalls, type ListQuery } from './calls.ts';
import type { Discovery } from './discovery.ts';
import { readListedObject, readObject } from './read-object.ts';

/** Target length of a page, which is parsed synchronously. */
const pageLength = 1_000_000;
const largestPage = 2000;
/** Number of objects in the first page, before their size is known. */
const firstPage = 100;
/** More than Kubernetes supports of any kind (150,000 pods). */
const maxObjects = 500_000;
/** A page can be short or empty. This limits those that are empty or end with the same object as the page before. */
const maxIdlePages = 500;
/** By default, the first continue token expires after this time. */
const maxListMs = 300_000;

export interface Page {
	readonly objects: readonly KubeObject[];
	/** Where a watch can start. */
	readonly resourceVersion: string;
}

/** Reads lists page by page. If access is denied, the `ExpectedError` names the required permission. */
export class Lists {
	readonly #client: ApiReader;
	readonly #discovery: Discovery;

	constructor(client: ApiReader, discovery: Discovery) {
		this.#client = client;
		this.#discovery = discovery;
	}

	/** All objects of a kind, or only those that the resource names. */
	async all(resource: KubernetesResource, signal: AbortSignal, query: ListQuery = {}): Promise<Listing> {
		const version = await this.#discovery.versionOf(resource, signal);
		if (version === undefined) {
			return { served: false, objects: [] };
		}
		try {
			return resource.only
				? { served: true, objects: await this.#named(resource, version, resource.only, signal) }
				: await this.#listed(resource, version, query, signal);
		} catch (error) {
			if (error instanceof ApiError && error.status === 404) {
				return { served: false, objects: [] };
			}
			const { only } = resource;
			throw only
				? denialOf(error, 'get', resource, only.namespace, only.names)
				: denialOf(error, 'list', resource, query.namespace);
		}
	}

	async one(
		resource: KubernetesResource,
		namespace: string | undefined,
		name: string,
		signal: AbortSignal,
	): Promise<KubeObject | undefined> {
		const version = await this.#discovery.versionOf(resource, signal);
		try {
			return version === undefined ? undefined : await this.#get(resource, version, namespace, name, signal);
		} catch (error) {
			throw denialOf(error, 'get', resource, namespace, [name]);
		}
	}

	/** Yields page by page to limit memory; returns the resource version of the list. */
	async *pages(
		resource: KubernetesResource,
		version: string,
		query: ListQuery,
		signal: AbortSignal,
	): AsyncGenerator<Page> {
		for await (const list of rawPages(this.#client, resource, version, query, signal)) {
			const metadata = isObject(list['metadata']) ? list['metadata'] : {};
			const objects = await inTurn(() => finish(objectsOf(list)));
			yield { objects, resourceVersion: String(metadata['resourceVersion'] ?? '') };
		}
	}

	/** The newest resource version, for the price of one object. */
	async readResourceVersion(resource: KubernetesResource, version: string, signal: AbortSignal): Promise<string> {
		const list = await this.#client.json(apiCalls.list(resource, version, { limit: 1 }), signal);
		return String(isObject(list) && isObject(list['metadata']) ? list['metadata']['resourceVersion'] : '');
	}

	/** If etcd does not respond, falls back to the API server's cache and marks the result. */
	async #listed(
		resource: KubernetesResource,
		version: string,
		query: ListQuery,
		signal: AbortSignal,
	): Promise<Listing> {
		try {
			return { served: true, objects: await this.#collect(resource, version, query, signal) };
		} catch (error) {
			const isEtcdDown =
				(error instanceof ApiError && error.status >= 500) ||
				(error instanceof ProbeError && error.silence.stage === 'deadline');
			if (!isEtcdDown || signal.aborted) {
				throw error;
			}
			const objects = await this.#collect(resource, version, { ...query, resourceVersion: '0' }, signal).catch(() => {
				throw error;
			});
			const listing = { served: true, objects, cached: true } as const;
			return error instanceof ApiError ? { ...listing, failure: error.message } : listing;
		}
	}

	async #collect(
		resource: KubernetesResource,
		version: string,
		query: ListQuery,
		signal: AbortSignal,
	): Promise<KubeObject[]> {
		const all: KubeObject[] = [];
		for await (const { objects } of this.pages(resource, version, query, signal)) {
			for (const object of objects) {
				all.push(object);
			}
		}
		return all;
	}

	async #named(
		resource: KubernetesResource,
		version: string,
		{ namespace, names }: { readonly namespace: string; readonly names: readonly string[] },
		signal: AbortSignal,
	): Promise<KubeObject[]> {
		const found = await Promise.all(names.map(name => this.#get(resource, version, namespace, name, signal)));
		return found.filter(object => object !== undefined);
	}

	async #get(
		resource: KubernetesResource,
		version: string,
		namespace: string | undefined,
		name: string,
		signal: AbortSignal,
	): Promise<KubeObject | undefined> {
		try {
			return readObject(await this.#client.json(apiCalls.get(resource, version, namespace, name), signal));
		} catch (error) {
			if (error instanceof ApiError && error.status === 404) {
				return undefined;
			}
			throw error;
		}
	}
}

/** The pages of a list as sent by the API server. Throws `ExpectedError` if the list does not end. */
export async function* rawPages(
	client: Pick<ApiReader, 'sizedJson'>,
	resource: KubernetesResource,
	version: string,
	query: ListQuery,
	signal: AbortSignal,
): AsyncGenerator<Readonly<Record<string, unknown>>> {
	let next: string | undefined;
	let limit = firstPage;
	const tokens = new Set<string>();
	const endsAt = performance.now() + maxListMs;
	let lastObject: string | undefined;
	let idlePages = 0;
	let count = 0;
	do {
		const asked = { ...query, limit, ...(next !== undefined && { continue: next }) };
		const { value, length } = await onePage(client, resource, version, asked, signal);
		const list = isObject(value) ? value : {};
		const items: readonly unknown[] = Array.isArray(list['items']) ? list['items'] : [];
		const token = isObject(list['metadata']) ? list['metadata']['continue'] : undefined;
		next = typeof token === 'string' && token !== '' ? token : undefined;
		const last = items.length > 0 ? JSON.stringify(items.at(-1)) : lastObject;
		idlePages += last === lastObject ? 1 : 0;
		lastObject = last;
		count += items.length;
		if (count > maxObjects || idlePages > maxIdlePages || (next !== undefined && tokens.has(next))) {
			throw new ExpectedError(t('{0}: the API server returns a list without an end.', resourceInWords(resource)));
		}
		if (next !== undefined && performance.now() > endsAt) {
			throw new ExpectedError(
				t('{0}: the list did not end within {1} {1|minute|minutes}.', resourceInWords(resource), maxListMs / 60_000),
			);
		}
		yield list;
		tokens.add(next ?? '');
		limit = Math.min(largestPage, Math.max(1, Math.floor((pageLength * Math.max(1, items.length)) / length)));
	} while (next !== undefined);
}

async function onePage(
	client: Pick<ApiReader, 'sizedJson'>,
	resource: KubernetesResource,
	version: string,
	query: ListQuery,
	signal: AbortSignal,
): ReturnType<ApiReader['sizedJson']> {
	try {
		return await client.sizedJson(apiCalls.list(resource, version, query), signal);
	} catch (error) {
		// The continue token expired because of a compaction; the remaining pages are from a newer state.
		const metadata = error instanceof ApiError && error.status === 410 ? error.body['metadata'] : undefined;
		const token = isObject(metadata) ? metadata['continue'] : undefined;
		if (typeof token === 'string' && token !== '' && query.continue !== undefined) {
			return client.sizedJson(apiCalls.list(resource, version, { ...query, continue: token }), signal);
		}
		throw error;
	}
}

/** Sets the kind of each item from the kind of the list, such as `PodList`. */
function* objectsOf(list: Readonly<Record<string, unknown>>): Generator<void, KubeObject[]> {
	const items = Array.isArray(list['items']) ? list['items'] : [];
	const kind = String(list['kind'] ?? '').replace(/List$/, '');
	const apiVersion = String(list['apiVersion'] ?? '');
	const objects: KubeObject[] = [];
	for (const item of items) {
		const object = readListedObject(item, apiVersion, kind);
		if (object) {
			objects.push(object);
		}
		yield;
	}
	return objects;
}

/** Adds the required permission to a 403 error; returns other errors unchanged. */
export function denialOf(
	error: unknown,
	verb: 'get' | 'list' | 'watch',
	resource: KubernetesResource,
	namespace: string | undefined,
	names?: readonly string[],
): unknown {
	if (error instanceof ProbeError) {
		return new ExpectedError(t('{0}: {1}', resourceInWords(resource), error.message));
	}
	if (!(error instanceof ApiError) || error.status !== 403) {
		return error;
	}
	const { group, plural, namespaced } = resource;
	const where = { ...(namespace !== undefined && { namespace }), ...(names && { names }) };
	return new PermissionError({ verbs: [verb], group, resource: plural, ...where }, namespaced);
}
