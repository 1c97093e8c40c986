import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { setTrust } from '../../../src/base/trust.ts';
import { recoverCommand } from '../../../src/cli/operations/recover-command.ts';
import { lint } from '../../../src/config/lint/lint.ts';
import { InvalidHostError } from '../../../src/config/schema/host-entry.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { parseHostsFile } from '../../../src/operations/recovery/hosts-file.ts';
import { runOnHost } from '../../support/run-on-host.ts';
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

describe('The hosts.json of etcd-recovery', () => {
	const login = { username: 'admin', password: 'sample-password', private_key: '/k', passphrase: 'sample-phrase' };
	const textOf = (fields: object) =>
		JSON.stringify([{ name: 'vm1', host: '192.0.2.1', ...fields, backedup_manifest: '/root/etcd.yaml' }], null, 1);
	const lintOf = (text: string) =>
		findingsOf(lint([{ path: 'hosts.json', text }], { settings: defaultSettings, targets: {}, now: 0 }).report);
	/** The severity and the key of each line that lint marks. */
	const marked = (text: string, id = 'config/recovery-hosts-invalid') =>
		lintOf(text)
			.filter(({ check }) => check === id)
			.map(({ severity, location }) => `${severity} ${text.split('\n')[(location?.line ?? 0) - 1]?.split('"')[1]}`);

	it('gives the same login in "ssh" as beside "host"', () => {
		const file = parseHostsFile(textOf({ ssh: login, vmtools: null }), 'hosts.json');
		assert.deepEqual(file, parseHostsFile(textOf(login), 'hosts.json'));
		assert.deepEqual(file.secrets, { vm1: { password: login.password, passphrase: login.passphrase } });
		assert.deepEqual(marked(textOf({ ssh: login })), []);
		assert.deepEqual(marked(textOf({ ssh: login }), 'config/secret-in-clear'), ['info password', 'info passphrase']);
	});

	for (const [name, fields, key] of [
		['vmtools', { vmtools: { vm: '/dc/vm/a', guest_password: 'sample-password' } }, 'vmtools'],
		['a text as "ssh"', { ssh: 'admin' }, 'ssh'],
		['an option as the user', { ssh: { username: '-oProxyCommand=x' } }, 'username'],
		['a number as the password', { ssh: { password: 1234 } }, 'password'],
		['two users', { user: 'root', ssh: login }, 'user'],
	] as const) {
		it(`is refused for ${name}, and lint marks that line`, () => {
			assert.throws(
				() => parseHostsFile(textOf(fields), 'hosts.json'),
				error => error instanceof InvalidHostError && error.path.at(-1) === key && !/sample-/.test(error.message),
			);
			assert.deepEqual(marked(textOf(fields)), [`error ${key}`]);
		});
	}

	it('gets an error for a misspelled field in "ssh"', () => {
		assert.deepEqual(marked(textOf({ ssh: { username: 'root', private_kye: '/k' } })), ['error private_kye']);
	});
});
