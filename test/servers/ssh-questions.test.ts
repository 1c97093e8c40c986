import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { run } from '../../scripts/setup/exec.mjs';
import { shellCommand } from '../../src/base/shell/shell-command.ts';
import { openTerminalQuestions } from '../../src/cli/login/terminal-questions.ts';
import { shellOn } from '../../src/host/node/shell.ts';
import { inOneRun } from '../../src/net/route/one-run.ts';
import { setLoginQuestions } from '../../src/net/ssh/login-questions.ts';
import { quorum } from '../support/command-line.ts';
import { startSshHosts, type SshHosts } from '../support/ssh-hosts.ts';

const password = `it's $open "sesame" 密码`;
const names = ['cp-1', 'cp-2', 'cp-3'];
const cli = join(import.meta.dirname, '..', '..', 'dist', 'cli.js');

/** The stack of RHEL, which counts failures. */
const withFaillock = `printf '%s\\n' 'auth required pam_faillock.so preauth silent' 'auth sufficient pam_unix.so nodelay' \
	'auth [default=die] pam_faillock.so authfail' 'account required pam_unix.so' 'session required pam_unix.so' >/etc/pam.d/sudo`;

describe('The questions of a login', function () {
	this.timeout(90_000);
	let hosts: SshHosts;
	let known: string;
	const onAll = (script: string) => Promise.all(names.map(name => hosts.run(name, script)));
	const allow = (...lines: string[]) =>
		onAll(`printf '%s\\n' 'Defaults !fqdn, !syslog' ${shellCommand(lines)} >/etc/sudoers`);
	const countFailures = async () => (await onAll('faillock --user ops | grep -c " V$" || true')).map(Number);
	const file = (name: string, text: string) => {
		writeFileSync(join(hosts.dir, name), text);
		return join(hosts.dir, name);
	};
	const state = () => join(hosts.dir, 'state');
	const recording = () => join(hosts.dir, 'recording.json');
	const argsOf = (more: readonly string[]) => [
		...['diagnose', '--window=0', '--format=json', `--record=${recording()}`, `--ssh-config=${hosts.configFile}`],
		...[...more, '--ssh', ...names],
	];
	/** For each host: whether it was read as root, or undefined if it was not read. */
	const readRights = () =>
		JSON.parse(readFileSync(recording(), 'utf8')).facts.hosts.map(({ state }) => state && Boolean(state.isRoot));
	const inScript = (...more: string[]) => quorum(argsOf(more), { XDG_STATE_HOME: state() });

	/** Types the answers into a terminal, each after its question and a pause. Returns what the terminal showed. */
	async function inTerminal(question: RegExp, answers: string[], pauseMs = 0, ...more: string[]): Promise<string> {
		const command = shellCommand([process.execPath, cli, ...argsOf(more)]);
		const env = { ...process.env, LC_ALL: 'C', XDG_STATE_HOME: state() };
		const child = spawn('script', ['--quiet', '--command', command, '/dev/null'], { env });
		let [output, asked] = ['', 0];
		child.stdout.setEncoding('utf8').on('data', text => {
			for (output += text; asked < output.split(question).length - 1; asked++) {
				const answer = answers[asked];
				void setTimeout(pauseMs).then(() => child.stdin.write(`${answer ?? '\x03'}\n`));
			}
		});
		await once(child, 'close');
		assert.equal(asked, answers.length, output.slice(-1500));
		return output;
	}

	before(async () => {
		hosts = await startSshHosts({ names, programs: {}, password });
		known = readFileSync(hosts.knownHosts, 'utf8');
		await onAll(withFaillock);
	});
	beforeEach(async () => {
		writeFileSync(hosts.knownHosts, known);
		writeFileSync(recording(), '');
		await onAll('rm -rf /run/faillock; mkdir /run/faillock');
	});
	afterEach(() => setLoginQuestions(async () => undefined));
	after(() => hosts?.close());

	describe('for a sudo password', () => {
		const question = /Password for sudo/;
		beforeEach(() => allow('ops ALL=(ALL) ALL'));

		it('come once for all hosts, without an echo, and can take longer than the timeout', async () => {
			const logins = hosts.host('cp-2').loginsOf('ops');
			const output = await inTerminal(question, [password], 7000, '--timeout=2s');
			assert.deepEqual(readRights(), [true, true, true]);
			assert.equal(hosts.host('cp-2').loginsOf('ops') - logins, 1);
			const written = [recording(), ...globSync(join(state(), '**'))].filter(path => statSync(path).isFile());
			for (const text of [output, ...written.map(path => readFileSync(path, 'utf8'))]) {
				assert.ok(!text.includes('sesame'));
			}
		});

		it('can be skipped, and do not come in a script', async () => {
			await inTerminal(question, ['']);
			assert.deepEqual(readRights(), [false, false, false]);
			assert.match((await inScript()).stdout, /--sudo-password-file/);
			assert.deepEqual(readRights(), [false, false, false]);
			assert.deepEqual(await countFailures(), [0, 0, 0]);
		});

		it('end the command with Ctrl-C', async () => {
			await inTerminal(question, ['\x03']);
			assert.equal(readFileSync(recording(), 'utf8'), '');
		});

		it('are answered by a file, also one from Windows', async () => {
			await inScript('--sudo-password-file', file('right', `\uFEFF${password}\r\n`));
			assert.deepEqual(readRights(), [true, true, true]);
		});

		it('cost one failure on one host if the password is wrong', async () => {
			await inScript('--sudo-password-file', file('wrong', 'wrong\n'));
			assert.deepEqual((await countFailures()).sort(), [0, 0, 1]);
			await onAll('faillock --user ops --reset');
			await inTerminal(question, ['wrong']);
			assert.deepEqual((await countFailures()).sort(), [0, 0, 1]);
		});

		it('put the password into no argument or variable, give it to no command, and serve a new login', async () => {
			const questions = await openTerminalQuestions(file('right', password));
			setLoginQuestions(async () => questions);
			await inOneRun(async () => {
				const host = { name: 'cp-1', destination: 'cp-1', configFile: hosts.configFile, sudo: true };
				const shell = shellOn(host, { secrets: undefined, signal: AbortSignal.timeout(30_000) });
				assert.equal((await shell.run(['sh', '-c', 'cat; id -u'])).stdout, '0\n');
				// The processes of the hosts are also those of this machine.
				const search = 'cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ 2>/dev/null | grep -ac "sesam[e]. 密码" || true';
				assert.equal(await run('sh', ['-c', search]), '0\n');
				await hosts.run('cp-1', `kill -9 $(ps -u ops -o pid=,comm= | awk '$2 == "sshd" { print $1 }')`);
				await setTimeout(1200);
				assert.equal((await shell.run(['cat'], { file: file('sent', 'data') })).stdout, 'data');
			});
		});

		it('do not come if sudo requires a terminal, and the report names the setting', async () => {
			await allow('Defaults requiretty', 'ops ALL=(ALL) ALL');
			assert.match(await inTerminal(question, []), /Defaults:ops !requiretty/);
			await allow('Defaults requiretty', 'Defaults:ops !requiretty', 'ops ALL=(ALL) ALL');
			await inTerminal(question, [password]);
			assert.deepEqual(readRights(), [true, true, true]);
		});
	});

	describe('for a host key', () => {
		const question = /\[y\/N\]/;
		const withFirstKey = (key: string) => known.replace(/^(\S+) .*\n/, key === '' ? '' : `$1 ${key}`);
		before(() => allow('ops ALL=(ALL) NOPASSWD: ALL'));

		it('show the fingerprint, and add the key only after a yes', async () => {
			const listed = await run('ssh-keygen', ['-lf', join(hosts.host('cp-1').folder, 'host_key.pub')]);
			writeFileSync(hosts.knownHosts, withFirstKey(''));
			await inScript();
			assert.deepEqual(readRights(), [undefined, true, true]);
			assert.ok((await inTerminal(question, ['n'])).includes(listed.split(' ')[1]));
			assert.deepEqual(readRights(), [undefined, true, true]);
			assert.equal(readFileSync(hosts.knownHosts, 'utf8'), withFirstKey(''));
			await inTerminal(question, ['y'], 12_000);
			assert.deepEqual(readRights(), [true, true, true]);
			await inScript();
			assert.deepEqual(readRights(), [true, true, true]);
		});

		it('do not come for a changed key, also one of another type, or against the configuration', async () => {
			await run('ssh-keygen', ['-q', '-t', 'ecdsa', '-N', '', '-f', join(hosts.dir, 'other')]);
			for (const other of [join(hosts.host('cp-2').folder, 'host_key.pub'), join(hosts.dir, 'other.pub')]) {
				const changed = withFirstKey(readFileSync(other, 'utf8'));
				writeFileSync(hosts.knownHosts, changed);
				assert.match(await inTerminal(question, []), /host key has changed/);
				assert.equal(readFileSync(hosts.knownHosts, 'utf8'), changed);
			}
			writeFileSync(hosts.knownHosts, withFirstKey(''));
			const strict = file('strict', `StrictHostKeyChecking yes\n${readFileSync(hosts.configFile, 'utf8')}`);
			await inTerminal(question, [], 0, `--ssh-config=${strict}`);
			assert.deepEqual(readRights(), [undefined, true, true]);
		});
	});
});
