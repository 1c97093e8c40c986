import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { etcdVersions } from '../../scripts/setup/etcd.mjs';
import { liveVoters } from '../../src/operations/cluster-state.ts';
import { readClusterState } from '../../src/operations/run/cluster-state.ts';
import { quorum, type Ran } from '../support/command-line.ts';
import { startCluster, type Cluster, type Member } from '../support/etcd-cluster.ts';
import { Writer } from '../support/load.ts';
import { clusterIdOf, contents, planIds, raiseQuota, readPlan, until } from '../support/operations.ts';
import { freePort } from '../support/ports.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';
import { versionTag } from '../support/tags.ts';

const MiB = 1024 * 1024;
const quotaBytes = 24 * MiB;
const largerQuota = 64 * MiB;

for (const version of etcdVersions) {
	describe(`operations on etcd ${version}${versionTag(version, '@release')}`, function () {
		this.timeout(120_000);
		let cluster: Cluster;
		let clusterId: string;
		let state: string;

		before(async () => {
			state = makeTempDir('state');
			// Prevents leader elections on a busy machine.
			cluster = await startCluster({ version, quotaBytes, heartbeatMs: 200, electionMs: 2000 });
			clusterId = await clusterIdOf(cluster);
		});
		after(async () => {
			await cluster.close();
			removeTempDir(state);
		});

		const env = () => ({ XDG_STATE_HOME: state });
		const flags = () => ['--endpoints', cluster.endpoints.join(), '--yes', '--cluster', clusterId, '--unlock'];
		const operate = (...args: string[]): Promise<Ran> => quorum([...args, ...flags()], env());
		const completed = (ran: Ran) => assert.equal(ran.code, 0, `${ran.stdout}\n${ran.stderr}`);

		// etcd 3.5 compacts the tombstone together with the value; newer versions keep it.
		if (version === '3.5') {
			it('saves a snapshot of a cluster without keys, before the first key and after the last', async () => {
				completed(await operate('snapshot', 'save', join(state, 'empty.db')));
				for (const args of [
					['put', 'a', 'b'],
					['del', 'a'],
					['compact', '3', '--physical'],
				]) {
					await cluster.etcdctl(args);
				}
				completed(await operate('snapshot', 'save', join(state, 'forgot.db')));
			});
		}

		it('plans with the last known members if the only endpoint is dead, but not with another cluster', async () => {
			const connection = { name: 'a', endpoints: [`http://127.0.0.1:${await freePort()}`], discover: true };
			const stateWith = (lastKnown: { clusterId: string; urls: string[] }) =>
				readClusterState({ ...connection, lastKnown }, {}, 5000, new AbortController().signal);
			assert.equal(liveVoters(await stateWith({ clusterId, urls: cluster.endpoints })).length, 3);
			await assert.rejects(
				stateWith({ clusterId: 'abc', urls: cluster.endpoints }),
				/No endpoint returned the member list/,
			);
		});

		it('defragments one member at a time, the leader last, without errors for a client that retries', async () => {
			await cluster.fill({ bytes: 8 * MiB, keys: 4, valueBytes: 256 * 1024 });
			completed(await operate('compact'));
			const leader = await leaderOf(cluster);
			const earlier = defragmentationsOf(cluster).length;
			const load = retryingLoad(cluster);
			const ran = await operate('defrag');
			const { puts, errors } = await load.stop();
			completed(ran);
			assert.deepEqual(errors, []);
			assert.ok(puts > 10, `${puts} puts are not enough load`);
			assert.equal(ran.stderr.match(/Database size: [\d.]+ MiB before, [\d.]+ \w+ after/g)?.length, 3, ran.stderr);
			// Each member had 8 MiB of revisions, of which 1 MiB is still in use.
			const freed = Number(/^Freed ([\d.]+) MiB\.$/m.exec(ran.stderr)?.[1]);
			assert.ok(freed > 15 && freed < 45, ran.stderr);
			const spans = defragmentationsOf(cluster).slice(earlier);
			assert.equal(spans.length, 3);
			assert.equal(spans.at(-1)?.member, leader, 'the leader was not the last');
			for (const [index, span] of spans.entries()) {
				assert.ok(span.to <= (spans[index + 1]?.from ?? Infinity), 'two members were defragmented at once');
			}
		});

		it('resolves NOSPACE: snapshot, compact, defragment, quota, disarm', async () => {
			await assert.rejects(cluster.fill({ bytes: 2 * quotaBytes, keys: 8, prefix: 'full' }));
			await until(async () => (await cluster.etcdctl(['alarm', 'list'])).includes('NOSPACE'), 'the alarm');
			const before = await contents(cluster);
			assert.equal(new Set(before).size, 1);
			const begun = await operate('alarm', 'resolve', '--quota', String(largerQuota));
			const id = planIds(state).at(-1) ?? '';
			// Only the quota requires a manual step.
			assert.equal(begun.code, 1, begun.stderr);
			assert.match(begun.stderr, /Raise the space quota of m\d/);
			await raiseQuota(cluster, largerQuota);
			completed(await operate('plan', 'resume', id));
			assert.equal((await cluster.etcdctl(['alarm', 'list'])).trim(), '');
			const steps = readPlan(state, id)?.plan.steps.map(step => step.id.replace(/-[0-9a-f]{8,}/, ''));
			assert.deepEqual(
				[...new Set(steps)],
				['snapshot', 'verify-snapshot', 'compact', 'defragment', 'move-leader', 'quota', 'disarm-NOSPACE'],
			);
			assert.deepEqual(await contents(cluster), before, 'the data is unchanged');
			await cluster.etcdctl(['put', 'again', 'writable']);
			const listed = await quorum(['snapshot', 'list', '--format', 'json'], env());
			assert.equal(listed.code, 0);
			const [snapshot] = listed.stdout
				.trim()
				.split('\n')
				.map(line => JSON.parse(line) as { path: string; state: string });
			assert.ok(snapshot?.state === 'good' && existsSync(snapshot.path));
			assert.deepEqual(
				readdirSync(join(snapshot.path, '..')),
				[snapshot.path.replace(/^.*\//, '')],
				'no partial file is left',
			);
		});

		it('replaces a failed member that lost its data', async () => {
			const failed = cluster.member(1);
			await failed.kill();
			rmSync(failed.dataDir, { recursive: true });
			const begun = await operate('member', 'replace', 'm1');
			assert.equal(begun.code, 1, begun.stderr);
			const id = planIds(state).at(-1) ?? '';
			const added = await operate('plan', 'resume', id, '--by-hand-done');
			assert.equal(added.code, 1, added.stderr);
			assert.match(added.stderr, /Stopped at step "Start m1"/);
			mkdirSync(failed.dataDir, { mode: 0o700 });
			const initial = cluster.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
			failed.launch([
				`--initial-cluster=${initial}`,
				'--initial-cluster-state=existing',
				`--quota-backend-bytes=${largerQuota}`,
			]);
			await until(async () => (await failed.get('/version')) !== undefined, 'the new member');
			completed(await operate('plan', 'resume', id));
			const listed = await quorum(['member', 'list', '--endpoints', cluster.endpoints.join()]);
			assert.equal(listed.code, 0, listed.stdout);
			assert.equal(listed.stdout.trim().split('\n').length, 3);
			assert.ok(!listed.stdout.includes('learner'));
			await failed.ready();
		});
	});
}

async function leaderOf(cluster: Cluster): Promise<string> {
	const leaders = await Promise.all(
		cluster.members.map(async ({ name, clientUrl }) => {
			const status = await cluster.etcdctl(['endpoint', 'status'], { endpoint: clientUrl, json: true });
			return /"member_id":(\d+)/.exec(status)?.[1] === /"leader":(\d+)/.exec(status)?.[1] ? [name] : [];
		}),
	);
	return leaders.flat()[0] ?? '';
}

interface Span {
	readonly member: string;
	readonly from: number;
	readonly to: number;
}

/** Of all members, sorted by time. */
function defragmentationsOf(cluster: Cluster): ReturnType<typeof defragmentations> {
	return cluster.members.flatMap(member => defragmentations(member)).sort((a, b) => a.from - b.from);
}

/** The start and end of each defragmentation, from the member's log. */
function defragmentations(member: Member): Span[] {
	const times = (message: string) =>
		[...member.log().matchAll(new RegExp(`"ts":"([^"]+)"[^\\n]*"msg":"${message}"`, 'g'))].map(([, time]) =>
			Date.parse(time ?? ''),
		);
	const ends = times('finished defragment');
	return times('starting defragment').map((from, index) => ({
		member: member.name,
		from,
		to: ends[index] ?? Infinity,
	}));
}

/** Writes to the members in turn. A failed write is retried once on the next member. */
function retryingLoad(cluster: Cluster) {
	const writers = cluster.endpoints.map(endpoint => new Writer(endpoint));
	const errors: string[] = [];
	let puts = 0;
	let isOver = false;
	const work = async (own: number): Promise<void> => {
		for (let turn = own; !isOver; turn++) {
			const put = (index: number) => writers[index % writers.length]?.put(`load/${own}`, Buffer.from('x'), 3000);
			await put(turn)
				?.catch(() => put(turn + 1))
				.then(() => puts++)
				.catch((error: unknown) => errors.push(String(error)));
			await new Promise(resolve => setTimeout(resolve, 5));
		}
	};
	const working = Promise.all([work(0), work(1), work(2)]);
	return {
		async stop() {
			isOver = true;
			await working;
			writers.forEach(writer => writer.close());
			return { puts, errors };
		},
	};
}
