import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { toOneLine, writeTerminalLine } from '../../../../src/app/terminal/terminal-line.ts';
import { shellCommand } from '../../../../src/base/shell/shell-command.ts';
import { splitWords } from '../../../../src/base/shell/shell-words.ts';
import { chooseShell } from '../../../../src/vscode/terminal/terminal-shell.ts';

const host = { name: 'cp-1', destination: 'cp-1', sudo: true };

/** The last argument of ssh, as a real shell passes it. */
function readRemoteCommand(line = ''): string {
	return execFileSync('sh', ['-c', `ssh() { for last; do :; done; printf %s "$last"; }; ${line}`]).toString();
}

describe('The line for a terminal', () => {
	it('has the login of the user, and sudo only if it is needed', () => {
		const own = { ...host, user: 'ops', port: 2222, identityFile: '/my keys/id', configFile: '/c' };
		assert.equal(
			writeTerminalLine('systemctl start kubelet', 'posix', own),
			"ssh -t -F /c -l ops -p 2222 -i '/my keys/id' -- cp-1 'sudo systemctl start kubelet'",
		);
		assert.equal(writeTerminalLine('df -h', 'posix', { ...host, sudo: false }), "ssh -t -- cp-1 'df -h'");
		assert.equal(writeTerminalLine('df -h', 'posix'), 'df -h');
	});

	it('gives sudo all of a command with operators', () => {
		const command = 'crictl exec "$(crictl ps --quiet)" ls | sort >/root/list';
		const words = splitWords(readRemoteCommand(writeTerminalLine(command, 'posix', host)));
		assert.deepEqual(
			words.map(({ text }) => text),
			['sudo', 'sh', '-c', command],
		);
	});

	it('keeps the text of a cluster as data in both shells', () => {
		for (const text of ["it's", '$(echo a) `echo b`', 'a; echo b', 'a\\', '"!!"', '中文']) {
			const line = writeTerminalLine(shellCommand(['printf', '%s', text]), 'posix', { ...host, sudo: false });
			assert.equal(execFileSync('sh', ['-c', readRemoteCommand(line)]).toString(), text);
		}
	});

	it('lets the user fill in a variable, and fails without it', () => {
		const remote = readRemoteCommand(
			writeTerminalLine('echo "${DATA_DIR:?}"/member', 'posix', { ...host, sudo: false }),
		);
		assert.match(spawnSync('sh', ['-c', remote]).stderr.toString(), /DATA_DIR/);
		assert.equal(execFileSync('sh', ['-c', remote.replace('DATA_DIR=', 'DATA_DIR=/d')]).toString(), '/d/member\n');
	});

	it('does not exist for text that would press a key or hide something', () => {
		const keys = ['\n', '\r', '\t', '\x0f', '\x04', '\x1b[201~', '\x7f', '\x85', '\u2028', '\u202e', '&&\n'];
		for (const key of keys) {
			const command = shellCommand(['ls', `a${key}b`]);
			for (const shell of ['posix', 'powershell'] as const) {
				assert.equal(writeTerminalLine(command, shell), undefined);
				assert.equal(writeTerminalLine(command, shell, host), undefined);
			}
		}
		assert.equal(writeTerminalLine('ls', 'posix', { ...host, identityFile: 'a\nb' }), undefined);
		assert.equal(toOneLine(`ls ${'a'.repeat(4000)}`), undefined);
	});

	it('joins only lines that continue after an operator', () => {
		assert.equal(toOneLine('test -e a &&\nmv a b ||\necho no'), 'test -e a && mv a b || echo no');
		assert.equal(toOneLine('cd a\nrm b'), undefined);
	});

	it('is one call for PowerShell', () => {
		assert.equal(writeTerminalLine("ls '/a b'", 'powershell', host), "ssh -t '--' cp-1 'sudo ls ''/a b'''");
		assert.equal(writeTerminalLine('ssh a cat f | ssh b cat', 'powershell'), undefined);
	});

	it('is typed into a shell whose quotes are known', () => {
		assert.deepEqual(
			[
				chooseShell('/bin/zsh', 'darwin'),
				chooseShell('/usr/bin/fish', 'linux'),
				chooseShell('/usr/bin/pwsh', 'linux'),
				chooseShell('C:\\Git\\bin\\bash.exe', 'win32'),
				chooseShell('C:\\Windows\\System32\\cmd.exe', 'win32'),
			].map(({ kind, isDefault }) => `${kind} ${isDefault}`),
			['posix true', 'posix false', 'powershell true', 'posix true', 'powershell false'],
		);
	});
});
