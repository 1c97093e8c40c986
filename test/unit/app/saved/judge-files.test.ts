import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { explainFiles } from '../../../../src/app/explain-text.ts';
import { judgedText } from '../../../../src/cli/inspect/judged-files.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { walkBucket, rootBucket, Visited } from '../../../../src/storage/format/bbolt/bbolt-bucket.ts';
import { openDatabase } from '../../../../src/storage/format/database.ts';
import { readerOf } from '../../../../src/storage/format/reader.ts';
import { diskFixture } from '../../../support/disk-fixture.ts';

describe('inspecting paths', () => {
	let dir: string;
	before(() => {
		dir = mkdtempSync(join(tmpdir(), 'quorum-inspect-'));
	});
	after(() => rmSync(dir, { recursive: true, force: true }));

	const options = { settings: defaultSettings, targets: {}, now: 0 };
	const judge = (...paths: readonly string[]) => explainFiles(paths, options, new AbortController().signal);
	const file = (name: string, bytes: Uint8Array | string) => {
		writeFileSync(join(dir, name), bytes);
		return join(dir, name);
	};
	const line = '{"level":"warn","ts":"2026-08-20T12:00:00Z","msg":"slow fdatasync","took":"2s"}\n';

	it('accepts a database, a log, and a compressed log together', async () => {
		const result = await judge(
			file('db', diskFixture('db')),
			file('a.log', line),
			file('b.log.gz', gzipSync(line + line)),
		);
		assert.deepEqual([result.disks.length, result.logs.map(({ lines }) => lines)], [1, [1, 2]]);
		const text = judgedText(result, true);
		assert.match(text, /^database: .*\/db$/m);
		assert.match(text.replace(/\s+/g, ' '), /“slow fdatasync” 2 times, first.*line 1.*longest duration is 2 s/);
	});

	it('runs only log checks for a log', async () => {
		const { report } = await judge(file('a.log', line));
		assert.ok(report.verdicts.every(({ check }) => check.startsWith('log/')));
	});

	it('accepts logs with zeros after a crash, and logs from Windows', async () => {
		const result = await judge(
			file('zeros.log', `${line}${'\0'.repeat(9000)}${line}`),
			file('windows.log', Buffer.from(`\ufeff${line}${line}`, 'utf16le')),
		);
		assert.deepEqual(
			result.logs.map(({ lines, foreign }) => [lines, foreign]),
			[
				[2, 0],
				[2, 0],
			],
		);
	});

	it('reads a truncated compressed log as far as possible and reports the truncation', async () => {
		const long = Array.from({ length: 20_000 }, (_, at) => line.replace('2s', `${at + 2}s`)).join('');
		const packed = gzipSync(long);
		const { logs, report } = await judge(file('cut.log.gz', packed.subarray(0, packed.length - 100)));
		assert.ok((logs[0]?.lines ?? 0) > 1000);
		const slow = report.verdicts.find(({ check }) => check === 'log/slow-disk');
		assert.match(JSON.stringify(slow), /read.*unexpected end of/);
		assert.match(JSON.stringify(slow), /slow fdatasync/);
	});

	it('reads a directory as far as permissions allow', async () => {
		const half = mkdtempSync(join(dir, 'half-'));
		mkdirSync(join(half, 'member', 'snap'), { recursive: true });
		writeFileSync(join(half, 'member', 'snap', 'db'), diskFixture('db'));
		// For example because the disk of the WAL is not mounted.
		symlinkSync(join(dir, 'not-there'), join(half, 'member', 'wal'));
		const { disks, report } = await judge(half);
		assert.deepEqual([disks[0]?.database?.entries, disks[0]?.unread.map(({ part }) => part)], [94, ['wal']]);
		const damaged = report.verdicts.find(({ check }) => check === 'disk/wal-damaged');
		assert.match(JSON.stringify(damaged), /Cannot read.*ENOENT/);
	});

	it('rejects files of another program', async () => {
		const bytes = diskFixture('db');
		const pages = openDatabase(readerOf(bytes))?.pages ?? assert.fail();
		const buckets = [...walkBucket(pages, rootBucket(pages), { visited: new Visited() })];
		buckets.find(({ key }) => Buffer.from(key).equals(Buffer.from('key')))?.key.set(Buffer.from('kex'));
		await assert.rejects(judge(file('other.db', bytes)), /is a bbolt file.*etcd/);
	});

	it('rejects other files instead of reporting them as healthy', async () => {
		assert.match(judgedText(await judge(file('x.yaml', 'kind: Pod\n'))), /^No known cause\.[^]*not an etcd file/);
		await assert.rejects(judge(file('zeros', new Uint8Array(9000))), /database/);
		await assert.rejects(judge(file('empty', '')), /empty is empty\./);
	});
});
