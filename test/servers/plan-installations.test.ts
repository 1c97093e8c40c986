import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { readClusterState } from '../../src/operations/run/cluster-state.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { kubernetesBytes, protoBytes } from '../support/protobuf-bytes.ts';

/** A Node as an API server stores it. */
function node(name: string, label: string, kubeletVersion: string, osImage = 'Debian'): Uint8Array {
	const metadata = protoBytes([1, name], [11, protoBytes([1, `node-role.kubernetes.io/${label}`], [2, 'true'])]);
	const status = protoBytes([7, protoBytes([5, osImage], [7, kubeletVersion])]);
	return kubernetesBytes('v1', 'Node', [1, metadata], [3, status]);
}

describe('The installation that a plan finds in real etcd', () => {
	let cluster: Cluster;
	before(async () => {
		cluster = await startCluster({ size: 1, names: ['s1-a1088fe1'] });
	});
	after(() => cluster.close());

	const findAfter = async (key: string, input: Uint8Array) => {
		const { endpoints } = cluster;
		const etcdctl = join(dirname(cluster.member(0).binaries.etcd), 'etcdctl');
		execFileSync(etcdctl, [`--endpoints=${endpoints.join()}`, 'put', key], { input });
		const { installation } = await readClusterState({ name: '', endpoints }, {}, 20_000, new AbortController().signal);
		return installation?.kind === 'rancher' ? installation.program : installation?.kind;
	};

	it('follows the Nodes of the members, and no worker', async () => {
		const [own, worker] = ['/registry/minions/s1', '/registry/minions/a1'];
		assert.equal(await findAfter(worker, node('a1', 'worker', 'v1.34.1', 'Talos (v1.11.0)')), 'unknown');
		assert.equal(await findAfter(own, node('s1', 'etcd', 'v1.34.1+k3s1')), 'k3s');
		assert.equal(await findAfter(own, node('s1', 'etcd', 'v1.34.1+rke2r1')), 'rke2');
		assert.equal(await findAfter(own, node('s1', 'control-plane', 'v1.34.1+k3s1')), 'unknown', 'an external etcd');
		assert.equal(await findAfter(own, node('s1', 'control-plane', 'v1.34.1', 'Talos (v1.11.0)')), 'talos');
		assert.equal(await findAfter('/kubernetes.io/namespaces/openshift-etcd-operator', Buffer.from('k8s')), 'openshift');
	});
});
