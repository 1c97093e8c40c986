import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { proposeOldLines, toLineEdits } from '../../../../src/host/changes/old-lines.ts';

/** `real` is the file on the node, of which `present` is the masked text. */
function putBack(earlier: string, present: string, real = present): string | undefined {
	const edits = proposeOldLines(earlier, present).map(edit => toLineEdits(edit, real));
	const apply = (text: string, edit) => text.slice(0, edit.start) + edit.text + text.slice(edit.end);
	return edits.includes(undefined) ? undefined : edits.flat().reduceRight(apply, real);
}

describe('Putting back the lines of a file', () => {
	it('gives the earlier text', async () => {
		const text = fc
			.array(fc.constantFrom('a: 1\n', 'a: 2\n', 'b: 1\n', '- c\n'), { minLength: 1 })
			.map(lines => lines.join(''));
		await fc.assert(
			fc.property(text, text, (earlier, present) => assert.equal(putBack(earlier, present), earlier)),
			{ seed: 1, numRuns: 300 },
		);
	});

	it('keeps the secrets, the comments, the line ends and the byte order mark of the real file', () => {
		const [earlier, present] = ['1', '2'].map(value => `#\ntoken: __removed__\nport: ${value}\n`);
		const real = (value: number) => `\uFEFF# Ask Operations.\r\ntoken: hunter2\r\nport: ${value}\r\n`;
		assert.equal(putBack(earlier, present, real(2)), real(1));
	});

	it('writes no masked line, and so no part of that change', () => {
		assert.deepEqual(proposeOldLines('port: 1\nname: a\ntoken: __removed__\n', 'port: 2\nname: a\n'), []);
	});

	it('writes an emptied unit again without its remarks, and removes a line that was a comment', () => {
		const unit = '#\n[Unit]\nDescription=__removed__\n[Service]\nExecStart=/usr/bin/kubelet\n';
		assert.equal(putBack(unit, '', ''), '[Unit]\n[Service]\nExecStart=/usr/bin/kubelet\n');
		assert.equal(putBack('a: 1\n#\n', 'a: 1\nb: 2\n', 'a: 1\nb: 2\n'), 'a: 1\n');
	});

	it('writes no setting that has lost the comment at its end', () => {
		assert.deepEqual(proposeOldLines('port: 1 #\n', 'port: 2\n'), []);
	});

	it('stops if the file has changed again', () => {
		assert.equal(putBack('a: 1\nport: 1\n', 'a: 1\nport: 2\n', 'a: 1\nport: 3\n'), undefined);
		assert.equal(putBack('a: 1\nport: 1\n', 'a: 1\n', 'b: 1\na: 1\n'), undefined);
	});
});
