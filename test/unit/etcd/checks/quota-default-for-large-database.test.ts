import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/quota-default-for-large-database.ts';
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

describe('etcd/quota-default-for-large-database', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports more than 1 GiB with the default quota as information', () => {
		const facts = factsOf({
			statuses: except(
				each(i => statusOf(i)),
				0,
				answering(0, statusOf(0, { dbSizeBytes: 1.2 * GiB })),
			),
		});
		const finding = onlyFinding(check, facts);
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /m0.*1\.2 GiB.*the default.*quota of 2 GiB/);
	});

	it('passes with an explicit quota', () => {
		isQuiet(check, factsOf({ statuses: each(i => statusOf(i, { dbSizeBytes: 1.2 * GiB, quotaBytes: 4 * GiB })) }));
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
