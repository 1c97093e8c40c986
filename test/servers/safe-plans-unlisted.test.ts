import assert from 'node:assert/strict';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { etcdVersions } from '../../scripts/setup/etcd.mjs';
import { Administrator } from '../support/administrator.ts';
import { diagnose, quorum, verdictOf } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { Writer } from '../support/load.ts';

describe('A cluster in which one value of a member is damaged', () => {
	let cluster: Cluster;
	let admin: Administrator;
	const get = (key: string) => quorum(['keys', 'get', key, '--endpoints', cluster.endpoints.join()]);
	const dryRun = (...words: string[]) => admin.start([...words, '--dry-run']);

	before(async () => {
		cluster = await startCluster();
		admin = await Administrator.of(cluster);
		await cluster.etcdctl(['put', '/price', 'one hundred']);
		await cluster.etcdctl(['put', '/intact', 'value']);
		await cluster.corruptMember(0, Buffer.from('one hundred'), Buffer.from('two hundred'));
	});
	after(() => admin.close());

	it('fails `keys get` only for that key', async () => {
		const damaged = await get('/price');
		assert.equal(damaged.code, 1, damaged.stderr);
		assert.match(
			damaged.stderr,
			new RegExp(`The value of /price at revision 3 differs between ${cluster.endpoints[0]} and`),
		);
		assert.match(damaged.stderr, /The result depends on the member that responds/);
		const intact = await get('/intact');
		assert.deepEqual([intact.code, intact.stdout], [0, 'value\n'], intact.stderr);
	});

	it('says why no key is listed, and the snapshots of the sides show it', async () => {
		const why = /No keys are listed, because their names and revisions are equal/;
		assert.match((await dryRun('member', 'replace', 'm0')).stdout, why);
		const refused = await admin.start(['compact']);
		assert.equal(refused.code, 2);
		assert.match(refused.stderr, why);
		const files = ['m0', 'm1'].map(name => join(admin.folder, `${name}.db`));
		for (const [index, file] of files.entries()) {
			assert.equal((await admin.run(['snapshot', 'save', file, '--member', `m${index}`])).code, 0);
		}
		const { stdout } = await quorum(['inspect', files[0], 'diff', files[1]]);
		assert.match(stdout, /\/price/);
		assert.doesNotMatch(stdout, /\/intact/);
	});

	it('names the member that leaves as the loss, not its side', async () => {
		const { stdout, stderr } = await dryRun('member', 'replace', 'm1', '--from', 'm0');
		assert.match(stdout, /The data of m1 differs from the data that the cluster keeps/, stderr);
	});

	it('takes no write for a difference', async () => {
		const writer = new Writer(cluster.endpoints[1]);
		await writer.put('/busy', Buffer.from('first'));
		const done = new AbortController();
		const writing = (async (): Promise<void> => {
			for (let count = 0; !done.signal.aborted; count++) {
				await writer.put('/busy', Buffer.from(String(count)));
				await setTimeout(1);
			}
		})();
		try {
			for (let count = 0; count < 3; count++) {
				const ran = await get('/busy');
				assert.equal(ran.code, 0, ran.stderr);
			}
		} finally {
			done.abort();
			await writing.finally(() => writer.close());
		}
	});
});

describe('A cluster with more keys than a plan lists @release', () => {
	it('says so, and still outvotes the damaged member', async () => {
		const cluster = await startCluster({ flags: ['--max-txn-ops=21000'] });
		const admin = await Administrator.of(cluster);
		try {
			for (let batch = 0; batch < 10; batch++) {
				const success = Array.from({ length: 20_000 }, (_, at) => ({ requestPut: { key: btoa(`${batch}/${at}`) } }));
				const body = JSON.stringify({ success });
				assert.ok((await fetch(`${cluster.endpoints[0]}/v3/kv/txn`, { method: 'POST', body })).ok);
			}
			await cluster.etcdctl(['put', '/orders/1', 'value']);
			await cluster.corruptMember(0, Buffer.from('/orders/'), Buffer.from('/ordeXX/'));
			const { stdout, stderr } = await admin.start(['member', 'replace', 'm0', '--dry-run']);
			assert.match(stdout, /The plan keeps the data of m1 and m2/, stderr);
			assert.match(stdout, /The keys at \S+ are not listed: There are more than 200000\./);
		} finally {
			await admin.close();
		}
	});
});

describe('A diagnosis right after a compaction', () => {
	for (const version of etcdVersions) {
		it(`compares the hashes of etcd ${version}`, async () => {
			const cluster = await startCluster({ version });
			try {
				await cluster.etcdctl(['put', 'a', 'b']);
				await cluster.etcdctl(['compact', '--physical', await cluster.revision()]);
				const { report } = await diagnose(['--endpoints', cluster.endpoints.join(), '--window', '0']);
				assert.equal(verdictOf(report, 'etcd/data-differs').verdict, 'passed');
			} finally {
				await cluster.close();
			}
		});
	}
});
