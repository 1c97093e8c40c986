import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { run } from '../../scripts/setup/exec.mjs';
import { HostSession } from '../../src/net/ssh/session.ts';
import type { HostSecrets, SshHost } from '../../src/net/ssh/ssh-host.ts';
import { runOnHost } from '../support/run-on-host.ts';
import { startSshHosts, type SshHosts } from '../support/ssh-hosts.ts';

describe('One login to a host', () => {
	let hosts: SshHosts;
	const opened: HostSession[] = [];
	const signal = () => AbortSignal.timeout(20_000);
	const logins = () => hosts.host('cp-1').loginsOf('ops');
	const host = (more: Partial<SshHost> = {}): SshHost => ({
		name: 'cp-1',
		destination: 'cp-1',
		configFile: hosts.configFile,
		sudo: false,
		...more,
	});
	function open(more?: Partial<SshHost>, secrets?: HostSecrets): HostSession {
		const session = new HostSession(host(more), secrets);
		opened.push(session);
		return session;
	}
	function configWith(name: string, settings: string): string {
		writeFileSync(join(hosts.dir, name), settings + readFileSync(hosts.configFile, 'utf8'));
		return join(hosts.dir, name);
	}

	before(async () => {
		hosts = await startSshHosts({ names: ['cp-1'], programs: {}, password: 'open sesame' });
	});
	afterEach(() => opened.splice(0).forEach(session => session.close()));
	after(() => hosts.close());

	it('runs commands at once, and keeps their arguments, output and exit codes apart', async () => {
		const [session, before] = [open(), logins()];
		const word = `it's "$HOME" \\ 数据\n${'x'.repeat(20_000)}`;
		const script = 'for n in 1 2 3 4 5; do printf %s "$1$2"; done; cat; echo "said $1" >&2; exit "$1"';
		const codes = Array.from({ length: 15 }, (_, code) => code);
		assert.deepEqual(
			await Promise.all(codes.map(code => session.run(['sh', '-c', script, 'sh', String(code), word], signal()))),
			codes.map(code => ({ code, stdout: `${code}${word}`.repeat(5), stderr: `said ${code}\n` })),
		);
		assert.equal(logins() - before, 1);
	});

	it('passes any bytes in both directions', async () => {
		const bytes = randomBytes(100_000);
		const channel = await open().open(['cat'], signal());
		channel.write(bytes);
		channel.endInput();
		assert.ok(bytes.equals(await buffer(channel.stdout)));
	});

	it('is root where sudo allows it, without the proxy and with the folders of installers', async () => {
		const script = ['sh', '-c', 'id -u; echo "$http_proxy"; echo "$PATH" | grep -c :/opt/bin:'];
		assert.equal((await open().run(script, signal())).stdout, '0\n\n1\n');
		assert.equal((await open({ user: 'guest' }).run(script, signal())).stdout, '61002\n\n1\n');
	});

	it('asks for a password once, and does not repeat a wrong one', async () => {
		const configFile = configWith('password_config', 'PubkeyAuthentication no\n');
		assert.equal((await open({ configFile }, { password: 'open sesame' }).run(['true'], signal())).code, 0);
		const wrong = open({ configFile }, { password: 'wrong' });
		await assert.rejects(wrong.run(['true'], signal()), /SSH access denied/);
		await assert.rejects(wrong.run(['true'], signal()), /SSH access denied/);
		const log = readFileSync(join(hosts.host('cp-1').folder, 'sshd.log'), 'utf8');
		assert.equal(log.match(/Failed password for ops/g)?.length, 1);
	});

	it('goes on after a timeout, and fails all commands when the connection is lost', async () => {
		const session = open();
		await session.logIn(signal());
		await assert.rejects(session.run(['sleep', '2'], AbortSignal.timeout(200)), /cp-1: the command timed out/);
		const waiting = await session.open(['cat'], signal());
		await waiting.until(() => waiting.hasStarted);
		const lost = assert.rejects(session.run(['sleep', '3'], signal()), /connection was lost/);
		// The host has its own process IDs.
		await hosts.run('cp-1', `kill -9 $(ps -u ops -o pid=,comm= | awk '$2 == "sshd" { print $1 }')`);
		await lost;
		assert.match(String(waiting.failure), /connection was lost/);
		await assert.rejects(session.run(['true'], signal()), /connection was lost/);
	});

	it('leaves no process on the host', async () => {
		const session = open({ user: 'guest' });
		const channels = await Promise.all([1, 2, 3].map(() => session.open(['cat'], signal())));
		await Promise.all(channels.map(channel => channel.until(() => channel.hasStarted)));
		const untilCats = (count: number) => `until [ "$(pgrep -cxu guest cat)" = ${count} ]; do sleep 0.1; done`;
		channels[0]?.close();
		await hosts.run('cp-1', `timeout 10 sh -c '${untilCats(2)}'`);
		session.close();
		await hosts.run('cp-1', `timeout 10 sh -c 'while ps -u guest -o stat= | grep -qv Z; do sleep 0.1; done'`);
	});

	it("uses the user's shared connection, leaves it open, and never becomes its master", async () => {
		// Short enough for a socket.
		const folder = mkdtempSync('/tmp/quorum-');
		const shared = `ControlMaster auto\nControlPath ${folder}/user-%r\nControlPersist 30\n`;
		const withKey = configWith('shared_config', shared);
		const configFile = configWith('second_factor_config', `${shared}PubkeyAuthentication no\n`);
		try {
			await open({ configFile: withKey }).run(['true'], signal());
			assert.deepEqual(readdirSync(folder), []);
			await run('ssh', ['-F', withKey, 'cp-1', 'true']);
			const [session, before] = [open({ configFile }), logins()];
			assert.equal((await session.run(['id', '-u'], signal())).stdout, '0\n');
			session.close();
			const step = await runOnHost(host({ configFile }), ['cat'], { signal: signal(), stdin: 'a' });
			assert.deepEqual([step.stdout, logins(), readdirSync(folder)], ['a', before, ['user-ops']]);
			await run('ssh', ['-F', withKey, '-O', 'exit', 'cp-1']);
		} finally {
			rmSync(folder, { recursive: true });
		}
	});
});
