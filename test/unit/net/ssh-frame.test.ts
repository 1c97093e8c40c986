import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { Frame, loginCommand } from '../../../src/net/ssh/frame.ts';

async function read(output: string, size: number) {
	const frame = new Frame('id');
	const chunks = (output.match(new RegExp(`[^]{1,${size}}`, 'g')) ?? []).map(part => Buffer.from(part));
	return [await text(frame.inside(Readable.from(chunks))), frame.code, frame.hasBegun];
}

describe('The command line for a login shell', () => {
	it('keeps every argument, without the characters that csh and fish change between quotes', () => {
		const words = ['two\nlines\n', "it's", '[ ! -e "$1" ] !x', '\\n \\\\ \\0012 \\c\\', '%s `id` 数据', ''];
		const line = loginCommand(['printf', '%s|', ...words]);
		assert.equal(execFileSync('sh', ['-c', line], { encoding: 'utf8' }), `${words.join('|')}|`);
		assert.doesNotMatch(line, /[\n!]|\\(?!0)/);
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
