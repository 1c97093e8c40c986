import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/performance/slow-requests.ts';
import type { Sample } from '../../../../src/model/facts.ts';
import { factsOf, onlyFinding, silent, verdictOf } from '../../../support/facts.ts';
import { everywhere, histogram, pageOf } from '../../../support/metrics-page.ts';

const family = 'grpc_server_handling_seconds';
const handling = (
	counts: Record<string, number>,
	method = 'Range',
	type = 'unary',
	service = 'etcdserverpb.KV',
): Sample[] => histogram(family, counts, { grpc_method: method, grpc_service: service, grpc_type: type });
const none = pageOf({}, handling({}));

describe('etcd/slow-requests', () => {
	it('does not apply to versions without the metric', () => {
		assert.equal(verdictOf(check, everywhere(pageOf(), pageOf())).kind, 'notApplicable');
	});

	it('passes for fast requests and requests that normally take long', () => {
		const natural = [
			...handling({ 0.005: 100 }),
			...handling({ 10: 50 }, 'Defragment', 'unary', 'etcdserverpb.Maintenance'),
			...handling({ 10: 50 }, 'HashKV', 'unary', 'etcdserverpb.Maintenance'),
			...handling({ 10: 50 }, 'Lock', 'unary', 'v3lockpb.Lock'),
			...handling({ 10: 50 }, 'Watch', 'bidi_stream', 'etcdserverpb.Watch'),
		];
		assert.equal(verdictOf(check, everywhere(none, pageOf({}, natural))).kind, 'passed');
	});

	it('reports slow requests of any method', () => {
		const slow = [...handling({ 0.005: 90 }), ...handling({ 0.5: 10 }, 'Txn')];
		const facts = everywhere(none, pageOf({}, slow)).metrics.slice(1, 2);
		const finding = onlyFinding(check, factsOf({ metrics: facts }));
		assert.match(finding.message, /m1.*about.*250 ms and 500.*requests in 10/);
	});

	it('is unknown with few requests or if a member does not respond', () => {
		assert.equal(verdictOf(check, everywhere(none, pageOf({}, handling({ 1: 10 })))).kind, 'unknown');
		assert.equal(verdictOf(check, factsOf({ metrics: [0, 1, 2].map(i => silent(i)) })).kind, 'unknown');
	});
});
