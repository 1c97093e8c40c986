import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { commandLine, loginCommand } from '../../../src/net/ssh/login-command.ts';

describe('The command line for a login shell', () => {
	it('has no character that csh and fish change between quotes', () => {
		assert.doesNotMatch(loginCommand, /[\n!\\]/);
	});

	it('takes every argument from the first line of its input, and leaves the rest to the command', () => {
		const words = ['two\nlines\n', "it's", '[ ! -e "$1" ] !x', '\\n \\\\ \\0012 \\c\\', '%s `id` 数据 ぁあ\x01', ''];
		const input = `${commandLine(['sh', '-c', 'printf "%s|" "$@"; cat', 'sh', ...words])}own\ninput`;
		assert.equal(
			execFileSync('sh', ['-c', loginCommand], { input, encoding: 'utf8' }),
			`${words.join('|')}|own\ninput`,
		);
	});

	it('runs nothing if the connection ends within that line', () => {
		const input = commandLine(['echo', '/var/lib/etcd/old']).slice(0, -5);
		const { status, stdout } = spawnSync('sh', ['-c', loginCommand], { input, encoding: 'utf8' });
		assert.deepEqual([status, stdout], [1, '']);
	});
});
