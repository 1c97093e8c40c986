import assert from 'node:assert/strict';
import { diffLines } from '../../../../src/operations/changes/diff-lines.ts';

describe('The diff of a plan', () => {
	const toText = (letters: string) => [...letters].map(letter => `${letter}\n`).join('');
	const show = (before: string, after: string) =>
		diffLines({ name: 'a', before: toText(before), after: toText(after) })
			.map(({ mark, text }) => `${mark}${text}`.trim())
			.join(' ');

	it('has two lines around each change, and leaves out the others', () => {
		assert.equal(show('abcdefghijklmn', 'abcXefghijkYlmn'), 'b c -d +X e f … j k +Y l m');
	});

	it('shows a new file, a removed line and a moved line', () => {
		assert.equal(show('', 'ab'), '+a +b');
		assert.equal(show('abc', 'ac'), 'a -b c');
		assert.equal(show('abc', 'bac'), '+b a -b c');
		assert.equal(show('abc', 'abc'), '');
	});
});
