import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../../../scripts/setup/paths.mjs';

describe('Exported functions', () => {
	it('have different names, except for the entry points', () => {
		const names = globSync('src/**/*.ts', { cwd: root }).flatMap(
			file => readFileSync(join(root, file), 'utf8').match(/(?<=^export (?:async )?function\*? )\w+/gm) ?? [],
		);
		assert.deepEqual(names.filter((name, index) => names.indexOf(name) !== index).sort(), ['activate', 'run']);
	});
});
