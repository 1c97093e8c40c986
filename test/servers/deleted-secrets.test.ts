import assert from 'node:assert/strict';
import { join } from 'node:path';
import { quorum } from '../support/command-line.ts';
import { startSingle, type Cluster } from '../support/etcd-cluster.ts';

describe('a snapshot with a deleted Secret', function () {
	this.timeout(60_000);
	let cluster: Cluster;
	const key = '/registry/secrets/shop/database';

	before(async () => {
		cluster = await startSingle();
		await cluster.etcdctl(['put', '/registry/secrets/shop/kept', 'value']);
		// etcd reuses the first free pages at once.
		for (let index = 0; index < 8; index++) {
			await cluster.etcdctl(['put', `/registry/configmaps/shop/${index}`, 'x'.repeat(20_000)]);
		}
		await cluster.etcdctl(['put', key, 'correct horse'.repeat(1000)]);
		await cluster.etcdctl(['del', '/registry/configmaps/', '--prefix']);
		await cluster.etcdctl(['del', key]);
		await cluster.etcdctl(['compact', '13', '--physical']);
	});
	after(() => cluster?.close());

	const inspect = async (name: string) => {
		const path = join(cluster.dir, name);
		await cluster.etcdctl(['snapshot', 'save', path]);
		return (await quorum(['inspect', path])).stdout.replaceAll(/\s+/g, ' ');
	};

	it('has its value in free pages until a defragmentation', async () => {
		const found = await inspect('before.db');
		assert.match(found, new RegExp(`free pages contain deleted or replaced Secrets, such as ${key}`));
		assert.doesNotMatch(found, /correct horse/);
		await cluster.etcdctl(['defrag']);
		assert.doesNotMatch(await inspect('after.db'), /free pages contain/);
	});
});
