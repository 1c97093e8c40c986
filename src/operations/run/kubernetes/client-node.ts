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

/**
 * Creates or updates an object as `kubectl apply --server-side` does, over our connections: `send` returns JSON, or throws. Fields
 * of other owners are never changed. This file is a bundle of its own.
 */
export async function applyObject(
	object: Manifest,
	isDryRun: boolean,
	send: (request: ObjectRequest) => Promise<string>,
): Promise<void> {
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
	const api = new KubernetesObjectApi({ baseServer, httpApi, middleware: [], authMethods: {} });
	// The library completes the object that it gets.
	const copy = structuredClone(object);
	const dryRun = isDryRun ? 'All' : undefined;
	await api.patch(copy, undefined, dryRun, 'quorum', undefined, PatchStrategy.ServerSideApply);
}
