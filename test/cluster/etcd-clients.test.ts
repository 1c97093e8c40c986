import assert from 'node:assert/strict';
import { diagnose } from '../support/command-line.ts';
import { loadStories, startProxy } from '../servers/fault-matrix/load-incidents.ts';
import { tellStories } from '../servers/fault-matrix/tell-stories.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { freePort } from '../support/ports.ts';

describe('clients and proxies of etcd', function () {
	this.timeout(180_000);
	tellStories(loadStories);

	describe('etcd gateway as the only endpoint', () => {
		let cluster: Cluster;
		before(async () => {
			cluster = await startCluster({ size: 3 });
		});
		after(() => cluster?.close());

		async function through(backends: readonly string[]) {
			const port = await freePort();
			const stop = await startProxy(cluster, 'gateway', port, backends);
			return diagnose(['--endpoints', `http://127.0.0.1:${port}`, '--window', '1s']).finally(stop);
		}

		it('is no fault while a backend works', async () => {
			for (const backends of [cluster.endpoints, [`127.0.0.1:${await freePort()}`, ...cluster.endpoints]]) {
				const { report, code } = await through(backends);
				assert.match(report.summary ?? '', /The cluster is up: .* not queried/);
				assert.equal(code, 0);
			}
		});

		it('is suspected if no backend works', async () => {
			const { stdout, code } = await through([`127.0.0.1:${await freePort()}`]);
			assert.match(stdout, /a proxy that reaches no member/);
			assert.equal(code, 2);
		});
	});
});
