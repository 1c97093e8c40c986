import assert from 'node:assert/strict';
import { fixCommandFor } from '../../../src/cli/operations/fix-hint.ts';

const source = { kind: 'endpoints', flags: { endpoints: 'http://10.0.0.1:2379' } };

describe('The line with `quorum fix` below a cause', () => {
	it('has the endpoints of the diagnosis', () => {
		const steps = [{ kind: 'plan', text: 'Disarm the alarm.', repair: 'disarm' }];
		assert.match(fixCommandFor(source)({ steps }), /^quorum fix --endpoints.http:\/\/10\.0\.0\.1:2379 --unlock$/);
	});

	it('is left out if the user must renew the certificates', () => {
		const steps = [{ kind: 'manual', text: 'Renew the certificate.', repair: 'renew', members: [{ id: '1' }] }];
		assert.equal(fixCommandFor(source)({ steps }), undefined);
	});
});
