import assert from 'node:assert/strict';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { verdictOf } from '../support/command-line.ts';
import { cluster } from './shared-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';

describe('A kubeadm cluster', function () {
	this.timeout(300_000);
	before(() => cluster.start());

	const run = (route: string, ...more: readonly string[]) =>
		cluster.diagnose('--kubeconfig', cluster.kubeconfig, '--route', route, '--window', '1s', ...more);

	for (const [route, check, ...more] of [
		['metrics', 'etcd/file-descriptors-low'],
		['exec', 'etcd/no-leader'],
		['direct', 'etcd/certificate-expires', ...cluster.certificates],
	] as const) {
		it(`answers for every member through its real kubelets: ${route}`, async () => {
			const { report } = await run(route, ...more);
			assert.equal(verdictOf(report, check).verdict, 'passed', verdictOf(report, check).reason);
		});
	}

	it('is operated from a machine that reaches only the API servers', async () => {
		const env = { XDG_STATE_HOME: makeTempDir('operations') };
		const snapshot = join(env.XDG_STATE_HOME, 'snapshot.db');
		const leader = async () => {
			const lines = (await cluster.etcdctl('endpoint', 'status')).split('\n');
			return lines.findIndex(line => /, true, false, \d+, /.test(line)) + 1;
		};
		const operate = async (...operation: readonly string[]) => {
			const { code, stdout, stderr } = await cluster.operate(env, ...operation);
			assert.equal(code, 0, `${operation[0]}\n${stdout}\n${stderr}`);
		};
		await operate('snapshot', 'save', snapshot);
		assert.ok(statSync(snapshot).size > 100_000);
		// This also moves the leader.
		await operate('defrag');
		const successor = `cp${((await leader()) % 3) + 1}`;
		await operate('move-leader', successor);
		assert.equal(`cp${await leader()}`, successor);
	});

	it('is not recovered while it is healthy: refused five times out of five', async () => {
		const folder = makeTempDir('recovery');
		for (let attempt = 1; attempt <= 5; attempt++) {
			const options = ['recover', 'run', '--hosts', cluster.hosts, '--dry-run'];
			const { code, stderr } = await cluster.quorum({ XDG_STATE_HOME: folder }, ...options);
			assert.match(stderr, /The cluster has quorum, there is nothing to recover/);
			assert.equal(code, 2);
		}
	});
});
