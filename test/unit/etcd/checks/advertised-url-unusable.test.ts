import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/advertised-url-unusable.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import {
	each,
	endpoints,
	factsOf,
	isQuiet,
	memberListOf,
	memberOf,
	onlyFinding,
	secureFactsOf,
	silent,
	unknownReason,
} from '../../../support/facts.ts';

function advertising(url: string): Facts {
	const members = [memberOf(0), memberOf(1, { clientUrls: [url, ...memberOf(1).clientUrls] }), memberOf(2)];
	return factsOf({ memberLists: each(() => memberListOf({ members })) });
}

describe('etcd/advertised-url-unusable', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports a wildcard address', () => {
		const finding = onlyFinding(check, advertising('http://0.0.0.0:2379'));
		assert.equal(finding.severity, 'warning');
		assert.deepEqual(finding.data, { url: 'http://0.0.0.0:2379' });
		assert.deepEqual(finding.anchor, {
			kind: 'flag',
			component: 'etcd',
			flags: ['advertise-client-urls'],
			member: 'm1',
		});
		assert.match(onlyFinding(check, advertising('http://[::]:2379')).message, /is not an address that clients can/);
	});

	it('reports a loopback address in a cluster on several hosts', () => {
		const members = [
			memberOf(0, { clientUrls: ['http://10.0.0.1:2379'] }),
			memberOf(1),
			memberOf(2, { clientUrls: ['http://127.0.0.1:2379', 'http://10.0.0.3:2379'] }),
		];
		const finding = onlyFinding(check, factsOf({ memberLists: each(() => memberListOf({ members })) }));
		assert.match(finding.message, /m1.*its own host/);
	});

	it('reports HTTP if other members use HTTPS', () => {
		const members = [
			memberOf(0, { clientUrls: ['https://10.0.0.1:2379'] }),
			memberOf(1, { clientUrls: ['http://10.0.0.2:2379'] }),
		];
		assert.match(
			onlyFinding(check, factsOf({ memberLists: each(() => memberListOf({ members })) })).message,
			/^m1: .*plain HTTP/,
		);
	});

	it('reports the URL of another member, but not that of a load balancer', () => {
		const shared = (count: number) => {
			const members = [0, 1, 2].map(index =>
				memberOf(index, index < count ? { clientUrls: [endpoints[0] ?? ''] } : {}),
			);
			return factsOf({ memberLists: each(() => memberListOf({ members })) });
		};
		assert.match(onlyFinding(check, shared(2)).message, /^m1: .*:2379 is the client URL of m0\.$/);
		isQuiet(check, shared(3));
	});

	it('passes on a secure cluster', () => {
		isQuiet(check, secureFactsOf());
	});

	it('is unknown without a member list', () => {
		assert.match(
			unknownReason(check, factsOf({ memberLists: endpoints.map((_, i) => silent(i, 'tls', 'refused')) })),
			/refused/,
		);
	});
});
