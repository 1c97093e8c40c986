import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { run } from '../../scripts/setup/exec.mjs';
import { diagnose, verdictOf } from '../support/command-line.ts';
import { startKubeApiServer, type KubeApiServer } from '../support/kube-apiserver.ts';

const check = 'kubernetes/cache-newer-than-etcd';

describe('An API server whose etcd is restored without a higher revision', function () {
	this.timeout(180_000);
	let server: KubeApiServer;

	before(async () => {
		server = await startKubeApiServer();
	});
	after(() => server?.close());

	const reportNow = async () => (await diagnose(['--kubeconfig', server.kubeconfig(), '--window', '0'])).report;

	it('is the first cause until it is restarted', async () => {
		const metadata = { name: 'kube-scheduler', namespace: 'kube-system' };
		const path = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler';
		const lease = {
			apiVersion: 'coordination.k8s.io/v1',
			kind: 'Lease',
			metadata,
			spec: { holderIdentity: 'cp-1', leaseDurationSeconds: 15, renewTime: '2020-01-01T00:00:00.000000Z' },
		};
		const snapshot = join(server.dir, 'snapshot.db');
		await server.create(lease);
		await server.etcd.etcdctl(['snapshot', 'save', snapshot]);
		await server.etcd.fill({ bytes: 5000, valueBytes: 10 });
		await server.request('DELETE', path);
		await server.create(lease);
		assert.equal(verdictOf(await reportNow(), check).verdict, 'passed');

		const member = server.etcd.member(0);
		const { name, peerUrl, dataDir, binaries } = member;
		await member.kill();
		rmSync(dataDir, { recursive: true });
		const flags = [
			`--name=${name}`,
			`--initial-cluster=${name}=${peerUrl}`,
			`--initial-advertise-peer-urls=${peerUrl}`,
		];
		await run(binaries.etcdutl ?? '', ['snapshot', 'restore', snapshot, `--data-dir=${dataDir}`, ...flags]);
		member.launch();
		await member.ready();
		while ((await server.request('GET', path)).status !== 200) await setTimeout(200);
		const report = await reportNow();
		assert.match(report.summary ?? '', /^The cache of the API server is newer than etcd/, report.summary);

		await server.restart();
		assert.equal(verdictOf(await reportNow(), check).verdict, 'passed');
	});
});
