import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runOnHost } from '../support/run-on-host.ts';
import { shellOn } from '../../src/host/node/shell.ts';
import type { SshHost } from '../../src/net/ssh/ssh-host.ts';
import { startSshHosts, type SshHosts } from '../support/ssh-hosts.ts';

describe('A command over SSH', () => {
	let hosts: SshHosts;
	const host = (more: Partial<SshHost> = {}): SshHost => ({
		name: 'cp-1',
		destination: 'cp-1',
		configFile: hosts.configFile,
		sudo: false,
		...more,
	});
	const signal = () => AbortSignal.timeout(20_000);

	before(async () => {
		hosts = await startSshHosts({ names: ['cp-1', 'cp-2'], programs: {}, password: 'open sesame' });
	});
	after(() => hosts.close());

	it('passes every argument unchanged', async () => {
		const words = ['a b', "it's", '$HOME', '"', '\\', '*', '', ';true', 'x\ny'];
		const { stdout, code } = await runOnHost(host(), ['printf', '%s|', ...words], { signal: signal() });
		assert.equal(code, 0);
		assert.equal(stdout, words.map(word => `${word}|`).join(''));
	});

	it('passes standard input, and returns the output and the exit code', async () => {
		const script = 'cat; echo said >&2; exit 3';
		const ran = await runOnHost(host(), ['sh', '-c', script], { signal: signal(), stdin: 'given' });
		assert.deepEqual(ran, { code: 3, stdout: 'given', stderr: 'said\n' });
	});

	it('runs as root with sudo and without the proxy, and reports a user who may not', async () => {
		const script = ['sh', '-c', 'id -u; echo "$http_proxy$https_proxy"; exit 255'];
		const ran = await runOnHost(host({ sudo: true }), script, { signal: signal() });
		assert.deepEqual(ran, { code: 255, stdout: '0\n\n', stderr: '' });
		const refused = shellOn(host({ user: 'guest' }), { secrets: undefined, signal: signal() }).run(script);
		await assert.rejects(refused, /cp-1: permission denied.*a password is required/);
	});

	it('overrides settings for interactive use', async () => {
		const configFile = join(hosts.dir, 'interactive_config');
		const settings = 'RemoteCommand tmux\nRequestTTY force\nSessionType none\nStdinNull yes\n';
		writeFileSync(configFile, settings + readFileSync(hosts.configFile, 'utf8'));
		assert.equal((await runOnHost(host({ configFile }), ['cat'], { stdin: 'a\n' })).stdout, 'a\n');
	});

	it('fails if the command does not run to its end', async () => {
		const ended = runOnHost(host(), ['sh', '-c', 'echo part; kill -9 $PPID'], { signal: signal() });
		await assert.rejects(ended, /connection was lost while the command ran/);
		await hosts.run('cp-1', `sed -i '/^guest:/s,/bin/bash,/usr/sbin/nologin,' /etc/passwd`);
		const closed = runOnHost(host({ user: 'guest' }), ['true'], { signal: signal() });
		await assert.rejects(closed, /did not run the command: This account is currently not available/);
	});

	it('rejects unknown and changed host keys', async () => {
		const known = readFileSync(hosts.knownHosts, 'utf8');
		const [first = '', second = ''] = known.trim().split('\n');
		const [, ...otherKey] = second.split(' ');
		try {
			writeFileSync(hosts.knownHosts, '');
			await assert.rejects(runOnHost(host(), ['true'], { signal: signal() }), /the SSH host key is unknown/);
			writeFileSync(hosts.knownHosts, `${[first.split(' ')[0], ...otherKey].join(' ')}\n`);
			await assert.rejects(runOnHost(host(), ['true'], { signal: signal() }), /SSH host key has changed/);
			assert.equal(readFileSync(hosts.knownHosts, 'utf8').trim().split('\n').length, 1, 'no host key was added');
		} finally {
			writeFileSync(hosts.knownHosts, known);
		}
	});

	it('supports passwords, and reports a wrong one', async () => {
		const configFile = join(hosts.dir, 'password_config');
		writeFileSync(
			configFile,
			readFileSync(hosts.configFile, 'utf8').replace(/^\tIdentityFile.*$/gm, '\tPubkeyAuthentication no'),
		);
		const opened = await runOnHost(host({ configFile }), ['printenv', 'SUDO_USER'], {
			signal: signal(),
			secrets: { password: 'open sesame' },
		});
		assert.equal(opened.stdout.trim(), 'ops');
		const wrong = runOnHost(host({ configFile }), ['true'], { signal: signal(), secrets: { password: 'wrong' } });
		await assert.rejects(wrong, /cp-1: SSH access denied: .*Permission denied/);
	});

	it('reports timeouts and unreachable hosts', async () => {
		await assert.rejects(runOnHost(host(), ['sleep', '30'], { signal: AbortSignal.timeout(1500) }), /timed out/);
		await hosts.host('cp-2').kill();
		await assert.rejects(
			runOnHost(host({ name: 'cp-2', destination: 'cp-2' }), ['true'], { signal: signal() }),
			/cp-2 is not reachable: .*refused/,
		);
		await hosts.host('cp-2').boot();
		const back = await runOnHost(host({ name: 'cp-2', destination: 'cp-2' }), ['true'], { signal: signal() });
		assert.equal(back.code, 0);
	});
});
