import assert from 'node:assert/strict';
import { existsSync, readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { runCronJob, runTimer } from '../support/backup-jobs.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';

const jobs = Object.entries({ timer: runTimer, cronjob: runCronJob });

describe('The printed backup jobs', function () {
	this.timeout(120_000);
	let cluster: Cluster;
	afterEach(() => cluster.close());

	const folderOf = (job: string): string => join(cluster.dir, job);
	const snapshots = (): string[] =>
		jobs.flatMap(([job]) =>
			readdirSync(folderOf(job))
				.filter(name => name.endsWith('.db'))
				.map(name => join(folderOf(job), name)),
		);

	/** Makes all snapshots a month old, and returns them. */
	async function age(): Promise<string[]> {
		const then = new Date(Date.now() - 30 * 86_400_000);
		snapshots().forEach(path => utimesSync(path, then, then));
		// The timer names its files by the second.
		await sleep(1000);
		return snapshots();
	}

	async function runJobs(): Promise<void> {
		await Promise.all(jobs.map(([job, run]) => run(cluster, folderOf(job))));
	}

	async function assertRotates(): Promise<void> {
		const old = await age();
		await runJobs();
		assert.deepEqual([old.filter(existsSync), snapshots().length], [[], jobs.length]);
	}

	async function assertRefuses(reason: RegExp): Promise<void> {
		const old = await age();
		const results = await Promise.allSettled(jobs.map(([job, run]) => run(cluster, folderOf(job))));
		assert.deepEqual(old.filter(existsSync), old);
		for (const result of results) {
			// The error starts with the command, which can contain the whole script.
			const lastLine = result.status === 'rejected' ? String(result.reason).trim().split('\n').at(-1) : 'success';
			assert.match(lastLine ?? '', reason);
		}
	}

	async function start(options: Parameters<typeof startCluster>[0]): Promise<void> {
		cluster = await startCluster({ ...options, tls: true });
		await cluster.etcdctl(['put', 'a', 'the-right-value']);
		await cluster.etcdctl(['put', 'b', 'other']);
		await runJobs();
	}

	it('delete old snapshots under load and without one member, but none while a member is damaged', async () => {
		await start({ size: 3 });
		const load = cluster.startLoad(50);
		await assertRotates().finally(() => load.stop());
		await cluster.member(2).stop();
		await cluster.member(0).ready();
		await assertRotates();
		await cluster.member(2).restart();
		await cluster.corruptMember(0, Buffer.from('the-right-value'), Buffer.from('the-wrong-value'));
		await assertRefuses(/^The members have different data.*No snapshot was deleted/);
	});

	it('delete nothing after the member has lost its data, even when its revision has caught up', async () => {
		await start({ size: 1 });
		const member = cluster.member(0);
		await member.stop();
		rmSync(member.dataDir, { recursive: true });
		await member.restart();
		await assertRefuses(/^The revision of etcd has gone back.*delete the folder \/\S+\/\.checked\./);
		await cluster.fill({ bytes: 1000, valueBytes: 100 });
		await assertRefuses(/^The revision of etcd has gone back/);

		// Without the record, as at the first run beside older snapshots.
		jobs.forEach(([job]) => rmSync(join(folderOf(job), '.checked'), { recursive: true }));
		writeFileSync(join(folderOf('timer'), 'etcd-snapshot-by-hand.db'), 'data');
		const unknown = await age();
		await runJobs();
		await age();
		await runJobs();
		assert.deepEqual([unknown.filter(existsSync), snapshots().length], [unknown, unknown.length + jobs.length]);
	});

	for (const version of ['3.4', '3.5', '3.7'] as const) {
		it(`accept an idle, compacted etcd ${version} with a learner @release`, async () => {
			await start({ version, size: 1 });
			await cluster.addLearner({ start: false });
			await cluster.etcdctl(['compact', '--physical', await cluster.revision()]);
			await assertRotates();
		});
	}
});
