import assert from 'node:assert/strict';
import { withoutSecretsIn } from '../../../src/base/secrets.ts';

describe('Removing secrets from a text', () => {
	for (const part of ['a', 'eyJa-', 'eyJ.', 'token', 'a-', '://', 'password= ']) {
		it(`is fast for many repetitions of "${part}"`, () => {
			// Processor time, which does not depend on other load.
			const started = process.cpuUsage();
			withoutSecretsIn(`${part.repeat(100_000 / part.length)}@`);
			const { user } = process.cpuUsage(started);
			assert.ok(user < 2_000_000, `${user} µs`);
		});
	}

	it('also finds secrets in joined words', () => {
		const text = 'x-my-password: CANARY1, ABC_TOKEN=CANARY2 1http://u:CANARY3@h my-client-secret="CANARY4"';
		assert.doesNotMatch(withoutSecretsIn(text), /CANARY/);
	});
});
