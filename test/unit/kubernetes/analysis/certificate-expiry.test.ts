import assert from 'node:assert/strict';
import { expiryOf } from '../../../../src/kubernetes/analysis/certificates.ts';

const at = (days: number) => new Date(days * 86_400_000).toISOString();

describe('The expiry of a certificate of Kubernetes', () => {
	for (const { lifetime, left, severity } of [
		{ lifetime: 365, left: 20, severity: 'warning' },
		{ lifetime: 30, left: 16, severity: undefined },
		{ lifetime: 3, left: 2, severity: undefined },
		{ lifetime: 3, left: 0.25, severity: 'error' },
	]) {
		it(`gives ${severity ?? 'nothing'} with ${left} of ${lifetime} days left`, () => {
			const certificate = { notBefore: at(left - lifetime), notAfter: at(left) };
			assert.equal(expiryOf(certificate, 0, 30, 7)?.severity, severity);
		});
	}
});
