import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { diagnose } from '../support/command-line.ts';
import { makePki } from '../support/pki.ts';
import { startStaticPodCluster } from '../support/static-pod-cluster.ts';

describe('A diagnosis of the hosts of two clusters', function () {
	this.timeout(60_000);
	let cluster;
	before(async () => {
		cluster = await startStaticPodCluster({ size: 2 });
		// Each host becomes a cluster of one, with a CA of its own.
		for (const { host, manifest, peerUrl } of cluster.members) {
			const { ca } = await makePki(join(cluster.hosts.dir, `pki-${host}`));
			const writeCa = 'mkdir -p /etc/kubernetes/pki/etcd && cat >/etc/kubernetes/pki/etcd/ca.crt';
			await cluster.hosts.run(host, writeCa, readFileSync(ca.cert, 'utf8'));
			await cluster.crash(host);
			await cluster.wipe(host);
			const alone = manifest.replace(/--initial-cluster=\S+/, `--initial-cluster=${host}=${peerUrl}`);
			await cluster.hosts.run(host, 'cd /etc/kubernetes && cat >etcd.yaml && mv etcd.yaml manifests/', alone);
		}
		await cluster.etcdctl(['endpoint', 'health']);
	});
	after(() => cluster?.close());

	it('queries only the first cluster, says so, and advises no change of members', async () => {
		const { configFile, dir } = cluster.hosts;
		const args = ['--ssh', 'cp-1', 'cp-2', '--ssh-config', configFile, '--window', '0'];
		const { report } = await diagnose(args, [], { XDG_STATE_HOME: dir });
		assert.deepEqual(
			report.members.map(({ name }) => name),
			['cp-1'],
		);
		assert.match(String(report.notes), /cp-2 has other CAs than the first host/);
		assert.doesNotMatch(JSON.stringify(report.causes), /member (?:remove|replace)|different clusters/);
	});
});
