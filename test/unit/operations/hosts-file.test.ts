import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { setTrust } from '../../../src/base/trust.ts';
import { recoverCommand } from '../../../src/cli/operations/recover-command.ts';
import { parseHostsFile } from '../../../src/operations/recovery/hosts-file.ts';
import { runOnHost } from '../../../src/net/ssh/ssh.ts';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

describe('An untrusted hosts.json', () => {
	const textOf = (host: object) => JSON.stringify([{ name: 'cp-1', host: 'cp-1', ...host }]);

	it('cannot select an SSH configuration that starts a program', async () => {
		const dir = makeTempDir('hosts');
		try {
			const file = join(dir, 'hosts.json');
			writeFileSync(file, textOf({ ssh_config: join(dir, 'ssh.conf') }));
			writeFileSync(join(dir, 'ssh.conf'), 'Host *\n  User root\n  ProxyCommand touch /tmp/started\n');
			const exit = (code: number) => assert.fail(`exit code ${code}`);
			const assessing = recoverCommand(exit).parseAsync(['assess', '--hosts', file], { from: 'user' });
			await assert.rejects(assessing, /sets ssh_config to .*ssh\.conf.*--ssh-config/);
			// ssh reads the bytes, not what they unpack to.
			writeFileSync(join(dir, 'ssh.conf'), gzipSync('User root\n'));
			const packed = recoverCommand(exit).parseAsync(['assess', '--hosts', file], { from: 'user' });
			await assert.rejects(packed, /sets ssh_config to/);
		} finally {
			removeTempDir(dir);
		}
	});

	it("is overridden by the user's SSH configuration", () => {
		const { hosts } = parseHostsFile(textOf({ ssh_config: 'theirs' }), 'hosts.json', 'mine');
		assert.deepEqual(
			hosts.map(host => 'ssh' in host && host.ssh.configFile),
			['mine'],
		);
	});

	it('cannot contain an address or user with shell code', () => {
		for (const host of [{ host: '-oProxyCommand=x' }, { host: 'a`id`' }, { host: 'a b' }, { user: '$(id)' }]) {
			assert.throws(() => parseHostsFile(textOf(host), 'hosts.json'), /is not a valid address or user name/);
		}
		const usual = { host: 'ops@[fe80::1%eth0]', username: 'EXAMPLE\\ops' };
		assert.equal(parseHostsFile(textOf(usual), 'hosts.json').hosts.length, 1);
	});

	it('is never quoted in an error, because it has passwords', () => {
		for (const [text, place] of [
			[`[{"host": "a",\n "password": 'hunter2'}]`, 'line 2, column 14'],
			['[{"password": hunter2}]', 'line 1, column 15'],
			['[{"password": "hunter2",}]', 'line 1, column 25'],
			['[{"password": "hunter2', 'line 1, column 23'],
		] as const) {
			assert.throws(() => parseHostsFile(text, 'hosts.json'), { message: `hosts.json is not valid JSON: ${place}.` });
		}
	});

	it('cannot name an option as its unit, a relative directory, or a text as lost', () => {
		assert.throws(() => parseHostsFile(textOf({ unit: '-H x' }), 'hosts.json'), /name of a systemd service/);
		assert.throws(() => parseHostsFile(textOf({ data_dir: 'etcd' }), 'hosts.json'), /absolute path/);
		assert.throws(() => parseHostsFile(textOf({ lost: 'no' }), 'hosts.json'), /true or false/);
	});

	it('never starts ssh in an untrusted workspace', async () => {
		setTrust(() => false);
		try {
			const host = { name: 'cp-1', destination: 'cp-1', sudo: false };
			const running = runOnHost(host, ['true'], { signal: AbortSignal.timeout(10_000) });
			await assert.rejects(running, /does not start "ssh" in an untrusted workspace/);
		} finally {
			setTrust(() => true);
		}
	});
});
