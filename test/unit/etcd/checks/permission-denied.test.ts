import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/security/permission-denied.ts';
import {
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

describe('etcd/permission-denied', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('lists the facts that the user lacks permissions for', () => {
		const denied = endpoints.map((_, i) => silent(i, 'permission', 'permission denied'));
		const finding = onlyFinding(check, factsOf({ hashes: denied, alarms: denied, authentication: denied }));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /the alarms, the data.*the authentication.*permission denied/);
		assert.doesNotMatch(finding.message, /member list/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
	});

	it('mentions a user without read permissions even if no fact is missing', () => {
		const finding = onlyFinding(check, factsOf({ serializableReads: each(() => ({ tookMs: 1, denied: true })) }));
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /This user cannot read any keys\. The/);
	});

	it('is unknown if a member does not respond', () => {
		assert.match(
			unknownReason(
				check,
				factsOf({
					statuses: except(
						each(i => statusOf(i)),
						2,
						silent(2),
					),
				}),
			),
			/127\.0\.0\.1:32379/,
		);
	});
});
