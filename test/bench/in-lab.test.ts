import assert from 'node:assert/strict';
import { inLab, runShortly } from './short-runs.ts';

describe('A short run of a benchmark with a kubeadm cluster', function () {
	this.timeout(1_000_000);

	for (const name of inLab) {
		it(`prints a figure: ${name}`, async () => assert.match(await runShortly(name, []), /\d s\b/));
	}
});
