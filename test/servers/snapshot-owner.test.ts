import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { quorum } from '../released/release.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { makeTempDir } from '../support/temp-dir.ts';

describe('Two clusters that save a snapshot to one path', function () {
	this.timeout(60_000);
	const clusters: Cluster[] = [];
	before(async () => {
		clusters.push(await startCluster({ size: 1 }));
		clusters.push(await startCluster({ size: 1 }));
	});
	after(() => Promise.all(clusters.map(cluster => cluster.close())));

	it('keep the file and the record of the first, and the second fails', async () => {
		const home = makeTempDir('owner');
		const save = async ({ endpoints }) => {
			const command = `snapshot save daily --endpoints ${endpoints}`;
			const [, id] = /Cluster ID: `(\w+)`/.exec((await quorum(home, `${command} --dry-run`)).stdout) ?? [];
			return quorum(home, `${command} --yes --cluster ${id}`);
		};
		const stored = async () => [
			readFileSync(join(home, 'daily')),
			(await quorum(home, 'snapshot list --format json')).stdout,
		];
		const first = await save(clusters[0]);
		assert.equal(first.code, 0, first.stderr);
		const saved = await stored();
		assert.match(String(saved[1]), /"state":"good"/);
		const second = await save(clusters[1]);
		assert.equal(second.code, 2);
		assert.match(second.stderr, /daily already exists/);
		assert.deepEqual(await stored(), saved);
	});
});
