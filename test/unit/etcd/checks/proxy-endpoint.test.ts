import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/proxy-endpoint.ts';
import { each, factsOf, findingsIn, verdictOf } from '../../../support/facts.ts';

describe('etcd/proxy-endpoint', () => {
	it('names a proxy, and takes no member from it', () => {
		const proxy = { id: '0', name: 'proxy', peerUrls: [], clientUrls: ['127.0.0.1:23790'], isLearner: false };
		const facts = factsOf({ memberLists: each(() => ({ clusterId: '0', members: [proxy] })) });
		assert.match(findingsIn(check, facts)[0]?.message ?? '', /is a gRPC proxy, not a member/);
		assert.ok(facts.statuses.every(reply => 'silence' in reply));
		assert.equal(verdictOf(check, factsOf()).kind, 'passed');
	});
});
