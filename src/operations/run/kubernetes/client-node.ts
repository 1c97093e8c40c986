import {
	KubernetesObjectApi,
	PatchStrategy,
	ResponseContext,
	ServerConfiguration,
	wrapHttpLibrary,
} from '@kubernetes/client-node';

/** A request of the library. */
export interface ObjectRequest {
	readonly verb: string;
	readonly path: string;
	readonly body?: string;
	readonly contentType?: string;
}

export interface Manifest {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: { readonly name: string; readonly namespace?: string };
}

type Send = (request: ObjectRequest) => Promise<string>;

/**
 * Creates or updates an object as `kubectl apply --server-side` does, over our connections: `send` returns JSON, or throws. Fields
 * of other owners are never changed. This file is a bundle of its own.
 */
export async function applyObject(object: Manifest, isDryRun: boolean, send: Send): Promise<void> {
	// The library completes the object that it gets.
	const copy = structuredClone(object);
	const dryRun = isDryRun ? 'All' : undefined;
	await apiOver(send).patch(copy, undefined, dryRun, 'quorum', undefined, PatchStrategy.ServerSideApply);
}

export interface Change {
	readonly how: 'create' | 'merge-patch' | 'json-patch';
	readonly target: Manifest;
	/** JSON, sent as it is: the models of the library drop fields that they do not know, and round 64-bit integers. */
	readonly body: string;
	readonly fieldManager: string;
}

/** Creates or patches an object, and returns the JSON of the result. */
export async function changeObject({ how, target, body, fieldManager }: Change, send: Send): Promise<string> {
	let result = '';
	const api = apiOver(async request => {
		if (request.verb === 'GET') {
			return send(request);
		}
		// The library writes names in lower case, but those of roles and bindings can have capitals.
		const name = `/${encodeURIComponent(target.metadata.name)}?`;
		const path = how === 'create' ? request.path : request.path.replace(/\/[^/?]*\?/, () => name);
		result = await send({ ...request, path, body });
		return JSON.stringify(target);
	});
	const strategy = how === 'json-patch' ? PatchStrategy.JsonPatch : PatchStrategy.MergePatch;
	await (how === 'create'
		? api.create(structuredClone(target), undefined, undefined, fieldManager)
		: api.patch(structuredClone(target), undefined, undefined, fieldManager, undefined, strategy));
	return result;
}

function apiOver(send: Send): KubernetesObjectApi {
	const httpApi = wrapHttpLibrary({
		async send(request) {
			const { pathname, search } = new URL(request.getUrl());
			const [body, contentType] = [request.getBody(), request.getHeaders()['Content-Type']];
			const text = await send({
				verb: request.getHttpMethod(),
				path: `${pathname}${search}`,
				...(typeof body === 'string' && { body }),
				...(contentType !== undefined && { contentType }),
			});
			const unused = () => Promise.reject(new Error('The response is text.'));
			const answer = { text: () => Promise.resolve(text), binary: unused, stream: () => null };
			return new ResponseContext(200, { 'content-type': 'application/json' }, answer);
		},
	});
	// `send` adds the address of the server and the credentials.
	const baseServer = new ServerConfiguration('http://server', {});
	return new KubernetesObjectApi({ baseServer, httpApi, middleware: [], authMethods: {} });
}
