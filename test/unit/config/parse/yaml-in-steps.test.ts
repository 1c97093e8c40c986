import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { visit } from 'yaml';
import { finish } from '../../../../src/base/node/yielding.ts';
import { parseYamlInSteps } from '../../../../src/config/parse/limits.ts';
import { readPlainYaml, readPlainYamlInSteps } from '../../../../src/config/parse/yaml/plain-yaml.ts';

describe('YAML that is parsed in steps', () => {
	it('has the same value as if parsed at once, or is also invalid', async () => {
		const line = fc.constantFrom(
			'b:',
			'c: &x',
			'd: *x',
			'- a',
			'- k: 1',
			'-',
			'  k: v',
			'  - n',
			'- &x y',
			'- *x',
			'- |',
			'- [',
			' z',
			'# c',
			'  # c',
			'',
			'---',
		);
		const outcome = (read: () => unknown) =>
			Promise.resolve()
				.then(read)
				.catch(({ name }: Error) => name);
		await fc.assert(
			fc.property(fc.array(line, { maxLength: 7 }), async lines => {
				const text = ['a:', ...lines].join('\n');
				assert.deepEqual(
					await outcome(() => finish(readPlainYamlInSteps(text, new Set()))),
					await outcome(() => readPlainYaml(text)),
				);
			}),
			{ seed: 1, numRuns: 3000 },
		);
	});

	it('pauses after each item of a top-level list', () => {
		let composed = 0;
		const steps = parseYamlInSteps(`users:\n${'- a\n'.repeat(100)}`, part =>
			visit(part, { Scalar: () => void composed++ }),
		);
		const progress = new Set(Array.from(steps, () => composed));
		assert.equal(composed, 101);
		assert.equal(progress.size, 100);
	});

	it('has a limit on tokens @ci', async () => {
		await assert.rejects(finish(parseYamlInSteps('\n'.repeat(3_000_001))), /more than 3000000 tokens/);
	});
});
