import assert from 'node:assert/strict';
import { LiveKeys, type LiveChange } from '../../src/app/keys/live-keys.ts';
import { startCluster, type Cluster, type EtcdVersion } from '../support/etcd-cluster.ts';
import { until } from '../support/odd-api-server.ts';

const versions: readonly EtcdVersion[] = ['3.4', '3.5', '3.6', '3.7'];

describe('The keys of a running cluster', function () {
	this.timeout(120_000);
	let cluster: Cluster | undefined;
	let keys: LiveKeys | undefined;

	afterEach(async () => {
		keys?.close();
		await cluster?.close();
	});

	for (const version of versions) {
		it(`are listed and watched with etcd ${version} over TLS, without missing a change while the member restarts`, async () => {
			cluster = await startCluster({ version, size: 1, tls: true });
			const put = (key: string, value: string) => cluster?.etcdctl(['put', key, value]);
			await put('/app/config', 'v1');
			await put('/app/deep/a', 'a');
			await put('/app/deep/b', 'b');
			const client = await cluster.pki?.issue('reader', { usages: ['clientAuth'] });
			assert.ok(client && cluster.pki);
			const files = { caFile: cluster.pki.ca.cert, certFile: client.cert, keyFile: client.key };
			keys = await LiveKeys.open({ name: '', endpoints: cluster.endpoints, ...files }, {}, 20_000);
			assert.deepEqual(await keys.page('/app/'), {
				rows: [
					{ kind: 'key', name: '/app/config' },
					{ kind: 'folder', name: '/app/deep/', keys: 2 },
				],
				next: undefined,
			});
			const changes: LiveChange[] = [];
			const host = { onChange: (each: LiveChange) => changes.push(each), onState: () => undefined, onEnd: assert.fail };
			await keys.watch('/app/', true, host, new AbortController().signal);
			await put('/app/config', 'v2');
			await cluster.members[0]?.restart();
			await put('/app/config', 'v3');
			await cluster.etcdctl(['del', '/app/deep/a']);
			await until('the changes after the restart', () => changes.length >= 3, 60_000);
			assert.deepEqual(
				changes.map(({ what, changes: [change] }) => [what, change?.before, change?.after]),
				[
					['changed', 'v1', 'v2'],
					['changed', 'v2', 'v3'],
					['deleted', 'a', undefined],
				],
			);
		});
	}
});
