import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serveBackup, type ServedBackup } from '../../../../src/backup/node/serve-backup.ts';
import { backupBytes, beforeDeletion, canary } from '../../../support/kubernetes-backup.ts';
import { runInProcess } from '../../../support/run-in-process.ts';

interface Table {
	readonly columnDefinitions: readonly { readonly name: string; readonly priority: number }[];
	readonly rows: readonly { readonly cells: readonly unknown[] }[];
}

describe('quorum serve', () => {
	const folder = mkdtempSync(join(tmpdir(), 'quorum-serve-'));
	const file = join(folder, 'snapshot.db');
	let served: ServedBackup;
	let url = '';

	before(async () => {
		writeFileSync(file, backupBytes);
		served = await serveBackup(file, [String(beforeDeletion)], new AbortController().signal);
		url = /http:[^"]+/.exec(served.kubeconfig)?.[0] ?? '';
	});
	after(() => {
		served.close();
		rmSync(folder, { recursive: true });
	});

	async function table(path: string): Promise<readonly (readonly unknown[])[]> {
		const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';
		// What was asked for.
		const { columnDefinitions, rows } = (await (await fetch(`${url}${path}`, { headers: { accept } })).json()) as Table;
		return [columnDefinitions.map(({ name }) => name), ...rows.map(({ cells }) => cells)];
	}

	it('returns tables like an API server, with ages at that time', async () => {
		const [head, row] = await table('/apis/apps/v1/namespaces/shop-system/deployments');
		assert.deepEqual(head, [
			...['Name', 'Ready', 'Up-to-date', 'Available', 'Age'],
			...['Containers', 'Images', 'Selector'],
		]);
		assert.deepEqual(row, [
			...['billing', '2/2', 2, 2, '3m26s', 'billing'],
			...['registry.k8s.io/billing/billing:v1.14.2', 'k8s-app=kube-dns'],
		]);
		const [, node] = await table('/api/v1/nodes');
		assert.deepEqual(node?.slice(0, 6), ['cp1', 'Ready', 'control-plane', '3m29s', 'v1.36.3', '10.77.0.11']);
		const [, pod] = await table('/api/v1/namespaces/kube-system/pods?fieldSelector=metadata.name=etcd-cp1');
		assert.deepEqual(pod?.slice(0, 4), ['etcd-cp1', '1/1', 'Running', '0']);
	});

	it('has a context for each moment', async () => {
		const urls = [...served.kubeconfig.matchAll(/http:[^"]+/g)].map(([each]) => each);
		const found = await Promise.all(urls.map(each => fetch(`${each}/api/v1/namespaces/shop-system`)));
		assert.deepEqual(
			served.moments.map(({ name }, index) => [name, found[index]?.status]),
			[
				[`@${beforeDeletion}`, 200],
				['latest', 404],
			],
		);
	});

	it('keeps a watch open: nothing changes', async () => {
		const end = new AbortController();
		const watch = await fetch(`${url}/api/v1/pods?watch=true&resourceVersion=1`, { signal: end.signal });
		assert.equal(watch.status, 200);
		end.abort();
	});

	it('allows clients to read, and nothing else', async () => {
		const isAllowed = async (body: string) => {
			const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews';
			const answer = await fetch(`${url}${path}`, { method: 'POST', body });
			// What was asked for.
			return ((await answer.json()) as { readonly status: { readonly allowed: boolean } }).status.allowed;
		};
		const json = (verb: string) => JSON.stringify({ spec: { resourceAttributes: { verb, resource: 'pods' } } });
		// The start of `resourceAttributes`: an empty namespace, then the verb.
		const protobuf = (verb: string) => `k8s\0\n\0\x12${String.fromCharCode(verb.length)}${verb}\x1a\0"\x04pods`;
		for (const form of [json, protobuf]) {
			assert.deepEqual(await Promise.all(['list', 'watch', 'delete'].map(verb => isAllowed(form(verb)))), [
				...[true, true, false],
			]);
		}
	});

	it('names the option that Helm needs', async () => {
		const path = '/api/v1/secrets?labelSelector=name%3Dshop%2Cowner%3Dhelm';
		assert.match(await (await fetch(`${url}${path}`)).text(), /Start quorum serve with --show-secrets/);
		const open = await serveBackup(file, [], new AbortController().signal, { showSecrets: true });
		try {
			const [shown = ''] = /http:[^"]+/.exec(open.kubeconfig) ?? [];
			assert.equal((await fetch(`${shown}${path}`)).status, 200);
			assert.ok((await (await fetch(`${shown}/api/v1/secrets`)).text()).includes(btoa(canary)));
		} finally {
			open.close();
		}
	});

	it('rejects changes with an error', async () => {
		for (const method of ['POST', 'PUT', 'PATCH', 'DELETE']) {
			const answer = await fetch(`${url}/api/v1/namespaces/default`, { method });
			assert.equal(answer.status, 405);
			assert.match(await answer.text(), /This is a backup\. It can be read but not changed\./);
		}
	});

	it('requires the token in its URL', async () => {
		const { origin, pathname } = new URL(url);
		assert.equal(new URL(url).hostname, '127.0.0.1');
		assert.ok(pathname.length > 32);
		const other = pathname.replace(/^\/./, first => (first === '/0' ? '/1' : '/0'));
		for (const path of ['/api/v1/secrets', '/latest/api/v1/secrets', `${other}/api/v1/secrets`]) {
			const answer = await fetch(`${origin}${path}`);
			assert.equal(answer.status, 401);
		}
	});

	it('hides the values of Secrets in every format', async () => {
		const forms = ['application/json', 'application/json;as=Table;v=v1;g=meta.k8s.io'];
		for (const accept of forms) {
			const answer = await fetch(`${url}/api/v1/secrets?includeObject=Object`, { headers: { accept } });
			const text = await answer.text();
			assert.match(text, /bootstrap-token/);
			assert.ok(!text.includes(btoa(canary)) && !text.includes(canary));
		}
	});

	it('does not replace a file of the user', async () => {
		const own = join(folder, 'config');
		writeFileSync(own, 'mine');
		const { code, stderr } = await runInProcess(['serve', file, '--output', own], folder);
		assert.equal(code, 2);
		assert.match(stderr, /already exists/);
		assert.equal(readFileSync(own, 'utf8'), 'mine');
	});
});
