import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/quota-near-limit.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { GiB, MiB } from '../../../../src/base/bytes.ts';
import {
	answering,
	each,
	except,
	factsOf,
	isQuiet,
	metricsOf,
	onlyFinding,
	samplesOf,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

function using(share: number): Facts {
	return factsOf({
		statuses: except(
			each(i => statusOf(i)),
			1,
			answering(1, statusOf(1, { dbSizeBytes: share * 2 * GiB })),
		),
	});
}

describe('etcd/quota-near-limit', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports a warning at 80 % and an error above 95 %', () => {
		const finding = onlyFinding(check, using(0.8));
		assert.equal(finding.severity, 'warning');
		assert.match(finding.message, /m1 .*uses 80 % of its space quota \(1\.6 GiB of 2 GiB\)/);
		assert.deepEqual(finding.anchor, {
			kind: 'flag',
			component: 'etcd',
			flags: ['quota-backend-bytes'],
			member: 'm1',
		});
		assert.equal(onlyFinding(check, using(0.951)).severity, 'error');
		isQuiet(check, using(0.79));
	});

	it('suggests only a defragmentation if most of the file is free', () => {
		const remedyOf = (inUse: number) => {
			const status = statusOf(1, { dbSizeBytes: 1.8 * GiB, dbSizeInUseBytes: inUse * GiB });
			const statuses = each(i => statusOf(i));
			return onlyFinding(check, factsOf({ statuses: except(statuses, 1, answering(1, status)) })).remedy;
		};
		assert.match(remedyOf(0.8), /^Run `quorum defrag NAME` for this member, which frees 1 GiB\.$/);
		assert.match(remedyOf(1.7), /`quorum compact` and `quorum defrag`/);
		assert.match(remedyOf(0), /`quorum compact` and `quorum defrag`/, 'not reported');
	});

	it('uses the metrics for versions without the quota in the status', () => {
		const { quotaBytes: _, ...older } = statusOf(1, { dbSizeBytes: 90 * MiB });
		const facts = factsOf({
			statuses: except(
				each(i => statusOf(i)),
				1,
				answering(1, older),
			),
			metrics: each(() => metricsOf(samplesOf({ etcd_server_quota_backend_bytes: 100 * MiB }), undefined)),
		});
		assert.match(onlyFinding(check, facts).message, /m1 .*90 %/);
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
