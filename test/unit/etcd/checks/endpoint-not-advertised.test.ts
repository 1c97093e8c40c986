import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/endpoint-not-advertised.ts';
import {
	each,
	endpoints,
	except,
	factsOf,
	isQuiet,
	memberListOf,
	memberOf,
	onlyFinding,
	silent,
	statusOf,
	unknownReason,
} from '../../../support/facts.ts';

describe('etcd/endpoint-not-advertised', () => {
	it('passes on a healthy cluster', () => {
		isQuiet(check, factsOf());
	});

	it('reports an address that the member does not advertise', () => {
		const memberLists = each(() =>
			memberListOf({ members: [memberOf(0), memberOf(1, { clientUrls: ['http://10.0.0.2:2379'] }), memberOf(2)] }),
		);
		const finding = onlyFinding(check, factsOf({ memberLists }));
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /m1.*client URLs: http:\/\/10\.0\.0\.2:2379/);
		assert.deepEqual(finding.anchor, {
			kind: 'flag',
			component: 'etcd',
			flags: ['advertise-client-urls'],
			member: 'm1',
		});
	});

	it('reports a member that is in no member list', () => {
		const memberLists = each(() => memberListOf({ members: [memberOf(0), memberOf(1)] }));
		assert.match(
			onlyFinding(check, factsOf({ memberLists })).message,
			/at http:\/\/127\.0\.0\.1:32379 is.*member list/,
		);
	});

	it('reports an endpoint that does not respond and that no member advertises', () => {
		const stray = { ...silent(0), endpoint: 'http://127.0.0.1:9' };
		const finding = onlyFinding(check, factsOf({ statuses: [...each(i => statusOf(i)), stray] }));
		assert.match(finding.message, /No member advertises http:\/\/127\.0\.0\.1:9/);
	});

	it('leaves endpoints that are not etcd to another check', () => {
		const stray = { ...silent(0, 'protocol', 'no gRPC'), endpoint: 'http://127.0.0.1:9' };
		isQuiet(check, factsOf({ statuses: [...each(i => statusOf(i)), stray] }));
	});

	it('treats localhost like 127.0.0.1, and matches a member that is down by its URL', () => {
		const members = [memberOf(0, { clientUrls: ['http://localhost:2379/'] }), memberOf(1), memberOf(2)];
		const statuses = except(
			each(i => statusOf(i)),
			2,
			silent(2),
		);
		isQuiet(check, factsOf({ statuses, memberLists: each(() => memberListOf({ members })) }));
	});

	it('is unknown without any member list', () => {
		assert.match(
			unknownReason(check, factsOf({ memberLists: endpoints.map((_, i) => silent(i, 'deadline', 'late')) })),
			/late/,
		);
	});
});
