import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { allRules } from '../../../src/logs/rules/lookup.ts';
import { createPatternFilter } from '../../../src/logs/rules/pattern-filter.ts';

describe('The filter of patterns', () => {
	it('finds a text at the start and the end, in any case, and keeps the order', () => {
		const items = [/refused$/, /\d+/, /^Dial|abc/i, /timeout/].map(pattern => ({ pattern }));
		assert.deepEqual(createPatternFilter(items)('DIAL: refused'), items.slice(0, 3));
	});

	it('keeps each rule that matches a line of the cases, and few others', () => {
		const rules = allRules.filter(({ pattern }) => pattern instanceof RegExp);
		const select = createPatternFilter(rules);
		const files = globSync(join(import.meta.dirname, '..', '..', 'cases', '*', 'input', '*.{log,txt}')).sort();
		const lines = files
			.flatMap(file => readFileSync(file, 'utf8').split('\n').slice(0, 3))
			.map(line => line.slice(0, 400));
		let [matches, selected] = [0, 0];
		for (const line of lines) {
			const candidates = select(line);
			const matching = rules.filter(({ pattern }) => pattern.test(line));
			assert.deepEqual(
				candidates.filter(({ pattern }) => pattern.test(line)),
				matching,
				line,
			);
			matches += matching.length;
			selected += candidates.length;
		}
		assert.ok(matches > 50, String(matches));
		assert.ok(selected < (lines.length * rules.length) / 4);
	});
});
