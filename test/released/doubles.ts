import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Memento } from 'vscode';

const uid = 'released';

/** Where Quorum stores the events of the API server double. */
export const eventsFile = `state/quorum/events/${createHash('sha256').update(uid).digest('hex').slice(0, 32)}.jsonl`;

export interface ApiServerDouble {
	readonly url: string;
	readonly kubeconfig: string;
	close(): void;
}

/** A double of an API server without objects. As an endpoint of etcd, it is a member that does not answer. */
export async function startApiServerDouble(): Promise<ApiServerDouble> {
	const server = createServer(({ url = '' }, response) => {
		response.setHeader('content-type', 'application/json');
		response.end(JSON.stringify(answerTo(url.replace(/\?.*/, ''))));
	});
	await once(server.listen(0, '127.0.0.1'), 'listening');
	const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
	const kubeconfig = JSON.stringify({
		apiVersion: 'v1',
		kind: 'Config',
		'current-context': 'lab',
		users: [{ name: 'lab', user: {} }],
		clusters: [{ name: 'lab', cluster: { server: url } }],
		contexts: [{ name: 'lab', context: { cluster: 'lab', user: 'lab' } }],
	});
	return { url, kubeconfig, close: () => void server.close() };
}

function answerTo(path: string): object {
	const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kube-system', uid } };
	if (path.startsWith('/version')) {
		return { major: '1', minor: '35', gitVersion: 'v1.35.1' };
	}
	if (path.endsWith('/namespaces/kube-system')) {
		return namespace;
	}
	const items = path.endsWith('/namespaces') ? [namespace] : [];
	return { apiVersion: 'v1', kind: 'List', metadata: { resourceVersion: '1' }, items };
}

/** A double of VS Code's global state that keeps its values in `values`. */
export function stateDouble(values: Record<string, unknown>): Memento {
	return {
		keys: () => Object.keys(values),
		get: (key: string, fallback?: unknown) => (key in values ? values[key] : fallback),
		update: async (key, value) => void (values[key] = value),
	};
}
