import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { commandLine, Frame, loginCommand } from '../../../src/net/ssh/frame.ts';

async function read(output: string, size: number) {
	const frame = new Frame('id');
	const chunks = (output.match(new RegExp(`[^]{1,${size}}`, 'g')) ?? []).map(part => Buffer.from(part));
	return [await text(frame.inside(Readable.from(chunks))), frame.code, frame.hasBegun];
}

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

describe('The frame of a remote command', () => {
	it('has the same content however the output is split', async () => {
		const output = 'Welcome id-id-begin\0id-en\nid-end12;3 Goodbye';
		for (let size = 1; size <= output.length; size++) {
			assert.deepEqual(await read(output, size), ['\0id-en\n', 12, true], `chunks of ${size}`);
		}
	});

	it('has no exit code if the output ends early or never begins', async () => {
		assert.deepEqual(await read('id-beginpart', 3), ['part', undefined, true]);
		assert.deepEqual(await read('id-beginallid-end1', 3), ['all', undefined, true]);
		assert.deepEqual(await read('Please log in as ubuntu', 3), ['', undefined, false]);
	});
});
