import assert from 'node:assert/strict';
import { lintErrors } from '../../../../scripts/kubefacts/lint-errors.ts';
import answers from '../../../fixtures/flag-answers-1.36.json' with { type: 'json' };

/** Recorded by `scripts/compare-flags.ts`: whether the component's own validation accepts the command line. */
describe('lint and the validation of the components', () => {
	for (const [line, isAccepted] of Object.entries(answers)) {
		it(`${isAccepted ? 'accept' : 'refuse'} ${line}`, () => {
			const errors = lintErrors(line, '1.36.8');
			assert.equal(errors.length === 0, isAccepted, errors.join('\n'));
		});
	}
});
