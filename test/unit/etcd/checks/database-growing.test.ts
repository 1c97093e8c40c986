import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/database-growing.ts';
import { MiB } from '../../../../src/base/bytes.ts';
import { each, findingsIn, ids, now, statusOf, verdictOf } from '../../../support/facts.ts';
import { everywhere, pageOf, restarted } from '../../../support/metrics-page.ts';

const page = (mebibytes: number | undefined, values = {}) =>
	pageOf({ etcd_mvcc_db_total_size_in_bytes: mebibytes === undefined ? undefined : mebibytes * MiB, ...values });

describe('etcd/database-growing', () => {
	it('passes for slow or one-time growth, and for a shrinking database', () => {
		for (const after of [25, 25.5, 26, 20]) {
			assert.equal(verdictOf(check, everywhere(page(25), page(after))).kind, 'passed', String(after));
		}
	});

	it('reports the growth rate and the time until the quota is reached as information', () => {
		const [finding] = findingsIn(check, everywhere(page(25), page(35)));
		assert.equal(finding?.severity, 'info');
		assert.match(finding.message, /grew by 10 MiB in 10 s\. At.*its quota of 2 GiB in.*min/);
		assert.equal(findingsIn(check, everywhere(page(25), page(35)), { hours: 0.5 }).length, 0);
	});

	it('leaves an exceeded quota to another check', () => {
		assert.equal(verdictOf(check, everywhere(page(2040), page(2050))).kind, 'passed');
	});

	it('is unknown with one sample, a short window, after a restart, or without the quota', () => {
		assert.equal(verdictOf(check, everywhere(page(25))).kind, 'unknown');
		const facts = everywhere(page(25), page(35));
		const short = facts.metrics.map(reply =>
			'answer' in reply ? { ...reply, answer: { ...reply.answer, windowMs: 1000 } } : reply,
		);
		assert.equal(verdictOf(check, { ...facts, metrics: short }).kind, 'unknown');
		assert.equal(verdictOf(check, everywhere(page(25), page(35, restarted))).kind, 'unknown');
		const noQuota = { etcd_server_quota_backend_bytes: undefined };
		const statuses = each(index => {
			const { quotaBytes: _quotaBytes, ...status } = statusOf(index);
			return status;
		});
		assert.equal(verdictOf(check, everywhere(page(25, noQuota), page(35, noQuota), { statuses })).kind, 'unknown');
		assert.equal(verdictOf(check, everywhere(page(undefined), page(undefined))).kind, 'unknown');
	});

	const hourMs = 3_600_000;
	/** Sizes of the first member in the hours before this run; it has 1000 MiB now. */
	const findingAfter = (hours: number, mebibytes: (hour: number) => number) => {
		const earlierSizes = Array.from({ length: hours }, (_, index) => ({
			takenAt: now - (hours - index) * hourMs,
			memberId: ids[0] ?? '',
			dbSizeBytes: mebibytes(index) * MiB,
		}));
		const statuses = each(() => statusOf(0, { dbSizeBytes: 1000 * MiB, quotaBytes: 1500 * MiB }));
		return findingsIn(check, everywhere(page(25), page(25), { earlierSizes, statuses }))[0];
	};

	it('forecasts from earlier runs when writes stop', () => {
		const found = findingAfter(10, hour => 500 + hour * 50);
		assert.equal(found?.severity, 'warning');
		assert.match(
			found.message,
			/writes stop in about 10h, .* quota of 1\.5 GiB\. It grew by 500 MiB in 10 h \(11 runs\)/,
		);
	});

	it('makes no forecast from few runs, after a defragmentation, or if the growth has stopped', () => {
		assert.equal(
			findingAfter(3, hour => 700 + hour * 100),
			undefined,
		);
		assert.equal(
			findingAfter(10, hour => (hour < 8 ? 1000 + hour * 50 : 900)),
			undefined,
		);
		assert.equal(
			findingAfter(20, hour => Math.min(1000, 500 + hour * 250)),
			undefined,
		);
	});
});
