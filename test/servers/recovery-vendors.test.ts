import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { tmpdir } from 'node:os';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { etcdBinaries } from '../support/etcd-binaries.ts';
import { kubernetesBytes, protoBytes } from '../support/protobuf-bytes.ts';
import { runInProcess } from '../support/run-in-process.ts';

describe('A recovery or restore of an etcd that has no plan', () => {
	let cluster: Cluster;
	before(async () => {
		cluster = await startCluster({ size: 1, names: ['cp-1'] });
	});
	after(() => cluster.close());

	async function refusalOf(...args: string[]): Promise<string> {
		const { code, stderr } = await runInProcess([...args, `--endpoints=${cluster.endpoints.join()}`], tmpdir());
		assert.equal(code, 2);
		return stderr;
	}

	it('names the procedure of Talos or of the StatefulSet, without a hosts file', async () => {
		const { etcdctl } = await etcdBinaries('3.6');
		const endpoints = `--endpoints=${cluster.endpoints.join()}`;
		assert.match(await refusalOf('recover', 'run'), /Specify the hosts/);

		const status = protoBytes([7, protoBytes([5, 'Talos (v1.11.0)'])]);
		const input = kubernetesBytes('v1', 'Node', [1, protoBytes([1, 'cp-1'])], [3, status]);
		execFileSync(etcdctl, [endpoints, 'put', '/registry/minions/cp-1'], { input });
		assert.match(await refusalOf('recover', 'run'), /Talos manages this etcd.*disaster-recovery/);
		assert.match(await refusalOf('snapshot', 'restore', 'FILE'), /no plan.*talosctl bootstrap/);

		const [id = ''] = execFileSync(etcdctl, [endpoints, 'member', 'list'], { encoding: 'utf8' }).split(',');
		execFileSync(etcdctl, [endpoints, 'member', 'update', id, '--peer-urls=http://etcd-0.etcd.shop.svc:2380']);
		assert.match(await refusalOf('recover', 'run'), /no plan for this in a StatefulSet/);
	});
});
