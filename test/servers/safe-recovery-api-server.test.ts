import assert from 'node:assert/strict';
import { startOn } from '../support/kube-apiserver.ts';
import { until } from '../support/operations.ts';
import { close, complete, missingOf, orders, recover, start, stop } from '../support/recovery-scene.ts';

describe('A recovery keeps each acknowledged key, or names it as a loss', function () {
	this.timeout(480_000);
	afterEach(close);

	it('has you stop an API server on another machine, which then serves what etcd has', async () => {
		const cluster = await start();
		const storage = { endpoints: cluster.members.map(({ clientUrl }) => clientUrl), close: async () => undefined };
		const flags = ['--advertise-address=192.0.2.7', '--endpoint-reconciler-type=lease'];
		const server = await startOn(storage, { flags });
		const create = (name: string): Promise<void> =>
			server.create({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace: 'default' } });
		try {
			const hasLease = async (): Promise<boolean> =>
				(await missingOf(['/registry/masterleases/192.0.2.7'])).length === 0;
			await until(hasLease, 'the lease of the API server');
			await stop('cp-1');
			await cluster.etcdctl(['endpoint', 'health'], ['cp-2', 'cp-3']);
			await server.restart();
			for (const name of orders) await create(name);
			await Promise.all(['cp-2', 'cp-3'].map(host => cluster.host(host).kill()));

			const first = await recover('--lost', 'cp-2', '--lost', 'cp-3');
			assert.match(first.stderr, /Stopped at step "Stop all API servers"/);
			await server.stop();
			const printed = await complete(first);
			assert.match(printed, /cannot stop the API servers at 192\.0\.2\.7/);
			assert.match(printed, /Writes that exist only on cp-., cp-./);
			await server.start();
			await create('later');
			const cached = await server.request('GET', '/api/v1/namespaces/default/configmaps');
			assert.deepEqual(JSON.stringify(cached).match(/orders-\d+|later/g), ['later']);
		} finally {
			await server.close();
		}
	});
});
