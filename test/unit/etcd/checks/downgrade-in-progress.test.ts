import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/versions/downgrade-in-progress.ts';
import {
	each,
	except,
	factsOf,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/downgrade-in-progress', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports the progress as information', () => {
		const statuses = each(i => statusOf(i, { downgradeTarget: '3.5.0', version: i === 0 ? '3.5.33' : '3.6.14' }));
		const finding = onlyFinding(check, factsOf({ statuses }));
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /downgrade to 3\.5\.0 is in progress; 2 of 3 members/);
		assert.deepEqual(finding.anchor, { kind: 'image', component: 'etcd', member: 'm1' });
	});

	it('does not apply before 3.6', () => {
		isQuiet(check, factsOf({ statuses: each(i => statusOf(i, { version: '3.5.33' })) }), 'notApplicable');
	});

	it('is unknown if a member does not respond', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ statuses })), /m1 .*refused/);
	});
});
