import assert from 'node:assert/strict';
import { unquotedLines } from '../../../src/logs/copied-text.ts';
import { makeRecords } from '../../../src/logs/records/make-records.ts';

describe('a table with one row', () => {
	it('is not taken for a wrapped line at any width', () => {
		for (let width = 1; width < 130; width++) {
			const name = 'n'.repeat(width).padEnd(4);
			const lines = [
				`${'NAME'.padEnd(name.length)}   STATUS     ROLES           AGE   VERSION`,
				`${name}   NotReady   control-plane   63m   v1.36.3`,
			];
			assert.deepEqual(
				makeRecords(unquotedLines(lines)).map(({ text }) => text),
				lines,
			);
		}
	});
});
