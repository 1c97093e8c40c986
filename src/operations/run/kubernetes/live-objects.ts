import { ExpectedError } from '../../../base/errors.ts';
import { parseExactJson } from '../../../base/formats/exact-json.ts';
import { t } from '../../../base/localize.ts';
import { ApiError, type ApiClient } from '../../../kubernetes/client/api-client.ts';
import { isAllowed } from '../../../kubernetes/client/reviews.ts';
import {
	fieldOf,
	itemsOf,
	textOf,
	type Json,
	type KubeObject,
	type ObjectReference,
} from '../../../model/kubernetes.ts';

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

	/** Sends the JSON of an object through validation and admission, without storing it. Throws `ApiError` if it is rejected. */
	async dryRun(reference: ObjectReference, body: string): Promise<void> {
		const collection = await this.#findCollection(reference, reference.namespace);
		if (collection === undefined) {
			throw notServed(reference);
		}
		await this.#client.text({ verb: 'POST', path: `${collection}?dryRun=All`, body }, this.#signal);
	}

	/** Asks for the permission only, so the namespace does not have to exist. */
	async mayCreate(reference: ObjectReference): Promise<boolean> {
		const resource = (await this.#findCollection(reference))?.split('/').at(-1) ?? '';
		const [, group = ''] = reference.apiVersion.split('/').reverse();
		const { namespace = '' } = reference;
		return isAllowed(this.#client, { verb: 'create', group, resource, namespace }, this.#signal);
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
