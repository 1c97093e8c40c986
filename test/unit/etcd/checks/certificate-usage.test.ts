import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/security/certificate-usage.ts';
import {
	answering,
	each,
	except,
	factsOf,
	handshakeOf,
	ids,
	isQuiet,
	onlyFinding,
	secureFactsOf,
	silent,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/certificate-usage', () => {
	it('passes on a healthy cluster with TLS', () => {
		isQuiet(check, secureFactsOf());
	});

	it('does not apply without TLS', () => {
		isQuiet(check, factsOf(), 'notApplicable');
	});

	it('reports a server certificate without serverAuth', () => {
		const certificates = except(
			each(i => handshakeOf(i)),
			2,
			answering(2, handshakeOf(2, { serverAuth: false })),
		);
		const finding = onlyFinding(check, secureFactsOf({ certificates }));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /m2.*usage serverAuth/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[2]);
	});

	it('is unknown if a member does not respond', () => {
		const certificates = except(
			each(i => handshakeOf(i)),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, secureFactsOf({ certificates })), /m1 .*refused/);
	});
});
