import type { Database } from './database.ts';
import { decodeKubernetes } from './kubernetes-object.ts';
import { changesOf } from './stored-keys.ts';

/** One of the first objects that an API server creates, under the default prefix. */
export const firstNamespaceKey = '/registry/namespaces/kube-system';

/** Changes are stored in chronological order, so the object is not searched beyond this number. */
const maxChanges = 20_000;

const decoder = new TextDecoder();

/** When Kubernetes created the namespace kube-system, and so this cluster; undefined if it is not readable. */
export function clusterCreatedAt(database: Database): string | undefined {
	let seen = 0;
	for (const { key, value } of changesOf(database)) {
		if (key.length === firstNamespaceKey.length && decoder.decode(key) === firstNamespaceKey) {
			return createdAtOf(value);
		}
		if (++seen === maxChanges) {
			break;
		}
	}
	return undefined;
}

export function createdAtOf(value: Uint8Array): string | undefined {
	const { metadata } = Object(decodeKubernetes(value)?.object) as { readonly metadata?: unknown };
	const { creationTimestamp } = Object(metadata) as { readonly creationTimestamp?: unknown };
	return typeof creationTimestamp === 'string' ? creationTimestamp : undefined;
}
