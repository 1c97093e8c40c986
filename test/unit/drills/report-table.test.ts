import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync, statSync } from 'node:fs';
import { expectations } from '../../corpus/invariants/lab-faults.ts';
import { parts } from '../../corpus/parts.ts';
import { keptFolder } from '../../drills/store.ts';
import { readRows } from '../../support/report-table.ts';

// `cases.test.ts` and `test/corpus` compare its rows with the product.
describe('The table of reports, which `npm run reports` writes,', () => {
	it('is sorted, and each of its parts has a test file', () => {
		assert.deepEqual(readRows(), readRows().sort());
		assert.deepEqual(
			parts.filter(part => !existsSync(`test/corpus/${part}.test.ts`)),
			[],
		);
	});

	it('has a recording of each fault of the kubeadm lab', () => {
		const names = readRows().map(row => row.split('\t')[0]);
		assert.deepEqual(
			expectations.map(([name]) => name).filter(name => !names.includes(name)),
			[],
			'Run these faults in the lab, then: npm run reports',
		);
	});

	it('has each cause in a row', () => {
		const ids = readFileSync('docs/causes.md', 'utf8').match(/(?<=^### ).*/gm) ?? [];
		const shown = readRows().flatMap(row => row.split('\t')[2].match(/[\w-]+\/[\w-]+/g) ?? []);
		assert.ok(ids.length > 100);
		assert.deepEqual(
			ids.filter(id => !shown.includes(id)),
			[],
		);
	});

	it('has no report of one fault that is longer than a screen without a reason', () => {
		assert.ok(readRows().filter(row => row.endsWith('\tfits')).length > 200);
		assert.deepEqual(
			readRows().filter(row => row.endsWith('TOO LONG')),
			[],
		);
	});

	it('keeps at most 20 MB of drills', () => {
		const sizes = globSync(`${keptFolder}/*`).map(file => statSync(file).size);
		assert.ok(sizes.length > 0 && sizes.reduce((sum, size) => sum + size) <= 20_000_000);
	});
});
