import assert from 'node:assert/strict';
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { diagnose, idsOf, quorum } from '../../support/command-line.ts';
import type { Cluster } from '../../support/etcd-cluster.ts';
import { withHarms, type Placed, type Setup } from './harmed-cluster.ts';
import { foreverMs, frozen, killed, slowDisk, slowPeer, type Harm } from './harms.ts';
import { intermittent } from './intermittent.ts';
import { acknowledgeKeys, assertKeysAndWrites, settle } from './scene.ts';
import { soundWorks } from './sound-works.ts';

const [windowMs, timeoutMs] = [10_000, 5000];

/** A diagnosis with the default window. The JSON is that of its recording, which must therefore have the history. */
async function look(args: readonly string[], { dir }: Cluster) {
	const recording = join(dir, 'recording.json');
	const ran = await quorum(['diagnose', ...args, '--record', recording], { XDG_STATE_HOME: join(dir, 'state') });
	const { report } = await diagnose(['--replay', recording]);
	assert.equal(ran.stdout.split('\n\n')[0]?.replace('\n', ' '), report.summary);
	// The rest is for the start of Node.js on a busy machine.
	assert.ok(ran.ms < windowMs + timeoutMs + 3000, `${ran.ms} ms`);
	return { ...ran, report, causes: report.causes.map(({ cause }) => cause) };
}

const crashing = intermittent(killed, 500, 2500);
const stalling = intermittent(slowDisk(foreverMs), 2000, 5000);

/** etcd opens its ports, fails to read its log, and exits. */
const endsAtStart: Harm = {
	name: 'ends at each start',
	async apply(cluster, member) {
		await member.kill();
		const wal = join(member.dataDir, 'member', 'wal');
		readdirSync(wal).forEach(name => writeFileSync(join(wal, name), Buffer.alloc(4096, 'harm')));
		return intermittent(killed, 0, 600).apply(cluster, member);
	},
};

const on = (harm: Harm, ...members: number[]): Placed[] => members.map(index => [harm, index]);

/** m0 is the leader when the fault begins. */
const faults: readonly (readonly [string, Setup, Placed[], string, RegExp])[] = [
	['a follower crashes', { isPlain: true }, on(crashing, 2), 'etcd/crash-loop', /m2 keeps crashing/],
	['the leader crashes', {}, on(crashing, 0), 'etcd/crash-loop', /m0 keeps crashing/],
	['the only member crashes', { size: 1 }, on(crashing, 0), 'etcd/crash-loop', /m0|127\.0\.0\.1/],
	['a follower is never ready', { isPlain: true }, on(endsAtStart, 2), 'etcd/crash-loop', /m2 keeps crashing/],
	['a follower freezes', {}, on(intermittent(frozen, 3000, 2000), 2), 'etcd/member-pauses', /process on m2/],
	['all disks stall', {}, on(stalling, 0, 1, 2), 'etcd/slow-disk', /[Tt]he disks of .* stall for more than/],
	['the disk of the leader stalls', {}, on(stalling, 0), 'etcd/slow-disk', /[Tt]he disk of m0 stalls/],
];

describe('intermittent faults @release', function () {
	this.timeout(120_000);

	for (const [title, setup, harms, cause, says] of faults) {
		it(title, async () => {
			const { report, causes, code, stdout } = await withHarms(setup, harms, async (args, cluster) => {
				await settle(cause === 'etcd/slow-disk' ? 6000 : 0);
				return look(args, cluster);
			});
			assert.deepEqual(causes, [cause], stdout);
			assert.match(report.summary ?? '', new RegExp(says, 'i'), stdout);
			assert.match(stdout, /\(act now\)/);
			assert.notEqual(code, 0);
			assert.equal(/share their storage/.test(stdout.replace(/\s+/g, ' ')), harms.length === 3, stdout);
		});
	}

	it('a network that is slow at times is neither a crash loop nor a slow disk', async () => {
		const harms = on(intermittent(slowPeer(3000), 4000, 2000), 2);
		const { causes, stdout } = await withHarms({}, harms, look);
		assert.ok(!causes.includes('etcd/crash-loop') && !causes.includes('etcd/slow-disk'), stdout);
	});
});

describe('history of members @release', function () {
	this.timeout(120_000);

	it('counts the restarts of a member that runs through the window, and no longer after they have ended', () =>
		withHarms({ isPlain: true }, [], async (args, cluster) => {
			await acknowledgeKeys(cluster);
			const member = cluster.member(2);
			for (let count = 0; count < 6; count++) {
				await member.kill();
				member.launch();
				await member.ready();
				await settle(1000);
			}
			const { causes, code, stdout } = await look(args, cluster);
			assert.ok(!causes.includes('etcd/crash-loop') && code === 0, stdout);
			assert.match(stdout.replace(/\s+/g, ' '), /m2 has restarted 6 times; it last started [\d.]+ sec ago/);
			await settle(21_000);
			const later = await diagnose([...args, '--window', '0']);
			assert.deepEqual([later.report.causes, later.code], [[], 0], later.stdout);
			await assertKeysAndWrites(cluster, []);
		}));

	for (const [title, setup, down] of [
		['a follower', { isPlain: true }, [2]],
		['a majority', {}, [0, 1]],
		['the only member', { size: 1 }, [0]],
	] as const) {
		it(`says that ${title} was down and is back`, () =>
			withHarms(setup, [], async (args, cluster) => {
				const members = down.map(index => cluster.member(index));
				await Promise.all(members.map(member => member.kill()));
				const looking = look(args, cluster);
				await settle(4000);
				members.forEach(member => member.launch());
				const { report, causes, code, stdout, stderr } = await looking;
				assert.deepEqual([causes, code], [['etcd/member-restarted'], 0], stdout);
				assert.match(report.summary ?? '', /down and (is|are) back.* The cluster is up/);
				assert.match(stdout, /nothing to do/);
				assert.doesNotMatch(stdout + stderr, /member replace/);
				assert.equal(/The early report said/.test(stdout), /not running/.test(stderr), stdout);
			}));
	}

	it('reports a member that ends during the diagnosis as not running', () =>
		withHarms({ isPlain: true }, [], async (args, cluster) => {
			const looking = look(args, cluster);
			await settle(5000);
			await cluster.member(2).kill();
			const { report, causes, stdout } = await looking;
			assert.deepEqual(causes, ['etcd/member-down'], stdout);
			assert.match(report.summary ?? '', /^m2 is not running.* one more failure loses quorum/);
		}));
});

describe('sound work @release', function () {
	this.timeout(120_000);

	for (const { title, setup, work, cause } of soundWorks) {
		it(`${title} is no reason to act`, () =>
			withHarms(setup, [], async (args, cluster) => {
				await acknowledgeKeys(cluster);
				const [{ report, causes, stdout }] = await Promise.all([
					look(args, cluster),
					settle(1000).then(() => work(cluster)),
				]);
				assert.match(report.summary ?? '', /The cluster is up/, stdout);
				assert.doesNotMatch(stdout, /act now/);
				assert.ok(cause === undefined || causes[0] === cause, stdout);
				assert.ok(!idsOf(report).includes('etcd/member-crash-loop'), stdout);
				await assertKeysAndWrites(cluster, []);
			}));
	}
});
