import { ExpectedError } from '../../../base/errors.ts';
import { parseExactJson } from '../../../base/formats/exact-json.ts';
import { t } from '../../../base/localize.ts';
import { ApiError, type ApiClient } from '../../../kubernetes/client/api-client.ts';
import type { ApiCall, Review } from '../../../kubernetes/client/calls.ts';
import { isAllowed } from '../../../kubernetes/client/reviews.ts';
import {
	fieldOf,
	itemsOf,
	textOf,
	type Json,
	type KubeObject,
	type ObjectReference,
} from '../../../model/kubernetes.ts';
import { PermissionError } from '../../../model/permission.ts';

export type Kind = Pick<ObjectReference, 'apiVersion' | 'kind'>;

/** Reads objects of any kind from an API server. Changes nothing. */
export class LiveObjects {
	readonly #client: ApiClient;
	readonly #signal: AbortSignal;
	readonly #discovered = new Map<string, Promise<Json | undefined>>();

	constructor(client: ApiClient, signal: AbortSignal) {
		this.#client = client;
		this.#signal = signal;
	}

	async serves(kind: Kind): Promise<boolean> {
		return (await this.#findCollection(kind)) !== undefined;
	}

	/** Undefined if the object or its kind does not exist. */
	async read(reference: ObjectReference): Promise<KubeObject | undefined> {
		const collection = await this.#findCollection(reference, reference.namespace);
		// An API server returns an object.
		return (collection && (await this.#get(`${collection}/${encodeURIComponent(reference.name)}`))) as
			KubeObject | undefined;
	}

	/** Those of a kind without namespaces. */
	async list(kind: Kind, fieldSelector: string): Promise<KubeObject[]> {
		const list = await this.#get(`${await this.#demandCollection(kind)}?${new URLSearchParams({ fieldSelector })}`);
		// An API server returns objects.
		return [...itemsOf(list, 'items')] as KubeObject[];
	}

	/** Throws `PermissionError` unless the user has this permission for a subresource. */
	async demand(review: Review & { readonly subresource: string }): Promise<void> {
		if (!(await isAllowed(this.#client, review, this.#signal))) {
			const { verb, group = '', resource, subresource } = review;
			throw new PermissionError({ verbs: [verb], group, resource: `${resource}/${subresource}` });
		}
	}

	/** Sends the JSON of an object through validation and admission, without storing it. Throws `ApiError` if it is rejected. */
	async dryRun(reference: ObjectReference, body: string): Promise<KubeObject> {
		return this.#try({ verb: 'POST', path: await this.#demandCollection(reference), body });
	}

	/** `dryRun` for a JSON patch. */
	async dryRunPatch(reference: ObjectReference, body: string): Promise<KubeObject> {
		const path = await this.locate(reference);
		return this.#try({ verb: 'PATCH', path, body, contentType: 'application/json-patch+json' });
	}

	/** `dryRun` for a deletion. It has no body, because the API server would then ignore the query, and delete the object. */
	async dryRunDelete(reference: ObjectReference): Promise<undefined> {
		await this.#try({ verb: 'DELETE', path: await this.locate(reference) });
	}

	/** The path of an object. */
	async locate(reference: ObjectReference): Promise<string> {
		return `${await this.#demandCollection(reference)}/${encodeURIComponent(reference.name)}`;
	}

	/** Asks for the permission only, so the namespace does not have to exist. */
	async mayCreate(reference: ObjectReference): Promise<boolean> {
		const resource = (await this.#findCollection(reference))?.split('/').at(-1) ?? '';
		const [, group = ''] = reference.apiVersion.split('/').reverse();
		const { namespace = '' } = reference;
		return isAllowed(this.#client, { verb: 'create', group, resource, namespace }, this.#signal);
	}

	async #try(call: ApiCall): Promise<KubeObject> {
		const { text } = await this.#client.text({ ...call, path: `${call.path}?dryRun=All` }, this.#signal);
		// An API server returns the object as it would store it.
		return parseExactJson(text) as KubeObject;
	}

	async #demandCollection(reference: Kind & Pick<ObjectReference, 'namespace'>): Promise<string> {
		const collection = await this.#findCollection(reference, reference.namespace);
		if (collection === undefined) {
			throw notServed(reference);
		}
		return collection;
	}

	async #findCollection({ apiVersion, kind }: Kind, namespace?: string): Promise<string | undefined> {
		const root = `/${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion.split('/').map(encodeURIComponent).join('/')}`;
		const discovered = this.#discovered.get(root) ?? this.#get(root);
		this.#discovered.set(root, discovered);
		const resource = itemsOf(await discovered, 'resources').find(
			each => textOf(each, 'kind') === kind && !textOf(each, 'name')?.includes('/'),
		);
		const scope = namespace && fieldOf(resource, 'namespaced') ? `/namespaces/${encodeURIComponent(namespace)}` : '';
		return resource === undefined ? undefined : `${root}${scope}/${textOf(resource, 'name')}`;
	}

	async #get(path: string): Promise<Json | undefined> {
		try {
			// A response of the API server is JSON.
			return parseExactJson((await this.#client.text({ verb: 'GET', path }, this.#signal)).text) as Json;
		} catch (error) {
			if (error instanceof ApiError && error.status === 404) {
				return undefined;
			}
			throw error instanceof SyntaxError ? new ExpectedError(t('The response to {0} is not JSON.', path)) : error;
		}
	}
}

export function notServed({ apiVersion, kind }: Kind): ExpectedError {
	return new ExpectedError(t('The API server does not serve {0} in {1}.', kind, apiVersion));
}
