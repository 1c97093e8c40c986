import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { renewCertificatesPlan } from '../../src/operations/maintenance/renew-certificates.ts';
import { readClusterState } from '../../src/operations/run/cluster-state.ts';
import { executePlan, resumePlan } from '../../src/operations/run/execute-plan.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { yesHost } from '../support/plans.ts';

const inDays = (days: number): Date => new Date(Date.now() + days * 86_400_000);

describe('The manual renewal of a certificate', function () {
	this.timeout(120_000);
	let etcd: Cluster;

	before(async () => {
		etcd = await startCluster({ size: 1, tls: { server: { notBefore: inDays(-360), notAfter: inDays(5) } } });
	});
	after(() => etcd.close());

	it('is completed only when the member serves a new one', async () => {
		const { ca: caFile, cert: certFile, key: keyFile } = etcd.tls ?? assert.fail();
		const pki = etcd.pki ?? assert.fail();
		const connection = {
			name: '',
			endpoints: etcd.endpoints,
			caFile,
			certFile,
			keyFile,
			access: 'operations',
		} as const;
		const runner = { connection, secrets: {}, folder: join(etcd.dir, 'state') };
		const state = await readClusterState(connection, {}, 20_000, AbortSignal.timeout(20_000));
		const plan = renewCertificatesPlan(state, 'm0');

		const abort = new AbortController();
		const stopWhenWaiting = yesHost({
			signal: abort.signal,
			progress: (_number, _all, _step, message) => void (message && abort.abort()),
		});
		const early = await executePlan(plan, runner, stopWhenWaiting);
		assert.match(JSON.stringify(early), /"cancelled".*serves a certificate that expires on/);

		const renewed = await pki.issue('renewed', { ipAddresses: ['127.0.0.1'], usages: ['serverAuth', 'clientAuth'] });
		copyFileSync(renewed.cert, pki.server.cert);
		copyFileSync(renewed.key, pki.server.key);
		assert.equal((await resumePlan(plan.id, runner, yesHost())).outcome, 'completed');
	});
});
