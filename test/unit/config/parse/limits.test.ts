import assert from 'node:assert/strict';
import { parseYaml } from '../../../../src/config/parse/limits.ts';

const nested = (lines: number, step: number, line: string): string =>
	Array.from({ length: lines }, (_, level) => `${' '.repeat(level * step)}${line}\n`).join('');

describe('The depth of YAML', () => {
	for (const [name, text] of Object.entries({
		indentation: nested(4000, 1, 'a:'),
		'lists of maps': nested(300, 2, '- a:'),
		'dashes and indentation': nested(10, 800, `${'- '.repeat(399)}a:`),
		'brackets in indentation': `${nested(499, 1, 'a:')}${' '.repeat(499)}${'['.repeat(499)}${']'.repeat(499)}`,
		brackets: '['.repeat(4000),
	})) {
		it(`has the same limit with ${name}`, () => {
			assert.throws(() => parseYaml(text), /nested deeper than 500 levels/);
		});
	}

	it('is not the width of the indentation, or the sum of all branches', () => {
		const [document] = parseYaml(nested(200, 8, 'a:') + nested(200, 8, 'b:') + nested(200, 8, 'c:'));
		assert.deepEqual(document?.errors, []);
	});
});
