import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { withCompileCache } from '../../support/compile-cache.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const cli = join(import.meta.dirname, '..', '..', '..', 'src', 'cli.ts');
const sample = join(import.meta.dirname, '..', '..', 'recordings', 'one-member-down-3.6.json');

function start(args: readonly string[], more: NodeJS.ProcessEnv = {}) {
	const own = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(ETCDCTL_|LC_|LANG)/.test(name)));
	const child = spawn(process.execPath, [cli, 'diagnose', ...args], { env: { ...own, ...withCompileCache, ...more } });
	const output = { out: '', err: '' };
	child.stdout.on('data', data => (output.out += data));
	child.stderr.on('data', data => (output.err += data));
	const ended = once(child, 'close').then(([code]) => ({ code: Number(code), ...output }));
	return { child, ended };
}

describe('Exit codes of the command line', () => {
	const endpoint = ['--endpoints', '127.0.0.1:1'];
	for (const args of [
		['--bogus'],
		['--format', 'yaml'],
		['--fail-on', 'info'],
		['--timeout', 'soon', ...endpoint],
		['--password-file', sample, ...endpoint],
		['--timeout', '0', ...endpoint],
		['--timeout', '2000h', ...endpoint],
		['--window', '2000h', ...endpoint],
		['something'],
	]) {
		it(`is 2 with a message and an empty stdout for ${args.join(' ')}`, async () => {
			const { code, out, err } = await start(args).ended;
			assert.equal(code, 2, err);
			assert.equal(out, '');
			assert.doesNotMatch(err, /this is a bug|^\s+at /m);
			assert.notEqual(err, '');
		});
	}

	it('is 2 when the report cannot be written', async () => {
		const { code, err } = await start(['--replay', sample, '--output', '/nowhere/at/all']).ended;
		assert.equal(code, 2);
		assert.match(err, /quorum: Cannot write to \/nowhere\/at\/all: ENOENT: no such file or directory$/m);
	});

	it('accepts a timeout of less than a millisecond', async () => {
		const { code, err } = await start([...endpoint, '--window', '0.5ms', '--timeout', '700.5ms']).ended;
		assert.equal(code, 2);
		assert.equal(err, 'No member responded.\n');
	});

	it('is not affected by a closed pipe', async () => {
		const { child, ended } = start(['--replay', sample, '--fail-on', 'never']);
		child.stdout.destroy();
		assert.deepEqual(await ended, { code: 0, out: '', err: '' });
	});

	it('is 2 for a connection with a user but without a password', async () => {
		const dir = makeTempDir('connections');
		mkdirSync(join(dir, 'quorum'));
		const saved = [
			{ name: 'open', endpoints: ['127.0.0.1:1'] },
			{ name: 'closed', endpoints: ['127.0.0.1:1'], user: 'root' },
		];
		writeFileSync(join(dir, 'quorum', 'connections.json'), JSON.stringify(saved));
		const run = async (...args: readonly string[]) => {
			const { code, err } = await start(['--window', '0', ...args], { XDG_CONFIG_HOME: dir, APPDATA: dir }).ended;
			assert.equal(code, 2);
			return err;
		};
		assert.match(await run('--connection', 'closed'), /"closed".*a password/);
		assert.match(await run('--connection', 'open', '--user', 'root'), /"open".*a password/);
		assert.equal(await run('--connection', 'open', '--user', 'root:x'), 'No member responded.\n');
		assert.equal(await run('--connection', 'closed', '--user', 'root:x'), 'No member responded.\n');
		removeTempDir(dir);
	});

	it('is 2 without a report after Ctrl-C', async function () {
		if (process.platform === 'win32') {
			// On Windows, a signal ends the process immediately.
			this.skip();
		}
		const sockets: Socket[] = [];
		const silent = createServer(socket => sockets.push(socket.resume().on('error', () => socket.destroy())));
		await once(silent.listen(0, '127.0.0.1'), 'listening');
		// A server that listens has a port.
		const { port } = silent.address() as AddressInfo;
		const { child, ended } = start(['--endpoints', `127.0.0.1:${port}`, '--timeout', '30s']);
		await once(silent, 'connection');
		child.kill('SIGINT');
		assert.deepEqual(await ended, { code: 2, out: '', err: 'quorum: Interrupted. No report was created.\n' });
		sockets.forEach(socket => socket.destroy());
		silent.close();
	});
});
