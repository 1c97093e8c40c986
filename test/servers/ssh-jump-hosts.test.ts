import assert from 'node:assert/strict';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../scripts/setup/exec.mjs';
import { ensureSshd } from '../../scripts/setup/sshd.mjs';
import { inOneRun } from '../../src/net/route/one-run.ts';
import { HostSession } from '../../src/net/ssh/session.ts';
import type { HostSecrets } from '../../src/net/ssh/ssh-host.ts';
import { runOnHost } from '../support/run-on-host.ts';
import { freePort } from '../support/ports.ts';
import { startSshHosts, type SshHosts, type TestHost } from '../support/ssh-hosts.ts';

const password = 'open sesame';

describe('ssh through a jump host', function () {
	this.timeout(60_000);
	let hosts: SshHosts, jump: TestHost, staging: TestHost, production: TestHost;
	/** By host: the port of a second sshd, which asks through PAM with keyboard-interactive. */
	const pamPorts = new Map<TestHost, number>();

	const hostOf = (configFile: string) => ({ name: 'node', destination: 'node', configFile, sudo: false });
	const signal = () => AbortSignal.timeout(20_000);

	/** The lines are for the hosts `node` and `jump`. */
	function configure(name: string, ofNode: readonly string[], ofJump: readonly string[] = []): string {
		const all = readFileSync(hosts.configFile, 'utf8').replaceAll(/^\tIdentityFile.*\n/gm, '');
		const common = ['HostName 127.0.0.1', 'User ops', `UserKnownHostsFile ${hosts.knownHosts}`, 'IdentitiesOnly yes'];
		const key = [...ofNode, ...ofJump].some(line => line.startsWith('IdentityFile'))
			? []
			: [`IdentityFile ${join(hosts.dir, 'key')}`];
		const path = join(hosts.dir, name);
		writeFileSync(
			path,
			['Host node', ...ofNode, ...common, 'Host jump', ...ofJump, all, 'Host *', ...key, ''].join('\n'),
		);
		return path;
	}

	async function askName(configFile: string, more: { secrets?: HostSecrets } = {}): Promise<string> {
		return (await runOnHost(hostOf(configFile), ['cat', '/etc/site'], { signal: signal(), ...more })).stdout;
	}

	before(async () => {
		hosts = await startSshHosts({ names: ['jump', 'staging', 'production'], programs: {}, password });
		[jump, staging, production] = hosts.hosts;
		const sshd = await ensureSshd();
		const known = [readFileSync(hosts.knownHosts, 'utf8')];
		for (const host of hosts.hosts) {
			const port = await freePort();
			const options = '-oUsePAM=yes -oPasswordAuthentication=no -oKbdInteractiveAuthentication=yes';
			await hosts.run(
				host.name,
				`printf ${host.name} >/etc/site
				printf '%s required pam_unix.so\\n' auth account session >/etc/pam.d/sshd
				${sshd} -f ${host.folder}/sshd_config -E ${host.folder}/sshd.log -p ${port} ${options}`,
			);
			pamPorts.set(host, port);
			const key = readFileSync(join(host.folder, 'host_key.pub'), 'utf8');
			known.push(`[127.0.0.1]:${port},either ${key}`);
		}
		writeFileSync(hosts.knownHosts, known.join(''));
	});
	after(() => hosts?.close());

	it('shares a session only for the same configuration', async () => {
		const through = (port: number) => [
			'HostKeyAlias either',
			`ProxyCommand ssh -F ${join(hosts.dir, 'ssh_config')} -W 127.0.0.1:${port} jump`,
		];
		const first = configure('first', through(staging.port));
		const second = configure('second', through(production.port));
		const logins = staging.loginsOf('ops');
		await inOneRun(async () => {
			assert.equal(await askName(first), 'staging');
			assert.equal(await askName(second), 'production');
			assert.equal(await askName(first), 'staging');
		});
		assert.equal(staging.loginsOf('ops'), logins + 1);
	});

	it('follows the edited configuration in the next run', async () => {
		const ofNode = [`Port ${staging.port}`, 'ProxyJump jump'];
		assert.equal(await inOneRun(() => askName(configure('edited', ofNode))), 'staging');
		const logins = production.loginsOf('ops');
		assert.equal(await inOneRun(() => askName(configure('edited', ofNode, [`Port ${production.port}`]))), 'staging');
		assert.equal(production.loginsOf('ops'), logins + 1);
	});

	for (const method of ['password', 'keyboard-interactive']) {
		for (const proxy of ['ProxyJump', 'ProxyCommand']) {
			// Both hosts have the same address, user and password, so their prompts are the same.
			it(`gives the password to the node alone, with ${proxy} and the method ${method}`, async () => {
				const asking = (host: TestHost) => [
					`Port ${method === 'password' ? host.port : pamPorts.get(host)}`,
					`PreferredAuthentications ${method}`,
				];
				const name = `${method}-${proxy}`;
				const route = proxy === 'ProxyJump' ? 'jump' : `ssh -F ${join(hosts.dir, name)} -W %h:%p jump`;
				const ofNode = [...asking(staging), `${proxy} ${route}`];
				const secrets = { password };
				assert.equal(await askName(configure(name, ofNode), { secrets }), 'staging');

				const logins = jump.loginsOf('ops');
				const refused = configure(name, ofNode, [...asking(jump), 'NumberOfPasswordPrompts 1']);
				await assert.rejects(askName(refused, { secrets }), /jump host/);
				await assert.rejects(new HostSession(hostOf(refused), secrets).logIn(signal()), /jump host/);
				assert.equal(jump.loginsOf('ops'), logins);
			});
		}
	}

	it('opens a key with the passphrase for both hosts, since that stays on this machine', async () => {
		const key = join(hosts.dir, 'locked-key');
		copyFileSync(join(hosts.dir, 'key'), key);
		await run('ssh-keygen', ['-q', '-p', '-P', '', '-N', 'a phrase', '-f', key]);
		const config = configure(
			'locked',
			[`Port ${staging.port}`, 'ProxyJump jump', `IdentityFile ${key}`],
			[`IdentityFile ${key}`],
		);
		assert.equal(await askName(config, { secrets: { passphrase: 'a phrase' } }), 'staging');
	});
});
