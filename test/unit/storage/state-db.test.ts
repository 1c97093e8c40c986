import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { gzipSync } from 'node:zlib';
import { serveBackup } from '../../../src/backup/node/serve-backup.ts';
import { openDatabase } from '../../../src/storage/format/database.ts';
import { readerOf } from '../../../src/storage/format/reader.ts';
import { changesOf } from '../../../src/storage/format/stored-keys.ts';
import { DatabaseBrowser } from '../../../src/storage/inspect/browse/database-browser.ts';
import { KineFile } from '../../support/kine-file.ts';
import { backupBytes, beforeDeletion } from '../../support/kubernetes-backup.ts';
import { runInProcess } from '../../support/run-in-process.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('state.db as a backup', () => {
	let dir: string;
	const quorum = (...args: string[]) => runInProcess(args, dir);
	const db = 'k3s/server/db/state.db';
	const deleted = '/registry/configmaps/kube-system/coredns';

	// It has the same writes as the database of etcd, and the deletions only in its WAL.
	before(() => {
		dir = makeTempDir('state-db');
		writeFileSync(join(dir, 'etcd.db'), backupBytes);
		const etcd = openDatabase(readerOf(backupBytes));
		assert.ok(etcd);
		using file = new KineFile(join(dir, 'live', 'state.db'));
		for (const { key, value, revision } of changesOf(etcd)) {
			const name = Buffer.from(key).toString();
			if (revision.isTombstone) file.delete(name, revision.main);
			else file.put(name, value, revision.main);
			if (revision.main === beforeDeletion) file.checkpoint();
		}
		file.copyTo(join(dir, db));
		// A data directory also has logs and manifests.
		mkdirSync(join(dir, 'k3s/agent/containerd'), { recursive: true });
		writeFileSync(join(dir, 'k3s/agent/containerd/containerd.log'), 'level=info msg="starting containerd"\n');
		writeFileSync(
			join(dir, 'k3s/server/dns.yaml'),
			'apiVersion: v1\nkind: ServiceAccount\nmetadata:\n  name: coredns\n',
		);
		file.copyTo(join(dir, 'alone', 'state.db'), ['']);
		truncateSync(file.copyTo(join(dir, 'cut', 'state.db'), ['']), 40_960);
		file.put('/registry/late', Buffer.from('x'), 250_000);
		file.compact(100);
		file.copyTo(join(dir, 'behind', 'state.db'));
	});
	after(() => removeTempDir(dir));

	for (const [command = '', ...words] of [
		['undelete', '--namespace', 'shop-system'],
		['history', 'configmap', 'kube-system/coredns'],
		['inspect', 'stats'],
		['inspect', 'get', deleted, '--revision', String(beforeDeletion)],
	]) {
		it(`gives the same result as etcd for ${command} ${words.join(' ')}`, async () => {
			const [ofKine, ofEtcd] = [await quorum(command, db, ...words), await quorum(command, 'etcd.db', ...words)];
			assert.equal(ofKine.code, 0, ofKine.stderr);
			assert.ok(ofKine.stdout.length > 50);
			assert.equal(ofKine.stdout.replaceAll(db, 'etcd.db'), ofEtcd.stdout.replace(/^version: .*\n/m, ''));
		});
	}

	it('is healthy, and is not changed', async () => {
		const folder = join(dir, 'k3s/server/db');
		const contents = () => readdirSync(folder).map(name => [name, readFileSync(join(folder, name))]);
		const before = contents();
		const { code, stdout } = await quorum('inspect', db, '--fail-on', 'warning');
		assert.equal(code, 0, stdout);
		assert.match(stdout, /^datastore: +SQLite$/m);
		assert.match(stdout, /^revision: +136$/m);
		assert.match((await quorum('inspect', db, 'check')).stdout, /^problems: +0$/m);
		assert.deepEqual(contents(), before);
	});

	it('is found with its WAL in folders and archives', async () => {
		execFileSync('tar', ['-czf', 'k3s.tar.gz', 'k3s'], { cwd: dir });
		for (const path of ['k3s', 'k3s/server', 'k3s/server/db', `${db}-wal`, 'k3s.tar.gz', `k3s.tar.gz/${db}`]) {
			assert.match((await quorum('inspect', path)).stdout, /^revision: +136$/m, path);
			assert.match((await quorum('history', path, 'cm', 'kube-system/coredns')).stdout, /deleted/, path);
		}
	});

	it('warns about an open transaction in a rollback journal, until it is rolled back or committed', async () => {
		using file = new KineFile(join(dir, 'journaled', 'state.db'));
		file.sql.exec('PRAGMA journal_mode=PERSIST; PRAGMA cache_size=1; BEGIN');
		for (let number = 0; number < 50; number++) file.put(`/registry/open/${number}`, Buffer.alloc(4000));
		const copy = file.copyTo(join(dir, 'open', 'state.db'), ['', '-journal']);
		execFileSync('tar', ['-czf', 'open.tgz', 'open'], { cwd: dir });
		const warning = /state\.db-journal\s+has\s+an\s+open\s+transaction/;
		const printed = async (...args: string[]): Promise<string> => {
			const { stdout, stderr } = await quorum('inspect', ...args);
			return stdout + stderr;
		};
		for (const args of [['open'], ['open.tgz'], [copy, 'check'], [copy, 'keys']]) {
			assert.match(await printed(...args), warning, args.join(' '));
		}
		assert.equal((await quorum('inspect', copy, '--fail-on', 'warning')).code, 1);

		using repaired = new DatabaseSync(copy);
		repaired.exec('PRAGMA quick_check');
		assert.doesNotMatch(await printed(copy, 'keys'), /transaction|registry\/open/);
		file.sql.exec('COMMIT');
		assert.doesNotMatch(await printed(file.path, 'check'), warning);
	});

	it('is refused if compression separates it from its WAL', async () => {
		const [database, wal] = [readFileSync(join(dir, db)), readFileSync(join(dir, `${db}-wal`))];
		const layouts = {
			both: { 'state.db.gz': gzipSync(database), 'state.db-wal.gz': gzipSync(wal) },
			database: { 'state.db.gz': gzipSync(database), 'state.db-wal': wal },
			wal: { 'state.db': database, 'state.db-wal.gz': gzipSync(wal) },
		};
		for (const [folder, files] of Object.entries(layouts)) {
			mkdirSync(join(dir, folder));
			Object.entries(files).forEach(([name, bytes]) => writeFileSync(join(dir, folder, name), bytes));
			execFileSync('tar', ['-cf', `${folder}.tar`, folder], { cwd: dir });
			const file = `${folder}/${Object.keys(files)[0]}`;
			for (const path of [file, `${folder}.tar`, `${folder}.tar/${file}`]) {
				for (const command of ['inspect', 'undelete']) {
					const { code, stderr } = await quorum(command, path);
					assert.notEqual(code, 0, `${command} ${path}`);
					assert.match(stderr, /newest\s+changes\s+of\s+\S+\s+are\s+in\s+\S+state\.db-wal/, `${command} ${path}`);
				}
			}
		}
		execFileSync('gunzip', ['state.db.gz', 'state.db-wal.gz'], { cwd: join(dir, 'both') });
		assert.match((await quorum('inspect', 'both')).stdout, /^revision: +136$/m);
	});

	it('says that it may be old without its WAL', async () => {
		writeFileSync(join(dir, 'state.db.gz'), gzipSync(readFileSync(join(dir, 'alone/state.db'))));
		for (const args of [
			['inspect', 'alone/state.db'],
			['inspect', 'state.db.gz', 'get', deleted],
			['history', 'alone'],
			['diagnose', '--backup', 'alone'],
			['undelete', 'alone', '--namespace', 'shop-system'],
		]) {
			const { stdout, stderr } = await quorum(...args);
			assert.match(stdout + stderr, /was\s+read\s+without\s+its\s+WAL/);
		}
		const served = await serveBackup(join(dir, 'alone'), [], new AbortController().signal);
		served.close();
		assert.match(served.warnings.join(), /was\s+read\s+without\s+its\s+WAL/);
	});

	it('is compared with an older copy, and with etcd', async () => {
		const { stderr } = await quorum('inspect', 'alone', 'diff', db);
		assert.match(stderr, /Compared at revision 118\. Only k3s.* has later writes, up to revision 136/);
		assert.match((await quorum('inspect', db, 'diff', 'etcd.db')).stderr, /Both have the same data at revision 136/);
	});

	it('is not ranked like a member of etcd', async () => {
		const { stdout } = await quorum('inspect', db, 'live');
		assert.match(stdout, / 0 unknown\./);
		assert.doesNotMatch(stdout, /commit index/);
	});

	it('names what works only with etcd', async () => {
		for (const what of ['buckets', 'hash', 'pages', 'indexes', 'wal']) {
			const { code, stderr } = await quorum('inspect', db, what);
			assert.equal(code, 2, what);
			assert.match(stderr, /is a SQLite database/);
		}
	});

	it('gets findings of its own, without advice for etcd', async () => {
		const cut = await quorum('inspect', 'cut');
		assert.equal(cut.code, 1);
		assert.match(cut.stdout, /disk\/sqlite-damaged/);
		assert.match(cut.stdout, /The file is truncated/);
		assert.doesNotMatch(cut.stdout, /member replace|recover assess/);
		assert.match((await quorum('inspect', 'behind')).stdout, /compacted only up to 100: 249900\s+revisions\s+behind/);
	});

	it('opens in the browser of the editor', async () => {
		const browser = await DatabaseBrowser.open(join(dir, db), new AbortController().signal);
		try {
			assert.ok(browser.overview().lines.some(({ text }) => text === 'SQLite'));
			assert.equal(browser.changes().changes[0]?.id.main, 136);
			assert.equal((await browser.read(new AbortController().signal, () => undefined)).isWhole, true);
			const created = browser.key(deleted).changes.at(-1);
			assert.match(created ? browser.value(created, false).text : '', /Corefile/);
		} finally {
			browser.close();
		}
	});

	it('lists the snapshots of K3s, whose names have no extension', async () => {
		const folder = 'ha/server/db/snapshots';
		mkdirSync(join(dir, folder), { recursive: true });
		writeFileSync(join(dir, folder, 'etcd-snapshot-s1-1767225600'), backupBytes);
		assert.match((await quorum('inspect', 'ha')).stdout, /^database: .*etcd-snapshot-s1-1767225600$/m);
		writeFileSync(join(dir, folder, 'on-demand-s1-1767268800'), backupBytes);
		for (const path of ['ha', 'ha/server/db', folder]) {
			for (const command of ['inspect', 'history']) {
				assert.match((await quorum(command, path)).stderr, /Name one of them: \S+s1-1767225600 \S+s1-1767268800\n/);
			}
		}
	});
});
