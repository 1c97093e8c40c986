import assert from 'node:assert/strict';
import { parsePeerMembers, parsePeerVersion } from '../../../../src/etcd/client/peer-pages.ts';

describe('The pages of a peer port', () => {
	it('give member IDs with all 64 bits', () => {
		const page = '[{"id":10276657743932975437,"peerURLs":["http://a:2380"],"name":"a\\u001b","isLearner":true}]';
		assert.deepEqual(parsePeerMembers(page), [
			{ id: '8e9e05c52164694d', name: 'a ', peerUrls: ['http://a:2380'], clientUrls: [], isLearner: true },
		]);
	});

	it('give nothing if another program responds', () => {
		for (const page of ['<html>', '{}', '[1]', '[null]', '[{"id":1.5}]', '[{"id":"x"}]', '['.repeat(100_000)]) {
			assert.deepEqual([parsePeerMembers(page), parsePeerVersion(page)], [undefined, ''], page.slice(0, 20));
		}
	});
});
