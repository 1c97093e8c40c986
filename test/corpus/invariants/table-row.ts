import assert from 'node:assert/strict';
import { once } from '../../../src/base/memoize.ts';
import { readRows } from '../../support/report-table.ts';
import type { Invariant } from '../invariant.ts';

const readTable = once(readRows);

export const tableRow: Invariant = {
	title: 'The table of reports has its present report',
	check({ name, row }) {
		const rows = readTable().filter(each => each.startsWith(`${name}\t`) || each.startsWith(`${name} (`));
		assert.ok(
			rows.length === 1 && rows[0] === row,
			`If this change is right, run: npm run reports\ntable: ${rows.join('\n')}\nnow:   ${row}`,
		);
	},
};
