import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../scripts/setup/paths.mjs';
import { inLab, runShortly, shortRuns } from './short-runs.ts';

describe('A short run of a benchmark', function () {
	this.timeout(600_000);

	it('exists for each one in the list', () => {
		const listed = readFileSync(join(root, 'bench', 'README.md'), 'utf8').match(/(?<=^\| `)[\w-]+(?=\.ts)/gm);
		assert.deepEqual([...Object.keys(shortRuns), ...inLab].sort(), listed.sort());
	});

	for (const [name, args] of Object.entries(shortRuns)) {
		it(`prints a figure: ${name}`, async () => assert.match(await runShortly(name, args), /\d/));
	}
});
