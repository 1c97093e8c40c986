import assert from 'node:assert/strict';
import { createHash, randomBytes } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { routeTo } from '../../src/net/route/route-to.ts';
import { inOneRun } from '../../src/net/route/one-run.ts';
import type { SshHost } from '../../src/net/ssh/ssh-host.ts';
import { runOnHost } from '../support/run-on-host.ts';
import { startSshHosts, type SshHosts } from '../support/ssh-hosts.ts';

describe('The routes of a run', function () {
	this.timeout(60_000);
	let hosts: SshHosts;
	let host: SshHost;
	const signal = () => AbortSignal.timeout(30_000);
	const logins = () => hosts.host('cp-1').loginsOf('ops');
	// The host has its own process IDs.
	const signalSshd = (name: string) =>
		hosts.run('cp-1', `kill -${name} $(ps -u ops -o pid=,comm= | awk '$2 == "sshd" { print $1 }')`);
	const until = (condition: string) => hosts.run('cp-1', `timeout 10 sh -c 'until ${condition}; do sleep 0.1; done'`);

	before(async () => {
		hosts = await startSshHosts({ names: ['cp-1'], programs: {}, password: 'open sesame' });
		host = { name: 'cp-1', destination: 'cp-1', configFile: hosts.configFile, sudo: false };
	});
	afterEach(() => until('! ps -u ops -o stat= | grep -qv Z'));
	after(() => hosts.close());

	it('share one login, which outlasts each of them and ends with the run', async () => {
		const before = logins();
		await inOneRun(async () => {
			await Promise.all([1, 2, 3].map(() => runOnHost(host, ['true'])));
			await setTimeout(1500);
			assert.equal((await inOneRun(() => runOnHost({ ...host, name: 'other' }, ['id', '-u']))).stdout, '0\n');
		});
		assert.equal(logins() - before, 1);
	});

	it('log in again after the session has ended, and do not repeat the command that it took with it', async () => {
		const before = logins();
		await inOneRun(async () => {
			const change = ['sh', '-c', 'echo once >>/run/changes; sleep 3'];
			const lost = assert.rejects(runOnHost(host, change), /connection was lost/);
			await until('[ -s /run/changes ]');
			await signalSshd('KILL');
			await lost;
			assert.equal((await runOnHost(host, ['cat', '/run/changes'])).stdout, 'once\n');
		});
		assert.equal(logins() - before, 2);
	});

	it('send no command into a connection that has broken unnoticed', async () => {
		await inOneRun(async () => {
			await runOnHost(host, ['true']);
			await signalSshd('STOP');
			await setTimeout(1200);
			const running = runOnHost(host, ['echo', 'ran']);
			await setTimeout(300);
			await signalSshd('KILL');
			assert.equal((await running).stdout, 'ran\n');
		});
	});

	it('end one command at its deadline, also one with endless output, and keep the others', async () => {
		const before = logins();
		await inOneRun(async () => {
			const other = runOnHost(host, ['sh', '-c', 'sleep 2; echo done']);
			const into = async output => void (await output.forEach(() => undefined));
			await runOnHost(host, ['true']);
			await assert.rejects(runOnHost(host, ['yes'], { signal: AbortSignal.timeout(500), into }), /timed out/);
			await until('! pgrep -x yes');
			assert.equal((await other).stdout, 'done\n');
		});
		assert.equal(logins() - before, 1);
	});

	it('do not repeat a wrong password', async () => {
		const configFile = join(hosts.dir, 'password_config');
		writeFileSync(configFile, `PubkeyAuthentication no\n${readFileSync(hosts.configFile, 'utf8')}`);
		const tryOnce = () => runOnHost({ ...host, configFile }, ['true'], { secrets: { password: 'wrong' } });
		await inOneRun(async () => {
			await assert.rejects(tryOnce(), /SSH access denied/);
			await assert.rejects(tryOnce(), /SSH access denied/);
		});
		const log = readFileSync(join(hosts.host('cp-1').folder, 'sshd.log'), 'utf8');
		assert.equal(log.match(/Failed password for ops/g)?.length, 1);
	});

	it('carry a large file both ways, and wait for a slow reader', async () => {
		const bytes = randomBytes(100 * 2 ** 20);
		const file = join(hosts.dir, 'large');
		writeFileSync(file, bytes);
		const hash = createHash('sha256');
		const into = async output => {
			await setTimeout(2000);
			assert.ok(output.readableLength < 8 * 2 ** 20);
			await output.forEach(chunk => hash.update(chunk));
		};
		await inOneRun(async () => {
			assert.equal((await runOnHost(host, ['sh', '-c', 'cat >/run/large'], { file })).code, 0);
			assert.equal((await runOnHost(host, ['cat', '/run/large'], { into, signal: signal() })).code, 0);
		});
		assert.equal(hash.digest('hex'), createHash('sha256').update(bytes).digest('hex'));
	});

	it('fail instead of returning a part of the output', async () => {
		// The encoder of the output is the newest process of its name on this host.
		const script = 'echo part; sleep 0.5; kill $(pgrep -nx base64)';
		await assert.rejects(runOnHost(host, ['sh', '-c', script]), /connection was lost/);
	});

	it('end their session by themselves outside of a run', async () => {
		assert.equal((await routeTo(host).run(['true'], signal())).code, 0);
		await until('! pgrep -u ops');
	});
});
