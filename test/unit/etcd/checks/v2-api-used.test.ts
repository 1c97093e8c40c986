import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/versions/v2-api-used.ts';
import { findingsIn, verdictOf } from '../../../support/facts.ts';
import { labelled, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

describe('etcd/v2-api-used', () => {
	it('reports only requests in the window', () => {
		const page = (count: number) => pageOf({}, [labelled('etcd_http_received_total', { method: 'GET' }, count)]);
		assert.match(findingsIn(check, watchedFacts(page(5), page(12)))[0]?.message ?? '', /7 requests to the v2 API/);
		assert.equal(verdictOf(check, watchedFacts(page(5), page(5))).kind, 'passed');
	});
});
