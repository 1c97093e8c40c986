import assert from 'node:assert/strict';
import { withoutSecretsIn } from '../../../src/base/secrets.ts';

describe('Removing secrets from a text', () => {
	for (const part of ['a', 'eyJa-', 'eyJ.', 'token', 'a-', '://', 'password= ']) {
		it(`finds one after many repetitions of "${part}"`, () => {
			assert.ok(withoutSecretsIn(`${part.repeat(100_000 / part.length)}@ token=CANARY`).endsWith(' token=(removed)'));
		});
	}

	it('also finds secrets in joined words', () => {
		const text = 'x-my-password: CANARY1, ABC_TOKEN=CANARY2 1http://u:CANARY3@h my-client-secret="CANARY4"';
		assert.doesNotMatch(withoutSecretsIn(text), /CANARY/);
	});
});
