import { fieldOf, type KubeObject } from '../model/kubernetes.ts';
import { decodeText, valueKindOf } from '../storage/format/value-kind.ts';

/** Below its prefix, an API server keeps its address here, with an etcd lease of 15 s. */
export const addressFolder = 'masterleases/';
/** Only a running API server writes these Leases: its own, and those of the controllers. */
export const leaseFolder = 'leases/kube-system/';

/** Each folder above a key can be the `--etcd-prefix` of an API server, also `/`. */
function foldersAbove(key: string): string[] {
	return [...key.matchAll(/\//g)].map(({ index }) => key.slice(0, index + 1));
}

/** A user who is confined to the folder of an application cannot read the keys that would show an API server at `/`. */
export function foldersToGuard(key: string, isConfined = false): string[] {
	return foldersAbove(key).filter(folder => !isConfined || folder !== '/');
}

/** The prefixes of the API servers that can have written this key as their address or as a Lease. */
export function prefixesShownBy(key: string): string[] {
	return foldersAbove(key).filter(folder =>
		[addressFolder, leaseFolder].some(name => key.startsWith(name, folder.length)),
	);
}

/** Whether an API server stores its objects like this. An application can keep a manifest, too, but under a key of its own. */
export function isApiServerObject(key: Uint8Array, value: Uint8Array): boolean {
	const { kind } = valueKindOf(value);
	if (kind !== 'json') {
		return kind === 'kubernetes' || kind === 'encrypted';
	}
	// Valid JSON, of which `fieldOf` accepts any structure.
	const object = JSON.parse(decodeText(value) ?? '') as KubeObject;
	const name = fieldOf(object, 'metadata', 'name');
	const hasType = ['apiVersion', 'kind'].every(field => typeof fieldOf(object, field) === 'string');
	return hasType && typeof name === 'string' && (decodeText(key) ?? '').endsWith(`/${name}`);
}
