import assert from 'node:assert/strict';
import { join } from 'node:path';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { clusterIdOf, until } from '../support/operations.ts';

const MiB = 1024 ** 2;

describe('Plans on client ports that serve only gRPC', () => {
	let cluster: Cluster;
	let id: string;

	before(async () => {
		cluster = await startCluster({ grpcOnly: true, tls: true, quotaBytes: 4 * MiB });
		id = await clusterIdOf(cluster);
	});
	after(() => cluster.close());

	const env = () => ({ XDG_STATE_HOME: join(cluster.dir, 'state') });
	const run = (...args: string[]) => {
		const { ca = '', cert = '', key = '' } = cluster.tls ?? {};
		const flags = ['--endpoints', cluster.member(0).clientUrl, '--cacert', ca, '--cert', cert, '--key', key];
		return quorum([...args, ...flags], env());
	};
	const print = async (...args: string[]) => {
		const { code, stdout, stderr } = await run(...args);
		assert.equal(code, 0, stdout + stderr);
		return stdout;
	};
	const apply = (...args: string[]) => print(...args, '--unlock', '--yes', '--cluster', id);

	it('list the members with their leader', async () => {
		const list = await print('member', 'list');
		assert.deepEqual(list.match(/leader|follower/g)?.sort(), ['follower', 'follower', 'leader'], list);
	});

	it('save a snapshot', async () => {
		const file = join(cluster.dir, 'saved.db');
		await apply('snapshot', 'save', file);
		assert.ok((await quorum(['snapshot', 'list'], env())).stdout.includes(file));
	});

	it('resolve NOSPACE', async () => {
		await assert.rejects(cluster.fill({ bytes: 16 * MiB, keys: 1 }), /space exceeded/);
		await until(async () => (await run('alarm', 'list')).stdout.includes('NOSPACE'), 'the alarm');
		await apply('alarm', 'resolve');
		assert.equal(await cluster.etcdctl(['alarm', 'list']), '');
		await cluster.etcdctl(['put', 'after', 'alarm']);
	});
});
