import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/quotas-differ.ts';
import { GiB } from '../../../../src/base/bytes.ts';
import {
	answering,
	each,
	except,
	factsOf,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/quotas-differ', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('lists the quotas and locates the smallest one', () => {
		const facts = factsOf({
			statuses: except(
				each(i => statusOf(i, { quotaBytes: 8 * GiB })),
				2,
				answering(2, statusOf(2)),
			),
		});
		const finding = onlyFinding(check, facts);
		assert.equal(finding.severity, 'error');
		assert.match(finding.message, /m0 8 GiB, m1 8 GiB, m2 2 GiB/);
		assert.deepEqual(finding.subject, { kind: 'cluster' });
		assert.equal(finding.anchor?.kind === 'flag' && finding.anchor.member, 'm2');
	});

	it('ignores members of another cluster', () => {
		const foreign = {
			endpoint: 'http://127.0.0.1:4',
			answer: statusOf(0, { clusterId: 'f00', memberId: 'f1', quotaBytes: GiB }),
		};
		isQuiet(check, factsOf({ statuses: [...each(i => statusOf(i)), foreign] }));
	});

	it('is unknown if neither status nor metrics contain the quota', () => {
		const { quotaBytes: _, ...older } = statusOf(1);
		const facts = factsOf({
			statuses: except(
				each(i => statusOf(i)),
				1,
				answering(1, older),
			),
			metrics: [silent(0), silent(1), silent(2)],
		});
		assert.match(unknownReason(check, facts), /quota of m1 .*not known/);
	});

	it('is unknown if a member does not respond', () => {
		const statuses = except(
			each(i => statusOf(i)),
			1,
			silent(1, 'tcp', 'refused'),
		);
		assert.match(unknownReason(check, factsOf({ statuses })), /m1 .*refused/);
	});

	it('is unknown if a member was not queried', () => {
		assert.match(unknownReason(check, factsOf({ statuses: [answering(0, statusOf(0))] })), /m1/);
	});
});
