import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { GiB } from '../../../src/base/bytes.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import type { HostState } from '../../../src/model/host.ts';
import { readK3sHost } from '../../support/k3s-host.ts';
import { KineFile } from '../../support/kine-file.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

function judge(state: HostState) {
	const facts = { now: state.now, hosts: [{ name: 's1', state }] };
	const { report } = judgeRun({ facts, gaps: {} }, { name: 's1' }, { settings: defaultSettings, only: [] }, state.now);
	const kindsOf = (prefix: string) => [
		...new Set(report.verdicts.filter(({ check }) => check.startsWith(prefix)).map(({ verdict }) => verdict.kind)),
	];
	return { findings: findingsOf(report), ofEtcd: kindsOf('etcd/'), ofSqlite: kindsOf('host/sqlite-') };
}

// The scripts are for Linux hosts.
(process.platform === 'linux' ? describe : describe.skip)('a server of K3s with SQLite', () => {
	let dir: string;
	let path: string;
	beforeEach(() => (path = join((dir = makeTempDir('k3s')), 'server/db/state.db')));
	afterEach(() => removeTempDir(dir));

	/** With small pages, the table has three levels. */
	function write(compacted: number, newest: number): void {
		using file = new KineFile(path, 512);
		for (let at = 0; at < 400; at++) file.put(`/registry/leases/l${at % 5}`, Buffer.alloc(150));
		file.put('/registry/last', Buffer.alloc(3000), newest);
		file.compact(compacted);
	}

	it('is healthy, and checks of etcd do not apply', async () => {
		write(200, 1300);
		const state = await readK3sHost(dir);
		const { sizeBytes, freeBytes = 0, ...rest } = state.sqlite ?? {};
		assert.deepEqual([state.datastore, rest], ['sqlite', { path, revision: 1300, compactRevision: 200 }]);
		assert.ok(sizeBytes === statSync(path).size && freeBytes > 0);
		assert.deepEqual(judge(state), { findings: [], ofEtcd: ['notApplicable'], ofSqlite: ['passed'] });
		assert.deepEqual(readdirSync(join(dir, 'server/db')), ['state.db']);
	});

	it('has findings for its size, its WAL and its compaction', async () => {
		write(70_000, 5_000_000_000);
		writeFileSync(`${path}-wal`, '');
		truncateSync(path, 3 * GiB);
		truncateSync(`${path}-wal`, 4 * GiB);
		const messages = new Map(judge(await readK3sHost(dir)).findings.map(({ check, message }) => [check, message]));
		assert.match(messages.get('host/sqlite-large') ?? '', /state\.db on s1 has grown to 3 GiB/);
		assert.match(messages.get('host/sqlite-wal-large') ?? '', /has grown to 4 GiB/);
		assert.match(messages.get('host/sqlite-compaction-behind') ?? '', /revision 5000000000, .* up to 70000:/);
	});

	it('is not healthy if its revisions cannot be read', async () => {
		write(0, 500);
		truncateSync(path, 1024);
		assert.deepEqual(judge(await readK3sHost(dir)).ofSqlite, ['unknown']);
	});

	it('is not taken for one because of a file that is left over', async () => {
		write(0, 500);
		const external = await readK3sHost(dir, '--datastore-endpoint=mysql://db');
		assert.deepEqual([external.datastore, judge(external).ofSqlite], ['external', ['notApplicable']]);
		assert.equal((await readK3sHost(dir, '--cluster-init')).datastore, undefined);
		mkdirSync(join(dir, 'server/db/etcd/member/wal'), { recursive: true });
		const migrated = await readK3sHost(dir);
		assert.deepEqual([migrated.datastore, judge(migrated).ofEtcd], ['etcd', ['unknown']]);
	});
});
