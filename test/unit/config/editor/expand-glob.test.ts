import assert from 'node:assert/strict';
import { expandGlob } from '../../../../src/config/editor/expand-glob.ts';

describe('A glob of files.exclude', () => {
	it('becomes one pattern for each choice', () => {
		assert.deepEqual(expandGlob('**/.git'), ['**/.git']);
		assert.deepEqual(expandGlob('{a,b{c,}}/*.y[0-1]'), ['a/*.y0', 'a/*.y1', 'bc/*.y0', 'bc/*.y1', 'b/*.y0', 'b/*.y1']);
	});

	it('has a limit', () => {
		assert.equal(expandGlob('[a-z]'.repeat(40)).length, 1000);
	});
});
