import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { appendFileSync, copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { diagnose, quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';

describe('Advice that needs a decision, on real etcd', () => {
	let cluster: Cluster;
	afterEach(() => cluster.close());

	it('names an expired CA, and its steps let clients connect again @release', async () => {
		const notAfter = new Date(Date.now() + 10_000);
		cluster = await startCluster({ size: 3, tls: { ca: { notAfter } } });
		const { pki, tls, dir, members, endpoints } = cluster;
		assert.ok(pki && tls);
		await cluster.etcdctl(['put', 'kept', 'yes']);
		await sleep(notAfter.getTime() + 1000 - Date.now());
		const args = ['--endpoints', endpoints.join(), '--window', '0'];
		args.push('--cacert', tls.ca, '--cert', tls.cert, '--key', tls.key);
		const { report } = await diagnose(args);
		const [cause, ...others] = report.causes;
		assert.match(report.summary ?? '', /cannot open new connections .* the CA certificate "CN=etcd-ca" expired on/);
		assert.deepEqual([cause?.cause, others], ['etcd/ca-expired', []]);
		assert.doesNotMatch((await quorum(['diagnose', ...args])).stdout, /kubeadm|static pod|server certificate/);

		const env = { PATH: process.env['PATH'], CA_CERT: pki.ca.cert, CA_KEY: pki.ca.key };
		execFileSync('sh', ['-c', cause?.steps[0]?.commands?.[0] ?? 'false'], { cwd: dir, env, stdio: 'pipe' });
		copyFileSync(join(dir, readdirSync(dir).find(name => /^ca-.*\.crt$/.test(name)) ?? ''), pki.ca.cert);
		for (const member of members) {
			await member.stop();
			member.launch();
		}
		await Promise.all(members.map(member => member.ready()));
		assert.match(await cluster.etcdctl(['get', 'kept']), /yes/);
		assert.match((await diagnose(args)).report.summary ?? '', /The cluster is up: 3 of 3 members are healthy/);
	}).timeout(90_000);

	it('names an expired intermediate CA, wherever the client gets it from @release', async () => {
		const notAfter = new Date(Date.now() + 6000);
		cluster = await startCluster({ size: 1, tls: { hasRoot: true, ca: { notAfter } } });
		const { pki, tls, dir, endpoints } = cluster;
		assert.ok(pki?.root && tls);
		const bundle = join(dir, 'bundle.crt');
		writeFileSync(bundle, readFileSync(pki.root.cert, 'utf8') + readFileSync(pki.ca.cert, 'utf8'));
		await sleep(notAfter.getTime() + 1000 - Date.now());
		for (const caFile of [pki.ca.cert, bundle, pki.root.cert]) {
			// etcd reads its certificate at each handshake, and then sends the intermediate one.
			if (caFile === pki.root.cert) appendFileSync(pki.server.cert, readFileSync(pki.ca.cert));
			const access = ['--cacert', caFile, '--cert', tls.cert, '--key', tls.key];
			const { report } = await diagnose(['--endpoints', endpoints.join(), '--window', '0', ...access]);
			const [cause, ...others] = report.causes;
			assert.match(report.summary ?? '', /the CA certificate "CN=etcd-ca" expired on/, caFile);
			assert.deepEqual([cause?.cause, others], ['etcd/ca-expired', []]);
			assert.match(cause?.steps[0]?.text ?? '', /^Have "CN=root-ca" issue this CA certificate again/);
			assert.match(cause?.steps[1]?.text ?? '', /each server and client certificate file that contains it/);
		}
	}).timeout(60_000);

	it('says which of two databases has writes that the other lacks @release', async () => {
		cluster = await startCluster({ size: 1 });
		const save = async (name: string) => {
			await cluster.etcdctl(['snapshot', 'save', join(cluster.dir, name)]);
			return join(cluster.dir, name);
		};
		const lastLine = async (a: string, b: string) =>
			(await quorum(['inspect', a, 'diff', b])).stderr.trimEnd().split('\n').at(-1) ?? '';
		await cluster.etcdctl(['put', 'a', '1']);
		const old = await save('old.db');
		await cluster.etcdctl(['put', 'b', '2']);
		const newer = await save('newer.db');
		const verdict = `${newer} has writes that ${old} lacks, and ${old} has none that ${newer} lacks.`;
		assert.deepEqual([await lastLine(old, newer), await lastLine(newer, old)], [verdict, verdict]);

		await cluster.etcdctl(['compact', '--physical', '3']);
		assert.match(
			await lastLine(await save('compacted.db'), old),
			/compacted\.db has later writes, .* not known whether/,
		);

		await using other = {
			cluster: await startCluster({ size: 1 }),
			[Symbol.asyncDispose]: () => other.cluster.close(),
		};
		await other.cluster.etcdctl(['put', 'a', 'own']);
		await other.cluster.etcdctl(['snapshot', 'save', join(cluster.dir, 'own.db')]);
		assert.match(await lastLine(newer, join(cluster.dir, 'own.db')), /^Each side has data that the other lacks.* 1\.$/);
	}).timeout(60_000);
});
