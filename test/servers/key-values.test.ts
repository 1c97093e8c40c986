import assert from 'node:assert/strict';
import { join } from 'node:path';
import { etcdVersions } from '../../scripts/setup/etcd.mjs';
import { run } from '../../scripts/setup/exec.mjs';
import { shellCommand } from '../../src/base/shell/shell-command.ts';
import { quorum } from '../support/command-line.ts';
import { startCluster, type Cluster } from '../support/etcd-cluster.ts';
import { clusterIdOf } from '../support/operations.ts';
import { versionTag } from '../support/tags.ts';

describe('A value that a script reads and writes', function () {
	this.timeout(120_000);
	let etcd: Cluster;
	afterEach(() => etcd.close());

	const keys = (...args: string[]) =>
		quorum(['keys', ...args, '--endpoints', ...etcd.endpoints], { XDG_STATE_HOME: join(etcd.dir, 'state') });
	const put = async (key: string, value: string) =>
		keys('put', key, value, '--unlock', '--yes', '--cluster', await clusterIdOf(etcd));
	const stored = (key: string) => etcd.etcdctl(['get', key, '--print-value-only']);
	const onTerminal = (...args: string[]) => {
		const command = shellCommand(['env', 'LC_ALL=C', process.execPath, 'dist/cli.js', ...args]);
		return run('script', ['--quiet', '--return', '--command', command, '/dev/null']);
	};

	it('keeps its password, which a terminal does not show', async () => {
		etcd = await startCluster({ size: 1 });
		const value = { host: 'db1', password: 'hunter2' };
		await etcd.etcdctl(['put', '/app/db', JSON.stringify(value)]);
		await etcd.etcdctl(['put', '/app/token', 'hunter3']);

		const { stdout } = await keys('get', '/app/db');
		assert.equal(stdout, `${JSON.stringify(value, undefined, 2)}\n`);
		assert.equal((await put('/app/db', stdout.replace('db1', 'db2'))).code, 0);
		assert.deepEqual(JSON.parse(await stored('/app/db')), { ...value, host: 'db2' });
		assert.equal((await keys('get', '/app/token')).stdout, '(hidden secret value)\n');

		const shown = await onTerminal('keys', 'get', '/app/db', '--endpoints', ...etcd.endpoints);
		assert.doesNotMatch(shown, /hunter2/);
		const refused = await put('/app/db', shown.slice(shown.indexOf('{')));
		assert.equal(refused.code, 2);
		assert.match(refused.stderr, /in place of a secret.*--reveal/);
		assert.match(await stored('/app/db'), /hunter2/);

		const snapshot = join(etcd.dir, 'snapshot.db');
		await etcd.etcdctl(['snapshot', 'save', snapshot]);
		for (const words of [
			['keys', '--decode'],
			['get', '/app/db'],
		]) {
			assert.match((await quorum(['inspect', snapshot, ...words])).stdout, /^(?![^]*hunter3)[^]*hunter2/);
			assert.match(await onTerminal('inspect', snapshot, ...words), /^(?![^]*hunter)[^]*db2/);
		}
		const json = await quorum(['inspect', snapshot, 'get', '/app/db', '--format', 'json']);
		assert.equal(JSON.parse(JSON.parse(json.stdout).value).password, 'hunter2');
	});

	for (const version of etcdVersions) {
		it(`keeps its lease with etcd ${version}${versionTag(version, '@release')}`, async () => {
			etcd = await startCluster({ size: 1, version });
			const [, lease = ''] = (await etcd.etcdctl(['lease', 'grant', '600'])).split(' ');
			await etcd.etcdctl(['put', '/app/leader', 'a', `--lease=${lease}`]);
			const { stdout } = await keys('put', '/app/leader', 'b', '--dry-run');
			const changed = await put('/app/leader', 'b');
			assert.equal(changed.code, 0);
			assert.equal(await stored('/app/leader'), 'b\n');
			assert.match(await etcd.etcdctl(['lease', 'timetolive', lease, '--keys']), /\/app\/leader/);

			const [, undo] = /To undo, run: quorum keys (undo \S+)/.exec(changed.stderr);
			assert.equal((await keys(...undo.split(' '), '--unlock', '--yes', '--cluster', await clusterIdOf(etcd))).code, 0);
			assert.equal(await stored('/app/leader'), 'a\n');
			const [, printed] = /etcdctl \S+ (put .* b)\b/.exec(stdout);
			await etcd.etcdctl(printed.split(' '));
			assert.equal(await stored('/app/leader'), 'b\n');
			await etcd.etcdctl(['lease', 'revoke', lease]);
			assert.equal(await stored('/app/leader'), '');
			assert.equal((await put('/app/leader', 'new')).code, 0);
		});
	}
});
