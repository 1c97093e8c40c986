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
