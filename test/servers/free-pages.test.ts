import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { openDatabase } from '../../src/storage/format/database.ts';
import { readerOf } from '../../src/storage/format/reader.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { backupHistory } from '../support/kubernetes-backup.ts';

describe('a snapshot after a deletion and a compaction', function () {
	this.timeout(60_000);
	const key = '/registry/configmaps/shop/prices';
	const prices = {
		apiVersion: 'v1',
		kind: 'ConfigMap',
		metadata: { name: 'prices', namespace: 'shop' },
		data: { list: `${'p'.repeat(70_000)}last-price` },
	};
	let cluster: Cluster;
	let snapshot = '';

	before(async () => {
		cluster = await startCluster({ size: 1 });
		snapshot = join(cluster.dir, 'snapshot.db');
		await cluster.etcdctl(['put', '/registry/namespaces/shop', '{}']);
		// etcd reuses free pages at once. Each of these transactions leaves others, and some a copy of the ConfigMap.
		for (let index = 0; index < 10; index++) {
			await cluster.etcdctl(index === 5 ? ['put', key, JSON.stringify(prices)] : ['put', 'filler', 'x'.repeat(20_000)]);
			await cluster.etcdctl(['snapshot', 'save', snapshot]);
		}
		await cluster.etcdctl(['del', key]);
		await cluster.etcdctl(['put', 'filler', 'x']);
		await cluster.etcdctl(['compact', await cluster.revision(), '--physical']);
		await cluster.etcdctl(['snapshot', 'save', snapshot]);
	});
	after(() => cluster?.close());

	it('has the object in a free page, and says so', async () => {
		const list = await quorum(['undelete', snapshot]);
		assert.match(list.stdout, /^before .* ConfigMap\/shop\/prices \(from a free page\)$/m);
		const { stdout } = await quorum(['undelete', snapshot, 'cm', 'shop/prices']);
		assert.match(stdout, /^# From a free page/m);
		assert.deepEqual(parse(stdout), prices);
		assert.match((await quorum(['history', snapshot, 'cm', 'shop/prices'])).stdout, /created \(from a free page\)/);
	});

	it('does not show the object as existing', () => {
		const history = backupHistory(readFileSync(snapshot));
		assert.equal(history.at(key, history.newest), undefined);
	});

	it('does not offer a value if a part of it was overwritten', async () => {
		const bytes = readFileSync(snapshot);
		const pageSize = openDatabase(readerOf(bytes))?.pages.pageSize ?? NaN;
		for (let at = bytes.indexOf('last-price'); at >= 0; at = bytes.indexOf('last-price', at + 1)) {
			// Like bbolt, when it uses the page again.
			const id = Math.floor(at / pageSize);
			bytes.writeBigUInt64LE(BigInt(id), id * pageSize);
		}
		writeFileSync(`${snapshot}.reused`, bytes);
		const { code, stdout } = await quorum(['undelete', `${snapshot}.reused`]);
		assert.deepEqual({ code, stdout }, { code: 0, stdout: '' });
		// The same bytes as a Secret are still a leak. The key keeps its length.
		const asSecret = bytes.toString('latin1').replaceAll(key, '/registry/secrets/shop/db-prices');
		writeFileSync(`${snapshot}.secret`, asSecret, 'latin1');
		assert.match((await quorum(['inspect', `${snapshot}.secret`])).stdout, /deleted-secrets-readable/);
	});
});
