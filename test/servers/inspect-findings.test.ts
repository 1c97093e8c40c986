import assert from 'node:assert/strict';
import { cpSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { quorum, type JsonReport } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';

interface Inspected {
	readonly report: JsonReport;
	readonly comparison?: {
		readonly best?: { readonly document: string };
		readonly hasMajority: boolean;
		readonly ranked: readonly { readonly document: string; readonly behind: number; readonly discarded: number }[];
	};
}

/** Returns the exit code and the last line: the report and, for several members, their comparison. */
async function inspect(...args: readonly string[]): Promise<Inspected & { readonly code: number }> {
	const { code, stdout, stderr } = await quorum(['inspect', ...args, '--format', 'json']);
	assert.equal(stderr, '');
	// The last line is the report as JSON.
	return { code, ...(JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '') as Inspected) };
}

function messagesOf({ report }: Inspected, check: string): string[] {
	const found = report.verdicts.find(each => each.check === `disk/${check}`);
	assert.ok(found, check);
	return found.findings?.map(({ message }) => message) ?? [];
}

describe('quorum inspect with the files of members that failed one after another', function () {
	this.timeout(120_000);
	let cluster: Cluster;
	let dirs: readonly string[];
	let leader: number;

	before(async () => {
		// The last leader must accept one more write before it notices that it has lost quorum.
		cluster = await startCluster({ electionMs: 10_000, heartbeatMs: 500 });
		for (let round = 0; round < 5; round++) {
			await cluster.etcdctl(['put', `/registry/pods/default/p${round}`, 'v']);
		}
		const statuses = await Promise.all(
			cluster.endpoints.map(endpoint => cluster.etcdctl(['endpoint', 'status'], { endpoint, json: true })),
		);
		leader = statuses.findIndex(status => /"leader":(\d+)/.exec(status)?.[1] === /"member_id":(\d+)/.exec(status)?.[1]);
		const [first = 0, second = 0] = [0, 1, 2].filter(index => index !== leader);
		await cluster.member(first).kill();
		for (let round = 0; round < 30; round++) {
			await cluster.etcdctl(['put', 'later', `v${round}`], { endpoint: cluster.member(leader).clientUrl });
		}
		await cluster.member(second).kill();
		await assert.rejects(
			cluster.etcdctl(['put', '/registry/pods/default/not-acknowledged', 'x', '--command-timeout=1s'], {
				endpoint: cluster.member(leader).clientUrl,
			}),
		);
		await cluster.member(leader).kill();
		dirs = cluster.members.map(({ dataDir }) => dataDir);
	});
	after(() => cluster.close());

	it('shows which member has the most entries, and how far the others are behind', async () => {
		const inspected = await inspect(...dirs);
		assert.equal(
			inspected.code,
			0,
			JSON.stringify(inspected.report.verdicts.filter(({ verdict }) => verdict === 'failed')),
		);
		const { best, ranked = [], hasMajority } = inspected.comparison ?? {};
		assert.equal(best?.document, dirs[leader]);
		assert.equal(hasMajority, true);
		assert.ok((ranked.at(-1)?.behind ?? 0) >= 30, JSON.stringify(ranked));
		assert.ok(
			messagesOf(inspected, 'member-behind').some(message =>
				/is missing \d+ entr(?:y|ies)\. .* has the most entries/.test(message),
			),
		);
		assert.deepEqual(messagesOf(inspected, 'data-differs'), []);
	});

	it('names the keys that --force-new-cluster would discard', async () => {
		const inspected = await inspect(dirs[leader] ?? '');
		const [message = '', ...more] = messagesOf(inspected, 'uncommitted-entries');
		assert.equal(more.length, 0);
		assert.match(message, /1 entry .* discards it\. This affects \/registry\/pods\/default\/not-acknowledged\./);
	});

	it('reports a missing majority, and two copies of the same member', async () => {
		const copy = join(cluster.dir, 'copied');
		cpSync(dirs[0] ?? '', copy, { recursive: true });
		const inspected = await inspect(dirs[0] ?? '', copy);
		assert.match(messagesOf(inspected, 'majority-missing')[0] ?? '', /No files were provided for (?:m1, m2|m2, m1)\./);
		assert.match(messagesOf(inspected, 'member-given-twice')[0] ?? '', /belong to the same member/);
	});

	it('reports the damaged page of a database, and exits with 1', async () => {
		const damaged = join(cluster.dir, 'damaged');
		cpSync(dirs[leader] ?? '', damaged, { recursive: true });
		const database = join(damaged, 'member', 'snap', 'db');
		const bytes = readFileSync(database);
		const { stdout } = await quorum(['inspect', damaged, 'pages', '--format', 'json']);
		const pages = stdout
			.trimEnd()
			.split('\n')
			.map(line => JSON.parse(line) as { id: number; kind: string; count: number });
		const [fullest] = pages.filter(({ kind }) => kind === 'leaf').sort((one, other) => other.count - one.count);
		bytes.writeUInt32LE(0x7fff, (fullest?.id ?? 0) * 4096);
		writeFileSync(database, bytes);
		const inspected = await inspect(damaged);
		assert.equal(inspected.code, 1);
		assert.match(
			messagesOf(inspected, 'database-damaged')[0] ?? '',
			/db, page \d+, offset \d+: The page header has page ID/,
		);
		truncateSync(database, 5000);
		assert.equal((await inspect(damaged)).code, 1);
	});

	it('reports a database that is ahead of its WAL', async () => {
		const mixed = join(cluster.dir, 'mixed');
		const [first = 0] = [0, 1, 2].filter(index => index !== leader);
		cpSync(dirs[first] ?? '', mixed, { recursive: true });
		cpSync(join(dirs[leader] ?? '', 'member', 'snap', 'db'), join(mixed, 'member', 'snap', 'db'));
		const inspected = await inspect(mixed);
		const messages = messagesOf(inspected, 'database-ahead-of-wal');
		// Whether the database is ahead depends on its last commit before the kill.
		const [row] = (await quorum(['inspect', mixed, 'indexes', '--format', 'json'])).stdout.split('\n');
		const { consistentIndex, lastIndex } = JSON.parse(row ?? '') as { consistentIndex: number; lastIndex: number };
		assert.equal(messages.length, consistentIndex > lastIndex ? 1 : 0);
	});

	it('reports an etcd version that cannot read the files', async () => {
		assert.match(
			messagesOf(await inspect(dirs[0] ?? '', '--etcd-version', '3.4'), 'version-unfit')[0] ?? '',
			/etcd 3\.4 does not start/,
		);
		assert.deepEqual(messagesOf(await inspect(dirs[0] ?? '', '--etcd-version', '3.7'), 'version-unfit'), []);
	});
});

describe('quorum inspect with the files of a cluster that has an alarm and a learner', function () {
	this.timeout(120_000);
	let cluster: Cluster;

	before(async () => {
		cluster = await startCluster({ size: 1, quotaBytes: 16 * 1024 * 1024 });
		await cluster.etcdctl(['member', 'add', 'late', '--learner', '--peer-urls=http://127.0.0.1:1']);
		await assert.rejects(cluster.fill({ bytes: 40_000_000 }));
		await cluster.member(0).stop();
	});
	after(() => cluster.close());

	it('reports both', async () => {
		const inspected = await inspect(cluster.member(0).dataDir);
		assert.match(messagesOf(inspected, 'alarm-stored')[0] ?? '', /alarm NOSPACE is active/);
		assert.match(messagesOf(inspected, 'learner-left')[0] ?? '', /is a learner/);
		assert.deepEqual(messagesOf(inspected, 'membership-inconsistent'), []);
	});
});

describe('quorum inspect with the log of a member', function () {
	this.timeout(60_000);

	it('reports lost peers and a missing leader', async () => {
		const cluster = await startCluster();
		const { clientUrl } = cluster.member(0);
		try {
			await cluster.member(1).kill();
			await cluster.member(2).kill();
			await assert.rejects(cluster.etcdctl(['put', 'a', 'b', '--command-timeout=2s'], { endpoint: clientUrl }));
			const log = join(cluster.dir, 'etcd.log');
			const deadline = Date.now() + 30_000;
			for (;;) {
				writeFileSync(log, cluster.member(0).log());
				const { stdout } = await quorum(['inspect', log, '--format', 'json']);
				const { report } = JSON.parse(stdout.trimEnd().split('\n').at(-1) ?? '') as Inspected;
				const failed = report.verdicts.filter(({ verdict }) => verdict === 'failed').map(({ check }) => check);
				if (failed.includes('log/peer-lost') && failed.includes('log/no-leader')) {
					return;
				}
				assert.ok(Date.now() < deadline, failed.join());
			}
		} finally {
			await cluster.close();
		}
	});
});
