import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/defragmentation-running.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { everywhere, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const page = (inflight: number | undefined) => pageOf({ etcd_disk_defrag_inflight: inflight });

describe('etcd/defragmentation-running', () => {
	it('passes without a defragmentation', () => {
		assert.equal(verdictOf(check, watchedFacts(page(0), page(0))).kind, 'passed');
	});

	it('reports one in either sample as information', () => {
		for (const facts of [watchedFacts(page(1), page(0)), watchedFacts(page(0), page(1)), watchedFacts(page(1))]) {
			const [finding, ...more] = findingsIn(check, facts);
			assert.deepEqual([finding?.severity, more.length], ['info', 0]);
			assert.match(finding?.message ?? '', /^m1 .* is being defragmented/);
		}
	});

	it('reports several at once as a warning', () => {
		const severities = findingsIn(check, everywhere(page(1), page(1))).map(({ severity }) => severity);
		assert.deepEqual(severities, ['warning', 'warning', 'warning']);
	});

	it('is unknown without the metric', () => {
		assert.equal(verdictOf(check, watchedFacts(page(undefined), page(undefined))).kind, 'unknown');
	});
});
