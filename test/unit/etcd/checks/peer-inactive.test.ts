import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/peer-inactive.ts';
import {
	answering,
	each,
	except,
	factsOf,
	findingsIn,
	ids,
	memberListOf,
	memberOf,
	silent,
	statusOf,
	verdictOf,
} from '../../../support/facts.ts';
import { labelled, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const toM0 = labelled('etcd_network_active_peers', { Local: ids[1] ?? '', Remote: ids[0] ?? '' }, 1);
const toM2 = (value: number) =>
	labelled('etcd_network_active_peers', { Local: ids[1] ?? '', Remote: ids[2] ?? '' }, value);
const lost = (count: number) =>
	labelled('etcd_network_disconnected_peers_total', { Local: ids[1] ?? '', Remote: ids[2] ?? '' }, count);
const page = (...more: Parameters<typeof pageOf>[1] & object) => pageOf({}, [toM0, ...more]);

describe('etcd/peer-inactive', () => {
	it('passes if every peer is connected, also with one sample', () => {
		assert.equal(verdictOf(check, watchedFacts(page(toM2(1)), page(toM2(1)))).kind, 'passed');
		assert.equal(verdictOf(check, watchedFacts(page(toM2(1)))).kind, 'passed');
	});

	it('judges the member whose metrics a load balancer returned', () => {
		const ofM2 = [labelled('etcd_server_id', { server_id: ids[2] ?? '' }, 1)];
		const toM1 = labelled('etcd_network_active_peers', { Local: ids[2] ?? '', Remote: ids[1] ?? '' }, 1);
		const given = watchedFacts(page(toM1, ...ofM2));
		const metrics = given.metrics.map(({ memberId: _memberId, memberName: _name, ...reply }) => reply);
		assert.equal(verdictOf(check, factsOf({ metrics })).kind, 'passed');
	});

	it('reports both members, whether the connection was closed or never opened', () => {
		for (const facts of [
			watchedFacts(page(toM2(0)), page(toM2(0))),
			watchedFacts(page(), page()),
			watchedFacts(page(toM2(0))),
		]) {
			const [finding, ...more] = findingsIn(check, facts);
			assert.deepEqual(more, []);
			assert.deepEqual(finding?.data, { peer: 'm2' });
			assert.match(finding.message, /^m1 .* has no connection/);
		}
	});

	it('reports a connection that was lost between the samples', () => {
		const [finding] = findingsIn(check, watchedFacts(page(toM2(1), lost(1)), page(toM2(1), lost(2))));
		assert.match(finding?.message ?? '', /^m1 .* lost its connection to m2/);
	});

	it('ignores a peer that is down', () => {
		const down = {
			statuses: except(
				each(i => statusOf(i)),
				2,
				silent(2),
			),
		};
		assert.equal(findingsIn(check, watchedFacts(page(toM2(0)), page(toM2(0)), down)).length, 0);
	});

	it("uses each member's own list, so that members of another cluster are not peers", () => {
		const other = memberListOf({ clusterId: '77', members: [memberOf(0, { id: 'abc', name: 'alone' })] });
		const memberLists = except(
			each(() => memberListOf()),
			2,
			answering(2, other),
		);
		const statuses = except(
			each(i => statusOf(i)),
			2,
			answering(2, statusOf(2, { memberId: 'abc', clusterId: '77' })),
		);
		const facts = factsOf({
			memberLists,
			statuses,
			metrics: watchedFacts(page(toM2(1)), page(toM2(1))).metrics.map(({ memberId: _memberId, ...reply }) => reply),
		});
		assert.equal(verdictOf(check, facts).kind, 'passed');
	});

	it('is unknown without a member list', () => {
		const memberLists = each(() => memberListOf()).map((_, i) => silent(i, 'authentication'));
		assert.equal(verdictOf(check, watchedFacts(page(toM2(1)), page(toM2(1)), { memberLists })).kind, 'unknown');
	});

	it('is unknown without the metrics of peers', () => {
		assert.equal(verdictOf(check, watchedFacts([], [])).kind, 'unknown');
	});
});
