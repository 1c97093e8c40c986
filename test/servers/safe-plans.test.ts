import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { etcdVersions } from '../../scripts/setup/etcd.mjs';
import { memberLockKey } from '../../src/operations/run/etcd/member-lock.ts';
import { Administrator, printedCommands } from '../support/administrator.ts';
import { quorum } from '../support/command-line.ts';
import { divergedClusters, makeLeader, orders } from '../support/diverged-clusters.ts';
import { startCluster } from '../support/etcd-cluster.ts';
import { planIds, until } from '../support/operations.ts';
import { keysAt, putKeys } from '../support/plain-keys.ts';
import { freePort } from '../support/ports.ts';
import { removeTempDir } from '../support/temp-dir.ts';

describe('The gate before plans', function () {
	this.timeout(120_000);
	let admin: Administrator;
	afterEach(() => admin.close());
	const enter = async (title: string) => (admin = await Administrator.of((await divergedClusters[title]()).cluster));

	it('keeps the last good backup when a follower is damaged, and prunes again after its replacement', async () => {
		const cluster = await startCluster();
		admin = await Administrator.of(cluster);
		await putKeys(cluster.member(0), orders);
		const folder = join(admin.folder, 'backups');
		const save = (name: string, ...more: string[]) =>
			admin.run(['snapshot', 'save', join(folder, name), '--keep', '1', ...more]);
		assert.equal((await save('1.db')).code, 0);
		await cluster.corruptMember(0, Buffer.from('/orders/'), Buffer.from('/ordeXX/'));
		const second = await save('2.db');
		assert.equal(second.code, 1, second.stderr);
		assert.match(second.stderr, /no older one was deleted\. The data of m0/);
		assert.match(await admin.keysIn(join(folder, '2.db')), /\/orders\/19/);
		assert.equal((await save('3.db', '--member', 'm0')).code, 1);
		assert.deepEqual(readdirSync(folder), ['1.db', '2.db', '3.db']);
		const listed = await quorum(['snapshot', 'list'], { XDG_STATE_HOME: admin.folder });
		assert.match(listed.stdout, /not confirmed by a majority.*3\.db/);
		assert.equal((await admin.run(['member', 'replace', 'm0'])).code, 0);
		const last = await save('4.db');
		assert.equal(last.code, 0, last.stderr);
		assert.ok(!readdirSync(folder).includes('2.db') && readdirSync(folder).includes('4.db'), last.stderr);
	});

	for (const version of etcdVersions) {
		it(`lets a healthy etcd ${version} prune its snapshots, under load and right after a compaction`, async () => {
			const cluster = await startCluster({ version });
			admin = await Administrator.of(cluster);
			const folder = join(admin.folder, 'backups');
			const save = async (name: string): Promise<void> => {
				const ran = await admin.run(['snapshot', 'save', join(folder, name), '--keep', '1']);
				assert.equal(ran.code, 0, ran.stderr);
				assert.deepEqual(readdirSync(folder), [name]);
			};
			const load = cluster.startLoad(200);
			await save('1.db');
			await save('2.db');
			await load.stop();
			assert.equal((await admin.run(['compact'])).code, 0);
			await save('3.db');
		});
	}

	it('frees space with a snapshot of the majority, and promotes no learner that may have copied the damage', async () => {
		const quotaBytes = 2 * 1024 * 1024;
		const cluster = await startCluster({ quotaBytes });
		admin = await Administrator.of(cluster);
		await putKeys(cluster.member(0), orders);
		await cluster.corruptMember(0, Buffer.from('/orders/'), Buffer.from('/ordeXX/'));
		await makeLeader(cluster, cluster.member(1));
		await assert.rejects(cluster.fill({ bytes: 10 * quotaBytes, keys: 1, member: 1 }));
		await until(async () => (await cluster.etcdctl(['alarm', 'list'])).includes('NOSPACE'), 'the alarm');
		const file = join(admin.folder, 'before.db');
		const resolved = await admin.run(['alarm', 'resolve', '--output', file]);
		assert.equal(resolved.code, 0, resolved.stderr);
		assert.match(resolved.stdout, /The plan keeps the data of m1 and m2/);
		assert.match(await admin.keysIn(file), /\/orders\/19/);
		assert.deepEqual(await keysAt(cluster.member(1)).then(keys => orders.filter(key => !keys.includes(key))), []);
		await cluster.addLearner();
		const refused = await admin.run(['member', 'promote', 'm3']);
		assert.equal(refused.code, 2);
		assert.deepEqual(printedCommands(refused)[0].slice(0, 3), ['member', 'remove', 'm0']);
		const removed = await admin.run(printedCommands(refused)[0]);
		assert.equal(removed.code, 0, removed.stderr);
		const promoted = await admin.run(['member', 'promote', 'm3']);
		assert.equal(promoted.code, 0, promoted.stderr);
	});

	it('names the member that the hashes outvote, not those with the alarm, and disarms after the cure', async () => {
		await enter('a damaged leader that has raised the alarm for the intact members');
		const disarm = ['alarm', 'disarm', '--alarm', 'CORRUPT'];
		const refused = await admin.run(disarm);
		assert.equal(refused.code, 2);
		assert.deepEqual(printedCommands(refused)[0].slice(0, 3), ['member', 'replace', 'm0']);
		assert.equal((await admin.run(printedCommands(refused)[0])).code, 0);
		const disarmed = await admin.run(disarm);
		assert.equal(disarmed.code, 0, disarmed.stderr);
		await admin.cluster.etcdctl(['put', 'again', 'writable']);
	});

	it('shows all members and the difference if the first one is a cluster of its own, and names the recovery', async () => {
		await enter('an empty first member, while the third is down');
		const listed = await admin.start(['member', 'list']);
		assert.equal(listed.code, 1);
		assert.equal(listed.stdout.trim().split('\n').length, 3);
		assert.match(listed.stderr, /The member list of m0 .* differs/);
		const keys = await quorum(['keys', 'list', '/', '--endpoints', admin.cluster.endpoints.join()]);
		assert.equal(keys.code, 1);
		assert.match(keys.stderr, /The member list of m0 .* differs/);
		for (const words of [['defrag'], ['keys', 'put', 'a', 'b'], ['member', 'add', 'm1', 'http://127.0.0.1:1']]) {
			const refused = await admin.start(words);
			assert.equal(refused.code, 2);
			assert.match(refused.stderr, /quorum recover assess/);
		}
	});

	it('makes no plan for the endpoints of two clusters, and lists thousands of keys that differ', async () => {
		admin = await Administrator.of(await startCluster());
		const other = await startCluster({ size: 1, token: 'other' });
		try {
			await other.fill({ bytes: 4000, valueBytes: 1 });
			for (const words of [['defrag'], ['snapshot', 'save'], ['member', 'remove', 'm2']]) {
				const refused = await admin.start([...words, '--endpoints', other.endpoints[0]]);
				assert.equal(refused.code, 2);
				assert.match(refused.stderr, new RegExp(`${other.endpoints[0]}\\)? belongs to cluster`));
				assert.ok(
					printedCommands(refused).some(printed => printed[3] === other.endpoints[0]),
					refused.stderr,
				);
				assert.equal(/\(4000\): .*, 3950 more\./.test(refused.stderr), words[0] !== 'defrag', refused.stderr);
			}
		} finally {
			await other.close();
		}
	});

	it('asks the checks again before a step that cannot be undone', async () => {
		const cluster = await startCluster();
		admin = await Administrator.of(cluster);
		await putKeys(cluster.member(0), orders);
		assert.match((await admin.start(['member', 'replace', 'm2'])).stderr, /This is a manual step/);
		await cluster.corruptMember(0, Buffer.from('/orders/'), Buffer.from('/ordeXX/'));
		const resumed = await admin.start(['plan', 'resume', planIds(admin.folder).at(-1), '--by-hand-done']);
		assert.equal(resumed.code, 1);
		assert.match(resumed.stderr, /The plan is outdated\. The data at revision \d+ differs/);
		assert.equal((await cluster.etcdctl(['member', 'list'])).trim().split('\n').length, 2);
	});

	it('lets only one of two administrators remove a member, and leaves no lock', async () => {
		const cluster = await startCluster();
		admin = await Administrator.of(cluster);
		const other = await Administrator.of(cluster);
		try {
			const ends = await Promise.all([admin.run(['member', 'remove', 'm1']), other.run(['member', 'remove', 'm2'])]);
			const left = (await cluster.etcdctl(['member', 'list'])).trim().split('\n').length;
			const promised = ends.filter(({ code }) => code === 0).map(({ stdout }) => /Without m\d: (\d)/.exec(stdout)[1]);
			// The second plan can also have been created after the first one had ended.
			assert.equal(left, Math.min(...promised.map(Number)), JSON.stringify(ends));
			assert.equal(left, 3 - promised.length);
			assert.equal((await cluster.etcdctl(['get', memberLockKey])).trim(), '');
		} finally {
			removeTempDir(other.folder);
		}
	});

	it('holds a lock in etcd while a plan changes members, and names its holder to another administrator', async () => {
		const cluster = await startCluster();
		admin = await Administrator.of(cluster);
		const other = await Administrator.of(cluster);
		const peerUrl = `http://127.0.0.1:${await freePort()}`;
		const holder = async () => (await cluster.etcdctl(['get', memberLockKey, '--print-value-only'])).trim();
		try {
			// Waits for the learner, which has not started.
			const adding = admin.start(['member', 'add', 'm3', peerUrl, '--by-hand-done']);
			await until(async () => (await cluster.etcdctl(['member', 'list'])).includes(peerUrl), 'the learner');
			const refused = await other.run(['member', 'remove', 'm2']);
			assert.equal(refused.code, 2);
			assert.ok(refused.stderr.includes(await holder()), refused.stderr);
			assert.ok((await holder()).startsWith(planIds(admin.folder)[0]));
			const lease = BigInt(/"lease":(\d+)/.exec(await cluster.etcdctl(['get', memberLockKey], { json: true }))[1]);
			const secondsLeft = async () =>
				Number(/remaining\((\d+)s\)/.exec(await cluster.etcdctl(['lease', 'timetolive', lease.toString(16)]))[1]);
			let lowest = Infinity;
			await until(async () => {
				const left = await secondsLeft();
				lowest = Math.min(lowest, left);
				return left > lowest;
			}, 'a renewal');
			const learner = await cluster.makeMember('m3');
			const initial = [...cluster.members.slice(0, 3).map(each => `${each.name}=${each.peerUrl}`), `m3=${peerUrl}`];
			learner.launch([
				`--listen-peer-urls=${peerUrl}`,
				`--initial-advertise-peer-urls=${peerUrl}`,
				`--initial-cluster=${initial.join()}`,
				'--initial-cluster-state=existing',
			]);
			assert.equal((await adding).code, 0);
			assert.equal(await holder(), '');
		} finally {
			removeTempDir(other.folder);
		}
	});
});
