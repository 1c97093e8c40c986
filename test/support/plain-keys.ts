import assert from 'node:assert/strict';

// Writes and lists keys of a member without TLS through its JSON gateway, which is much cheaper than a process of etcdctl.

interface Reachable {
	readonly clientUrl: string;
}

async function post({ clientUrl }: Reachable, path: string, request: object) {
	const options = { method: 'POST', body: JSON.stringify(request), headers: { connection: 'close' } };
	const response = await fetch(`${clientUrl}/v3/kv/${path}`, { ...options, signal: AbortSignal.timeout(30_000) });
	const text = await response.text();
	assert.ok(response.ok, `${clientUrl}: ${text}`);
	return JSON.parse(text);
}

/** One revision for each key. */
export async function putKeys(member: Reachable, keys: readonly string[]): Promise<void> {
	for (const key of keys) await post(member, 'put', { key: btoa(key), value: btoa('value') });
}

/** The keys below `/` in the member's own copy. */
export async function keysAt(member: Reachable): Promise<string[]> {
	const request = { key: btoa('/'), range_end: btoa('0'), keys_only: true, serializable: true };
	const { kvs = [] } = await post(member, 'range', request);
	return kvs.map(({ key }) => atob(key));
}
