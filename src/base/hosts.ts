/** Host of a URL in lower case, without the brackets of IPv6; empty if the URL is invalid. */
export function hostOf(url: string): string {
	return (URL.parse(url)?.hostname ?? '').replace(/^\[|\]$/g, '');
}

/** Whether only this machine can reach the URL. */
export function isLoopback(url: string): boolean {
	const host = hostOf(url);
	const isSocket = /^unixs?:/.test(url);
	return (
		isSocket || host === 'localhost' || host.endsWith('.localhost') || /^127(\.\d+){3}$/.test(host) || host === '::1'
	);
}

/** Whether an address of an interface tells its machine from others. Loopback and link-local addresses do not. */
export function isOwnAddress(address: string): boolean {
	return !/^(?:127\.|::1$|fe80:)/.test(address);
}

/** Whether the host is a wildcard listen address (`0.0.0.0` or `[::]`), which clients cannot connect to. */
export function isUnspecified(url: string): boolean {
	return ['0.0.0.0', '::'].includes(hostOf(url));
}

/** Whether a client can connect to the URL: not to a Unix socket, and not to an address with a zone. */
export function isHttp(url: string): boolean {
	return /^https?:$/.test(URL.parse(url)?.protocol ?? '') && hostOf(url) !== '';
}

export function isPlain(url: string): boolean {
	return URL.parse(url)?.protocol === 'http:';
}

/** Normalizes an address: `0:0:0:0:0:0:0:1` becomes `::1`. */
export function canonicalHost(host: string): string {
	const bare = host.replace(/^\[|\]$/g, '').toLowerCase();
	return bare.includes(':') ? hostOf(`http://[${bare}]`) || bare : bare;
}

/** Go clients, including etcd's, use only subject alternative names and ignore the common name. A `*` matches one label. */
export function isNamed(host: string, names: readonly string[]): boolean {
	return names
		.map(canonicalHost)
		.some(name => name === host || (name.startsWith('*.') && name.slice(1) === host.replace(/^[^.]+/, '')));
}
