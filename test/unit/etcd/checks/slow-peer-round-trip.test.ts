import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/network/slow-peer-round-trip.ts';
import {
	each,
	except,
	factsOf,
	findingsIn,
	ids,
	memberListOf,
	memberOf,
	metricsOf,
	silent,
	statusOf,
	verdictOf,
} from '../../../support/facts.ts';
import { histogram, pageOf, watchedFacts } from '../../../support/metrics-page.ts';

const family = 'etcd_network_peer_round_trip_time_seconds';
/** Round trips from m1 to m2; those to m0 are short. */
const page = (toM2: Record<string, number>) =>
	pageOf({}, [
		...histogram(family, { 0.0016: 40 }, { To: ids[0] ?? '' }),
		...histogram(family, toM2, { To: ids[2] ?? '' }),
	]);
const facts = (toM2: Record<string, number>) => watchedFacts(page(toM2), page(toM2));

describe('etcd/slow-peer-round-trip', () => {
	it('passes for short round trips', () => {
		assert.equal(verdictOf(check, facts({ 0.0128: 100 })).kind, 'passed');
	});

	it('reports both members with the histogram bounds', () => {
		const [finding, ...more] = findingsIn(check, facts({ 0.0016: 20, 0.4096: 80 }));
		assert.deepEqual(more, []);
		assert.match(finding?.message ?? '', /m1.*to m2.*between 205 ms and 410 ms.*measurements since.*process started/);
	});

	it('is only info if nothing is slow now', () => {
		const old = { 0.0016: 80, 0.4096: 20 };
		const judge = (known, peerReadMs: number) => {
			const linearizableReads = each(i => ({ tookMs: i === 2 ? peerReadMs : 3 }));
			return findingsIn(check, factsOf({ ...known, linearizableReads }))[0].severity;
		};
		assert.equal(judge(facts(old), 3), 'info');
		assert.equal(judge(facts(old), 400), 'warning');
		assert.equal(judge(watchedFacts(page(old), page({ ...old, 0.4096: 21 })), 3), 'warning');
		assert.equal(judge(facts({ 0.4096: 100 }), 3), 'warning');
	});

	it('needs a third of a few dozen measurements to be slow', () => {
		assert.deepEqual(findingsIn(check, facts({ 0.0016: 22, 0.4096: 4 })), []);
		assert.equal(findingsIn(check, facts({ 0.0016: 16, 0.4096: 10 })).length, 1);
		assert.equal(findingsIn(check, facts({ 0.0016: 96, 0.4096: 4 })).length, 1);
	});

	it('is unknown with few measurements if some are short', () => {
		assert.equal(verdictOf(check, facts({ 0.0016: 10, 0.4096: 9 })).kind, 'unknown');
		assert.equal(verdictOf(check, facts({})).kind, 'unknown');
		assert.equal(verdictOf(check, facts({ 0.4096: 3 })).kind, 'unknown');
	});

	it('reports few measurements if all but the first of each prober are slow', () => {
		const [finding] = findingsIn(check, facts({ 0.1024: 2, 0.4096: 2 }));
		assert.match(finding?.message ?? '', /4 measurements/);
		assert.equal(verdictOf(check, facts({ 0.1024: 2, 0.2048: 2 })).kind, 'unknown', '102 to 205 ms may be below 150');
	});

	it('is unknown above a heartbeat interval that only a file shows', () => {
		const spec = (flags: Record<string, string>, isPartial = false) =>
			({ document: 'f', component: 'etcd', flags, ...(isPartial && { isPartial }) }) as const;
		const slow = facts({ 0.1024: 10, 0.0512: 20 });
		const findingsWith = (manifests: readonly ReturnType<typeof spec>[]) => findingsIn(check, { ...slow, manifests });
		assert.equal(findingsWith([]).length, 0);
		assert.equal(findingsWith([spec({ 'heartbeat-interval': '500' })]).length, 0);
		assert.equal(findingsWith([spec({}, true)]).length, 0, 'another file may set it');
		const verdict = verdictOf(check, { ...slow, manifests: [spec({ 'heartbeat-interval': '50' })] });
		assert.match(verdict.kind === 'unknown' ? verdict.reason : '', /heartbeat interval in the file, 50 ms/);
	});

	it('ignores a peer that is down or never started', () => {
		const statuses = except(
			each(i => statusOf(i)),
			2,
			silent(2),
		);
		assert.equal(
			verdictOf(check, { ...facts({ 0.4096: 80 }), ...factsOf({ statuses, metrics: facts({ 0.4096: 80 }).metrics }) })
				.kind,
			'passed',
		);
	});

	it('does not apply to a single member', () => {
		const alone = factsOf({
			statuses: each(i => statusOf(i)).slice(0, 1),
			memberLists: each(() => memberListOf({ members: [memberOf(0)] })).slice(0, 1),
			metrics: each(i => metricsOf(page({}), page({}), i)).slice(0, 1),
		});
		assert.equal(verdictOf(check, alone).kind, 'notApplicable');
	});
});
