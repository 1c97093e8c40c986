import assert from 'node:assert/strict';
import { appendTrends } from '../../../../src/app/live/trends.ts';
import { readsMetric } from '../../../../src/etcd/analysis/metrics.ts';
import { identify } from '../../../../src/model/members.ts';
import {
	each,
	except,
	memberListOf,
	memberOf,
	metricsOf,
	samplesOf,
	silent,
	statusOf,
} from '../../../support/facts.ts';
import { fsync, histogram, roundTrip } from '../../../support/trends.ts';

const MiB = 1024 ** 2;
const poll = (statuses = each(statusOf)) => ({ statuses, memberLists: each(() => memberListOf()) });
const metrics = (samples, values = {}) => ({
	metrics: each(index => metricsOf([...samplesOf(values), ...samples], undefined, index)),
});

/** The trends after sightings, each with its second. */
function watch(sightings, earlier = undefined) {
	return sightings.reduce(
		(trends, [second, facts]) =>
			appendTrends(trends, { fresh: { facts: identify(facts), gaps: {} }, at: second * 1000 }),
		earlier,
	);
}

const line = (trends, index, figure) =>
	trends.members[index].lines[figure].map(({ at, value }) => [Math.round(at / 1000), value]);
const values = (trends, index, figure) => line(trends, index, figure).map(([, value]) => value);

describe('The trends of members', () => {
	it('get a point every 10 s, and are the same object in between', () => {
		const first = watch([[100, poll()]]);
		assert.equal(watch([[109, poll()]], first), first);
		assert.deepEqual(line(watch([[110, poll()]], first), 1, 'sizeInUse'), [
			[100, 20 * MiB],
			[110, 20 * MiB],
		]);
	});

	it('stay the same object for a cluster whose members are not asked', () => {
		const first = watch([[100, {}]]);
		assert.equal(watch([[200, {}]], first), first);
	});

	it('get a point at once for an election and for a defragmentation', () => {
		const elected = each(index => statusOf(index, { leaderId: statusOf(1).memberId }));
		const smaller = elected.map(reply => ({ ...reply, answer: { ...reply.answer, dbSizeBytes: 20 * MiB } }));
		const trends = watch([poll(), poll(elected), poll(smaller)].map((facts, index) => [100 + index, facts]));
		assert.deepEqual([values(trends, 0, 'leader'), values(trends, 1, 'leader')].join(' '), '1,0,0 0,1,1');
		assert.deepEqual(line(trends, 2, 'size').at(-1), [102, 20 * MiB]);
	});

	it('have a gap for a member that does not respond, also if it is known only by its address', () => {
		const down = { statuses: except(each(statusOf), 2, silent(2)) };
		const trends = watch([poll(), down, down, poll()].map((facts, index) => [100 + index, facts]));
		assert.deepEqual(line(trends, 2, 'leader').join(' '), '100,0 101, 103,0');
		assert.deepEqual(values(trends, 0, 'leader'), [1, 1, 1]);
		assert.deepEqual(trends.members.map(({ name }) => name).join(), 'm0,m1,m2');
	});

	it('have a gap for the time in which the cluster was hidden, and no latency of that time', () => {
		const seen = (second, count) => [second, { ...poll(), ...metrics(histogram(fsync, count, 0)) }];
		const trends = watch([seen(100, 0), seen(110, 100), seen(135, 200), seen(145, 300)]);
		assert.equal(line(trends, 0, 'leader').join(' '), '100,1 110,1 110, 135,1 145,1');
		assert.equal(line(trends, 0, 'fsyncP99').join(' '), '110,1.98 110, 145,1.98');
	});

	it('have the percentile of each interval, and none after a restart or without samples', () => {
		const reads = [
			metrics(histogram(fsync, 100_000, 0)),
			metrics(histogram(fsync, 100_000, 100)),
			metrics(histogram(fsync, 100_000, 100)),
			metrics(histogram(fsync, 100_100, 100)),
			metrics(histogram(fsync, 50, 0)),
			metrics(histogram(fsync, 150, 0)),
			metrics(histogram(fsync, 900, 0), { process_start_time_seconds: 5 }),
		];
		const trends = watch(reads.map((facts, index) => [100 + index * 10, facts]));
		const rounded = values(trends, 0, 'fsyncP99').map(value => value && Math.round(value));
		assert.deepEqual(rounded, [127, null, 2, null, 2, null]);
	});

	it('measure the round trip over 30 s, in which etcd has probed each peer', () => {
		const reads = [0, 0, 4, 4, 4, 8, 8].map((count, index) => [
			100 + index * 10,
			metrics(histogram(roundTrip, count, 0)),
		]);
		assert.equal(line(watch(reads), 0, 'peerRoundTrip').join(' '), '130,1 160,1');
	});

	it('take the window of a diagnosis, but not the past of one that polls have overtaken', () => {
		const samples = slow => [...samplesOf(), ...histogram(fsync, 0, slow)];
		const diagnosis = { ...poll(), metrics: each(index => metricsOf(samples(0), samples(100), index)) };
		const alone = watch([[100, diagnosis]]);
		assert.deepEqual([alone.at, line(alone, 0, 'fsyncP99')[0][0]], [110_000, 110]);
		const late = watch([
			[112, poll()],
			[100, diagnosis],
		]);
		assert.deepEqual(line(late, 0, 'size'), [[112, 25 * MiB]]);
	});

	it('read sizes and leader from the metrics of a context without statuses', () => {
		const { metrics: all } = metrics([], { etcd_server_is_leader: 1 });
		const parsed = all.map(each => ({
			...each,
			answer: metricsOf(each.answer.first.filter(({ name }) => readsMetric(name))),
		}));
		const trends = watch([
			[100, { metrics: parsed }],
			[102, { health: [silent(0)] }],
		]);
		assert.deepEqual(values(trends, 0, 'sizeInUse'), [20 * MiB, null]);
		assert.deepEqual(values(trends, 1, 'leader'), [1]);
	});

	it('have no gap in the sizes of a member whose metrics alone fail', () => {
		const partly = { metrics: except(metrics([]).metrics, 2, silent(2)) };
		const sightings = Array.from({ length: 60 }, (_, index) => [100 + index, index % 9 === 5 ? partly : poll()]);
		assert.deepEqual([...new Set(values(watch(sightings), 2, 'size'))], [25 * MiB]);
	});

	it('drop a member that was removed', () => {
		const memberLists = each(() => memberListOf({ members: [memberOf(0), memberOf(1)] })).slice(0, 2);
		const trends = watch([
			[100, poll()],
			[101, { statuses: each(statusOf).slice(0, 2), memberLists }],
		]);
		assert.equal(trends.members.map(({ name }) => name).join(), 'm0,m1');
	});

	it('stay bounded for hours, and keep old peaks and gaps', () => {
		const seen = second => {
			const status = statusOf(0, { dbSizeBytes: second === 14_410 ? 900 * MiB : 25 * MiB + second });
			return [second, { statuses: second === 18_010 ? [silent(0)] : each(() => status).slice(0, 1) }];
		};
		const trends = watch(Array.from({ length: 8 * 360 }, (_, index) => seen(index * 10)));
		const sizes = line(trends, 0, 'size');
		assert.ok(sizes.length < 240, String(sizes.length));
		assert.ok(sizes[0][0] >= 2 * 3600 - 10);
		assert.equal(
			sizes
				.filter(([, value]) => value === null || value === 900 * MiB)
				.map(([at]) => at)
				.join(),
			'14410,18010',
		);
	});
});
