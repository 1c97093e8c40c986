import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/quota-above-maximum.ts';
import { GiB } from '../../../../src/base/bytes.ts';
import {
	answering,
	each,
	except,
	factsOf,
	ids,
	isQuiet,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/quota-above-maximum', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports more than 8 GiB', () => {
		const facts = factsOf({
			statuses: except(
				each(i => statusOf(i, { quotaBytes: 8 * GiB })),
				2,
				answering(2, statusOf(2, { quotaBytes: 16 * GiB })),
			),
		});
		const finding = onlyFinding(check, facts);
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /m2.*16 GiB.*8 GiB/);
		assert.equal(finding.subject.kind === 'member' && finding.subject.id, ids[2]);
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
});
