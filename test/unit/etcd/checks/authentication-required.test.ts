import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/security/authentication-required.ts';
import {
	each,
	except,
	factsOf,
	isQuiet,
	memberListOf,
	onlyFinding,
	silent,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/authentication-required', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports several rejected requests once', () => {
		const refused = each(() => []).map((_, i) => silent(i, 'authentication', 'user name is empty'));
		const finding = onlyFinding(check, factsOf({ serializableReads: refused, alarms: refused }));
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /user name is empty \(at m0, m1, m2\)/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});

	it('reports rejected requests even if the status needs no credentials', () => {
		assert.ok(
			onlyFinding(
				check,
				factsOf({
					memberLists: except(
						each(() => memberListOf()),
						2,
						silent(2, 'authentication'),
					),
				}),
			),
		);
	});

	it('reports it from the output of a health check alone', () => {
		const linearizableReads = each(() => []).map((_, i) => silent(i, 'authentication', 'user name is empty'));
		const nothing = { statuses: [], memberLists: [], serializableReads: [], alarms: [] };
		assert.ok(onlyFinding(check, factsOf({ ...nothing, linearizableReads })));
	});

	it('is unknown if a member does not respond', () => {
		const serializableReads = except(
			each(() => ({ tookMs: 1 })),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ serializableReads })), /m1 .*refused/);
	});
});
