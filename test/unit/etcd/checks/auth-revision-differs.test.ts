import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/security/auth-revision-differs.ts';
import {
	answering,
	each,
	endpoints,
	except,
	factsOf,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/auth-revision-differs', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports the auth revision of each member', () => {
		const authentication = except(
			each(() => ({ enabled: true, authRevision: 7 })),
			2,
			answering(2, { enabled: false, authRevision: 5 }),
		);
		const finding = onlyFinding(check, factsOf({ authentication }));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /m0, m1.*revision 7; m2.*revision 5/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});

	it('does not apply to versions without this field', () => {
		isQuiet(
			check,
			factsOf({ authentication: endpoints.map((_, i) => silent(i, 'protocol', 'unknown call', 'unsupported')) }),
			'notApplicable',
		);
	});

	it('is unknown if a member does not respond', () => {
		const authentication = except(
			each(() => ({ enabled: false, authRevision: 1 })),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ authentication })), /m1 .*refused/);
	});

	it('is unknown if a member was not queried', () => {
		assert.match(unknownReason(check, factsOf({ statuses: [answering(0, statusOf(0))] })), /m1/);
	});
});
