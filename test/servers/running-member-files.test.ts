import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, cpSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { diagnose } from '../../src/engine/diagnose.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { localShell } from '../../src/host/node/shell.ts';
import type { MemberDisk } from '../../src/model/disk-facts.ts';
import { assessMember } from '../../src/operations/run/recover/assess.ts';
import { compareDisks } from '../../src/storage/analysis/disk-comparison.ts';
import databaseBehindWal from '../../src/storage/checks/database-behind-wal.ts';
import { diskOf } from '../../src/storage/inspect/disk-of.ts';
import { Target } from '../../src/storage/inspect/target.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { cleanEnv } from '../support/etcd-member.ts';
import { now } from '../support/facts.ts';

const { signal } = new AbortController();
const snapshotCount = 5;
/** etcd commits its database every 100 ms. */
const untilCommitted = () => setTimeout(500);

function judge(disk: MemberDisk | undefined) {
	assert.ok(disk);
	const facts = { now, disks: [disk], targets: {} };
	const { verdicts } = diagnose([databaseBehindWal], { facts, gaps: {} }, defaultSettings, { name: '', takenAt: now });
	return {
		isBehind: (disk.database?.consistentIndex ?? Infinity) < (disk.log?.snapshotIndex ?? 0),
		verdict: verdicts[0]?.verdict.kind,
		obstacles: compareDisks([disk]).ranked[0]?.obstacles.map(({ kind }) => kind),
	};
}

describe('The files of a running member', () => {
	let cluster: Cluster;
	beforeEach(async () => {
		cluster = await startCluster({ size: 1, flags: [`--snapshot-count=${snapshotCount}`] });
		await cluster.etcdctl(['put', 'key', 'value']);
		await untilCommitted();
	});
	afterEach(() => cluster?.close());

	function writeSnapshots() {
		const { binaries, clientUrl } = cluster.member(0);
		for (let count = 0; count < 3 * snapshotCount; count++) {
			execFileSync(binaries.etcdctl, [`--endpoints=${clientUrl}`, 'put', 'key', 'value'], { env: cleanEnv() });
		}
	}

	/** Calls `between` after the database was read, and before the WAL is. */
	async function read(path: string, between = () => {}) {
		const target = new (class extends Target {
			override wal() {
				between();
				return super.wal();
			}
		})(path);
		try {
			return await diskOf(target, signal);
		} finally {
			target.close();
		}
	}

	/** Copies the files at `dataDir` as those of the running member. */
	async function assess(dataDir: string, progress: (host: string, message: string) => unknown = () => {}) {
		const look = {
			...({ hostname: 'a', supervisor: 'none', tools: {}, hasApiServer: false, dataDir } as const),
			flags: { 'listen-client-urls': cluster.member(0).clientUrl },
			process: { pid: 1, argv: [] },
		};
		const copy = join(cluster.dir, 'assessed');
		const { disk, hasLeader } = await assessMember(localShell('a', signal), look, copy, { signal, progress });
		assert.equal(hasLeader, true);
		return disk;
	}

	const undecided = { isBehind: true, verdict: 'unknown', obstacles: ['being-written'] };

	it('are not blamed if etcd takes a snapshot between the reads of the database and the WAL', async () => {
		assert.deepEqual(judge(await read(cluster.member(0).dataDir, writeSnapshots)), undecided);
	});

	it('are not blamed if it takes one between their copies', async () => {
		const progress = (_host: string, message: string) => message.includes('wal/') && writeSnapshots();
		assert.deepEqual(judge(await assess(cluster.member(0).dataDir, progress)), undecided);
	});

	it('are blamed in a copy if the WAL ends before the database', async () => {
		const { dataDir } = cluster.member(0);
		const changed = join(cluster.dir, 'changed');
		cpSync(dataDir, changed, { recursive: true });
		writeSnapshots();
		await untilCommitted();
		copyFileSync(join(dataDir, 'member/snap/db'), join(changed, 'member/snap/db'));
		assert.deepEqual(judge(await assess(changed)).obstacles, ['log-incomplete']);
	});

	it('are blamed if the database is too old and nothing writes', async () => {
		const [old, copy] = [join(cluster.dir, 'old.db'), join(cluster.dir, 'copy')];
		const { dataDir } = cluster.member(0);
		copyFileSync(join(dataDir, 'member/snap/db'), old);
		writeSnapshots();
		await untilCommitted();
		cpSync(dataDir, copy, { recursive: true });
		copyFileSync(old, join(copy, 'member/snap/db'));
		const outdated = { isBehind: true, verdict: 'failed', obstacles: ['log-incomplete'] };
		assert.deepEqual(judge(await read(copy)), outdated);
		assert.deepEqual(judge(await assess(copy)), outdated);
	});
});
