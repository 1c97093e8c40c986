import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { etcdVersions } from '../../scripts/setup/etcd.mjs';
import { memberLockKey } from '../../src/operations/run/etcd/member-lock.ts';
import { quorum, type Ran } from '../support/command-line.ts';
import { divergedClusters, makeLeader, moveDataAside, orders, type Diverged } from '../support/diverged-clusters.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { clusterIdOf, planIds, readPlan, until } from '../support/operations.ts';
import { freePort } from '../support/ports.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

/** An administrator who approves every plan, does each manual step, and reads nothing. */
class Administrator {
	readonly folder = makeTempDir('state');
	readonly cluster: Cluster;
	readonly #access: string[];

	constructor(cluster: Cluster, clusterId: string) {
		this.cluster = cluster;
		this.#access = ['--endpoints', cluster.endpoints.join(), '--unlock', '--yes', '--cluster', clusterId];
	}

	static async of(cluster: Cluster): Promise<Administrator> {
		return new Administrator(cluster, await clusterIdOf(cluster));
	}

	start([command = '', ...rest]: readonly string[]): Promise<Ran> {
		const verbs = ['compact', 'defrag'].includes(command) ? [] : rest.splice(0, 1);
		return quorum([command, ...verbs, ...this.#access, '--timeout', '2s', ...rest], { XDG_STATE_HOME: this.folder });
	}

	async run(words: readonly string[]): Promise<Ran> {
		const first = await this.start(words);
		let last = first;
		while (last.stderr.includes('This is a manual step')) {
			await this.#doByHand(last.stderr);
			last = await this.start(['plan', 'resume', planIds(this.folder).at(-1), '--by-hand-done']);
		}
		return { ...last, stdout: first.stdout };
	}

	async #doByHand(printed: string): Promise<void> {
		const { plan } = readPlan(this.folder, planIds(this.folder).at(-1));
		const member = this.cluster.members.find(({ name }) => plan.title.endsWith(` ${name}`));
		await member.kill();
		if (existsSync(join(member.dataDir, 'member'))) moveDataAside(member);
		const initial = /--initial-cluster=\S+/.exec(printed)?.[0];
		if (initial) member.launch([initial, '--initial-cluster-state=existing']);
	}

	/** Each loss that a plan has named before its approval. */
	losses(): string {
		const ids = existsSync(join(this.folder, 'quorum', 'plans')) ? planIds(this.folder) : [];
		return ids.flatMap(id => readPlan(this.folder, id).plan.losses).join('\n');
	}

	async close(): Promise<void> {
		await this.cluster.close();
		removeTempDir(this.folder);
	}
}

function printedCommands({ stderr }: Ran): string[][] {
	return [...stderr.matchAll(/^ +quorum (.+)$/gm)].map(([, line]) => line.split(' '));
}

async function keysAt(cluster: Cluster, endpoint: string): Promise<string[]> {
	const text = await cluster.etcdctl(['get', '/', '--prefix', '--keys-only', '--consistency=s'], { endpoint });
	return text.split('\n').filter(Boolean);
}

/** The keys of each member that runs and has not been removed, by its name. */
async function readCopies({ cluster }: Administrator, removed: string): Promise<Map<string, string[]>> {
	const members = cluster.members.filter(({ name, running }) => running && name !== removed);
	return new Map(await Promise.all(members.map(async each => [each.name, await keysAt(cluster, each.clientUrl)])));
}

async function keysIn(file: string): Promise<string> {
	return (await quorum(['inspect', file, 'keys'])).stdout;
}

describe('Plans on a cluster whose members differ', function () {
	this.timeout(300_000);

	for (const [title, build] of Object.entries(divergedClusters)) {
		describe(title, () => {
			let diverged: Diverged;
			let admin: Administrator | undefined;
			const prepare = async (): Promise<Administrator> => {
				if (!admin) {
					diverged = await build();
					admin = await Administrator.of(diverged.cluster);
				}
				return admin;
			};
			const discard = async (): Promise<void> => {
				await admin?.close();
				admin = undefined;
			};
			after(discard);

			it('keeps the older snapshot, and calls none verified that lacks keys', async () => {
				const user = await prepare();
				const folder = join(user.folder, 'backups');
				const ran = await user.run(['snapshot', 'save', join(folder, 'new.db'), '--keep', '1']);
				assert.notEqual(ran.code, 0, ran.stderr);
				assert.doesNotMatch(ran.stdout + ran.stderr, /snapshots deleted|delete older ones/);
				if (/Verified:/.test(ran.stderr)) {
					const saved = await keysIn(join(folder, 'new.db'));
					assert.deepEqual(
						diverged.acknowledged.filter(key => !saved.includes(key)),
						[],
					);
				}
				const saved = [];
				for (const [index, words] of printedCommands(ran).entries()) {
					const file = join(folder, `side-${index}.db`);
					const side = await user.run([...words, file]);
					assert.equal(side.code, 0, side.stderr);
					assert.match(side.stderr, /its data is in doubt/);
					saved.push(await keysIn(file));
				}
				assert.ok(readdirSync(folder).length > 0, ran.stderr);
				assert.ok(saved.length === 0 || diverged.acknowledged.every(key => saved.join().includes(key)));
			});

			it('loses no key that the plan has not named, also with the command of each refusal', async () => {
				const { cluster } = await prepare();
				const waiting = [
					['compact'],
					['keys', 'delete', '/ord', '--prefix'],
					['keys', 'put', orders[0], 'other'],
					['alarm', 'disarm', '--alarm', 'CORRUPT'],
					['member', 'add', 'm1', 'PEER_URL'],
					['member', 'update', 'm1', 'PEER_URL'],
					...['replace', 'remove'].flatMap(verb => cluster.members.map(({ name }) => ['member', verb, name])),
				];
				const tried = new Set(waiting.map(words => words.join(' ')));
				let completed = 0;
				for (const words of waiting) {
					const user = await prepare();
					const before = await readCopies(user, '');
					const ran = await user.run(words.map(word => word.replace('PEER_URL', user.cluster.member(1).peerUrl)));
					const story = `quorum ${words.join(' ')}\n${ran.stdout}\n${ran.stderr}`;
					if (ran.code === 2) {
						assert.deepEqual(await readCopies(user, ''), before, story);
						for (const printed of printedCommands(ran).filter(([command]) => command !== 'snapshot')) {
							const next = printed
								.slice(0, printed.indexOf('--endpoints'))
								.join(' ')
								.replace(/http:\S+/, 'PEER_URL');
							if (!tried.has(next)) waiting.push(next.split(' '));
							tried.add(next);
						}
						assert.ok(!words.includes('--from'), `A printed command was refused: ${story}`);
						continue;
					}
					assert.equal(ran.code, 0, story);
					completed++;
					const [, verb, name] = words;
					const copies = await readCopies(user, verb === 'remove' ? name : '');
					const isNamed = (key: string) =>
						user.losses().includes(key) || /has the data of a former member/.test(user.losses());
					const wasThere = (key: string) => [...before.values()].flat().includes(key) || verb === 'add';
					const isKept = (key: string) => [...copies.values()].flat().includes(key);
					assert.deepEqual(
						diverged.acknowledged.filter(key => wasThere(key) && !isKept(key) && !isNamed(key)),
						[],
						story,
					);
					if (verb === 'replace') {
						const source = words.includes('--from') ? words.at(-1) : diverged.intact;
						assert.deepEqual(copies.get(name), before.get(source), `The new member has other data: ${story}`);
					}
					await discard();
				}
				assert.ok(completed > 0 || title.startsWith('an empty first member'), 'No plan led out of this state.');
			});
		});
	}
});

describe('The gate before plans', function () {
	this.timeout(120_000);
	let admin: Administrator;
	afterEach(() => admin.close());
	const enter = async (title: string) => (admin = await Administrator.of((await divergedClusters[title]()).cluster));

	it('keeps the last good backup when a follower is damaged, and prunes again after its replacement', async () => {
		const cluster = await startCluster();
		admin = await Administrator.of(cluster);
		for (const key of orders) await cluster.etcdctl(['put', key, 'value']);
		const folder = join(admin.folder, 'backups');
		const save = (name: string, ...more: string[]) =>
			admin.run(['snapshot', 'save', join(folder, name), '--keep', '1', ...more]);
		assert.equal((await save('1.db')).code, 0);
		await cluster.corruptMember(0, Buffer.from('/orders/'), Buffer.from('/ordeXX/'));
		const second = await save('2.db');
		assert.equal(second.code, 1, second.stderr);
		assert.match(second.stderr, /no older one was deleted\. The data of m0/);
		assert.match(await keysIn(join(folder, '2.db')), /\/orders\/19/);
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
		for (const key of orders) await cluster.etcdctl(['put', key, 'value']);
		await cluster.corruptMember(0, Buffer.from('/orders/'), Buffer.from('/ordeXX/'));
		await makeLeader(cluster, cluster.member(1));
		await assert.rejects(cluster.fill({ bytes: 10 * quotaBytes, keys: 1, member: 1 }));
		await until(async () => (await cluster.etcdctl(['alarm', 'list'])).includes('NOSPACE'), 'the alarm');
		const file = join(admin.folder, 'before.db');
		const resolved = await admin.run(['alarm', 'resolve', '--output', file]);
		assert.equal(resolved.code, 0, resolved.stderr);
		assert.match(resolved.stdout, /The plan keeps the data of m1 and m2/);
		assert.match(await keysIn(file), /\/orders\/19/);
		assert.deepEqual(
			await keysAt(cluster, cluster.member(1).clientUrl).then(keys => orders.filter(key => !keys.includes(key))),
			[],
		);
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
		for (const key of orders) await cluster.etcdctl(['put', key, 'value']);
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
			assert.ok(refused.stderr.includes(`changing the members of this cluster: ${await holder()}.`), refused.stderr);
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
