import assert from 'node:assert/strict';
import { copyFileSync, cpSync, globSync, mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { run } from '../../scripts/setup/exec.mjs';
import { root, toolsEnv } from '../../scripts/setup/paths.mjs';
import { startCluster } from '../support/etcd-cluster.ts';
import { makeTempDir, removeTempDir } from '../support/temp-dir.ts';

const recording = join(root, 'test', 'recordings', 'one-member-down-3.6.json');
const out = join(root, 'dist', 'executables');
const isLinuxX64 = process.platform === 'linux' && process.arch === 'x64';

describe('The command line without VS Code @release', function () {
	this.timeout(300_000);
	const folder = makeTempDir('executables');
	before(() =>
		run('npm', ['run', 'executables', '--', isLinuxX64 ? 'linux-x64' : 'npm'], {
			cwd: root,
			env: toolsEnv({ XZ_OPT: '-1' }),
		}),
	);
	after(() => removeTempDir(folder));

	it('is an npm package that runs a diagnosis when it is only unpacked, without a network', async () => {
		const [file = ''] = globSync(join(out, 'quorum-*.tgz'));
		await run('tar', ['-xzf', file, '-C', folder]);
		const quorum = join(folder, 'package', 'dist', 'cli.js');
		const args = ['diagnose', '--replay', recording, '--fail-on', 'never'];
		assert.match(await run(quorum, args, { env: toolsEnv() }), /m0 is not running/);
	});

	it('is one file that also explains checks', async () => {
		const program = join(folder, 'quorum.cjs');
		copyFileSync(join(out, 'quorum.cjs'), program);
		const about = { protocolVersion: '2025-06-18', capabilities: {}, clientInfo: { name: 'test', version: '1' } };
		const calls = [
			{ id: 1, method: 'initialize', params: about },
			{ method: 'notifications/initialized' },
			{ id: 2, method: 'tools/call', params: { name: 'explain_check', arguments: { check: 'etcd/alarm-nospace' } } },
		];
		const input = calls.map(call => `${JSON.stringify({ jsonrpc: '2.0', ...call })}\n`).join('');
		assert.match(await run(process.execPath, [program, 'mcp'], { input }), /rejects writes/);
	});

	it('is an executable that diagnoses a cluster and reads keys with nothing but glibc and libstdc++ on a read-only disk', async function () {
		if (!isLinuxX64) {
			return this.skip();
		}
		const host = join(folder, 'host');
		mkdirSync(host);
		await run('tar', ['-xJf', join(out, 'quorum-linux-x64.tar.xz'), '-C', host]);
		const program = 'quorum-linux-x64/bin/quorum';
		for (const [, name, library] of (await run('ldd', [join(host, program)])).matchAll(/(?:(\S+) => |\t)(\/\S+)/g)) {
			// The host has no cache of the loader, so it finds libraries only in the default folders.
			const copy = name === undefined ? join(host, library) : join(host, 'lib', name);
			mkdirSync(dirname(copy), { recursive: true });
			copyFileSync(library, copy);
		}
		const cluster = await startCluster({ tls: true });
		try {
			const { ca = '', cert = '', key = '' } = cluster.tls ?? {};
			[ca, cert, key].forEach(file => cpSync(file, join(host, file)));
			await cluster.etcdctl(['put', '/a', 'the value']);
			await cluster.member(1).kill();
			const access = ['--cacert', ca, '--cert', cert, '--key', key];
			const args = [
				'diagnose',
				'--endpoints',
				cluster.endpoints.join(','),
				...access,
				'--timeout',
				'2s',
				'--window',
				'0',
				'--fail-on',
				'never',
			];
			const enter = 'mount --bind "$0" "$0"; mount -o remount,bind,ro "$0"; exec chroot "$0" "$@"';
			const namespace = ['--map-root-user', '--mount', 'sh', '-ec', enter, host];
			const text = await run('unshare', [...namespace, `/${program}`, ...args]);
			assert.match(text, /m1 is not running/);
			const get = ['keys', 'get', '/a', '--endpoints', cluster.member(0).clientUrl, ...access];
			assert.match(await run('unshare', [...namespace, `/${program}`, ...get]), /the value/);
		} finally {
			await cluster.close();
		}
	});

	it('needs no newer glibc than 2.28', async function () {
		if (!isLinuxX64) {
			return this.skip();
		}
		const symbols = await run('objdump', ['-T', join(out, 'quorum')]);
		const minors = [...symbols.matchAll(/GLIBC_2\.(\d+)/g)].map(([, minor]) => Number(minor));
		assert.ok(Math.max(...minors) <= 28);
	});
});
