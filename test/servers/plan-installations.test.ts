import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { readClusterState } from '../../src/operations/run/cluster-state.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { kubernetesBytes, protoBytes } from '../support/protobuf-bytes.ts';
import { runInProcess } from '../support/run-in-process.ts';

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

describe('Real etcd with the CA and the names of K3s or RKE2, and without Nodes', () => {
	let cluster: Cluster;
	before(async () => {
		const names = ['s1-a1088fe1', 's2-35a44c52', 's3-1fa1cc15'];
		cluster = await startCluster({ names, tls: { ca: { commonName: 'etcd-server-ca@1751528860' } } });
	});
	after(() => cluster.close());

	it('is left to a plan, but a diagnosis advises no member by hand @release', async () => {
		const { dir, ca, client } = cluster.pki ?? assert.fail();
		const tls = [`--cacert=${ca.cert}`, `--cert=${client.cert}`, `--key=${client.key}`];
		const run = (...args: string[]) => runInProcess([...args, `--endpoints=${cluster.endpoints.join()}`, ...tls], dir);
		const plan = await run('member', 'add', 's4', cluster.member(0).clientUrl, '--dry-run');
		assert.equal(plan.code, 0, plan.stderr);
		await cluster.member(2).stop();
		// With named checks, it does not go on to read this machine.
		const { stdout } = await run('diagnose', '--check=etcd/member-unreachable', '--format=json');
		const causes = JSON.stringify(JSON.parse(stdout).causes);
		assert.match(causes, /K3s or RKE2.*systemctl start --no-block k3s/);
		assert.doesNotMatch(causes, /member (?:add|replace)/);
	});
});

describe('Real etcd with --peer-auto-tls', () => {
	let cluster: Cluster;
	before(async () => {
		const withoutFiles = ['cert-file', 'key-file', 'trusted-ca-file'].map(flag => `--peer-${flag}=`);
		cluster = await startCluster({
			tls: true,
			flags: [...withoutFiles, '--peer-client-cert-auth=false', '--peer-auto-tls'],
		});
	});
	after(() => cluster.close());

	it('gets the general steps for a member that is down, although its issuer is that of Talos', async () => {
		const { dir, ca, client } = cluster.pki ?? assert.fail();
		await cluster.member(2).stop();
		const tls = [`--cacert=${ca.cert}`, `--cert=${client.cert}`, `--key=${client.key}`];
		const asked = [
			'--check=etcd/member-unreachable',
			'--check=etcd/peer-url-unusable',
			'--window=0',
			'--format=json',
			'--record=recording.json',
		];
		const { stdout } = await runInProcess(
			['diagnose', `--endpoints=${cluster.endpoints.join()}`, ...tls, ...asked],
			dir,
		);
		assert.match(readFileSync(join(dir, 'recording.json'), 'utf8'), /"issuer":"O=etcd"/);
		const causes = JSON.stringify(JSON.parse(stdout).causes);
		assert.match(causes, /Start .*m2/);
		assert.doesNotMatch(causes, /talos/i);
	});
});
