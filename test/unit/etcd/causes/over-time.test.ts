import assert from 'node:assert/strict';
import { addReading } from '../../../../src/app/live/add-reading.ts';
import { nothingHeld, readHeldFacts } from '../../../../src/app/live/held-facts.ts';
import { noteWithdrawn, provedPart } from '../../../../src/engine/proved-part.ts';
import { findingsOf } from '../../../../src/engine/report.ts';
import { readHistories } from '../../../../src/etcd/analysis/history/member-history.ts';
import { causes as rules } from '../../../../src/causes/etcd/index.ts';
import { reviseFacts } from '../../../../src/etcd/client/watch/last-look.ts';
import { answering, each, endpoints, except, factsOf, ids, metricsOf, silent } from '../../../support/facts.ts';
import { at, endedLast, judge, seen, startedAt } from '../../../support/history-facts.ts';
import { histogram, labelled, pageOf } from '../../../support/metrics-page.ts';

const day = 86_400;
const old = startedAt([-day, -day, -day]);
const back = {
	presence: seen({
		2: [
			[0, 'closed'],
			[5, 'responds', 4],
		],
	}),
	metrics: startedAt([-day, -day, 4], [0, 0, 1]),
};

describe('A member over time', () => {
	it('is in a crash loop although it responds', () => {
		const { line, isUrgent, exitCode, causes } = judge({ ...back, metrics: startedAt([-60, -60, 4], [0, 0, 6]) });
		assert.deepEqual(
			[line, isUrgent, exitCode],
			['m2 keeps crashing. The cluster is up, but one more failure loses quorum.', true, 1],
		);
		assert.match(causes[0]?.action ?? '', /Find out why m2 stopped/);
	});

	it('has only restarted if it ran through the whole window', () => {
		const { line, isUrgent, exitCode } = judge({ metrics: startedAt([-60, -60, -4], [0, 0, 6]) });
		assert.match(line, /^Warning: m2 has restarted 6 times.* The cluster is up: 3 of 3/);
		assert.deepEqual([isUrgent, exitCode], [false, 0]);
	});

	it('gets no cause from the state of its ports while it crashes', () => {
		const presence = seen({
			2: [
				[0, 'responds', -1],
				[2, 'closed'],
				[3, 'responds', 3],
				[6, 'closed'],
			],
		});
		const ended = { ...endedLast(old), presence, peerConnections: factsOf().peerConnections };
		assert.deepEqual(judge(ended).ids, ['etcd/crash-loop']);
	});

	it('needs nothing if it is back', () => {
		const { line, isUrgent, exitCode, causes } = judge(back);
		assert.deepEqual([line, isUrgent, exitCode], ['m2 was down and is back. The cluster is up.', false, 0]);
		assert.deepEqual(
			causes.flatMap(({ steps }) => steps.map(({ kind }) => kind)),
			['wait'],
		);
	});

	it('does not explain by its start a connection that is still missing', () => {
		const apart = pageOf({ process_start_time_seconds: at(-5) / 1000 }, [
			labelled('etcd_network_active_peers', { Remote: ids[1] }, 1),
			labelled('etcd_network_active_peers', { Remote: ids[2] }, 0),
		]);
		const { ids: causes, report } = judge({ metrics: except(old, 0, answering(0, metricsOf(apart, apart))) });
		assert.ok(findingsOf(report).some(({ check }) => check === 'etcd/peer-inactive'));
		assert.ok(!causes.includes('etcd/member-restarted'), causes.join());
	});

	it('is part of a rolling restart only if another member has just restarted', () => {
		const presence = seen({
			2: [
				[0, 'responds', -day],
				[8, 'closed'],
			],
		});
		const rolling = judge({ ...endedLast(startedAt([-day, -20], [0, 1, 1])), presence });
		assert.deepEqual([rolling.ids, rolling.isUrgent], [['etcd/rolling-restart'], false]);
		const alone = judge({ ...endedLast(startedAt([-day, -day], [0, 0, 1])), presence });
		assert.deepEqual([alone.ids, alone.isUrgent], [['etcd/member-down'], true]);
	});

	it('has the same history in a cluster that is polled', () => {
		const [up, down] = [factsOf().statuses, endedLast(old).statuses];
		const stateAfter = (...polls) => {
			const add = (held, statuses, index) =>
				addReading(held, { kind: 'poll', at: at(3 * index), facts: { statuses }, gaps: {} });
			return readHistories(readHeldFacts(polls.reduce(add, nothingHeld)).facts).at(-1)?.state;
		};
		assert.equal(stateAfter(up, down, up, down, up, down, up), 'crash-loop');
		assert.equal(stateAfter(up, down, up, down), 'down');
		assert.equal(stateAfter(up, down, up, down, up, down, ...Array(15).fill(up)), 'steady');
	});
});

describe('The facts at the end of a run', () => {
	const reset = silent(2, 'protocol', 'closed without a response', 'may-need-tls');
	const refusal = { stage: 'tcp', message: 'connect ECONNREFUSED' } as const;

	it('have no reset connection of a member that ended meanwhile', () => {
		const { statuses, peerConnections } = factsOf();
		const peers = peerConnections.map(({ endpoint, memberId }) => ({ ...reset, endpoint, memberId }));
		const first = factsOf({ statuses: except(statuses, 2, reset), peerConnections: peers });
		const revised = reviseFacts(first, undefined, [{ endpoint: endpoints[2], refusal }], 0);
		assert.deepEqual(revised.statuses[2].silence, refusal);
		assert.deepEqual(revised.peerConnections, first.peerConnections.slice(0, 2));
	});

	it('have no pair of samples from two lives', () => {
		const later = startedAt([-day, -day, 4]).map(reply => ({
			...reply,
			answer: metricsOf(reply.answer.first, undefined),
		}));
		const { metrics } = reviseFacts({ metrics: old }, { metrics: later }, [], 10_000);
		assert.deepEqual(
			metrics.map(({ answer }) => answer.second !== undefined),
			[true, true, false],
		);
		assert.equal(metrics[2].answer.first, later[2].answer.first);
	});
});

describe('An early cause', () => {
	it('is not proved if it needs the second sample', () => {
		const hangs = silent(2, 'deadline', 'No response within 5 s.');
		const { statuses, linearizableReads } = factsOf();
		const { report, checks, ids } = judge({
			statuses: except(statuses, 2, hangs),
			linearizableReads: except(linearizableReads, 2, hangs),
			metrics: except(
				each(index => metricsOf(pageOf(), undefined, index)),
				2,
				hangs,
			),
		});
		const [needs] = rules.filter(({ id }) => id === ids[0]).map(rule => rule.needs);
		assert.ok(needs?.includes('metrics'), ids.join());
		assert.equal(provedPart(report, checks, rules), undefined);
	});

	it('is withdrawn in a note', () => {
		const { report: early } = judge(endedLast(old));
		assert.match(
			noteWithdrawn(judge(back).report, early).notes[0] ?? '',
			/^The early report said that m2 is not running\./,
		);
		assert.deepEqual(noteWithdrawn(early, early).notes, early.notes);
	});
});

describe('A disk that takes 2 s for each sync', () => {
	const page = (syncs: number) =>
		pageOf(
			{
				process_start_time_seconds: at(-day) / 1000,
				etcd_disk_wal_fsync_duration_seconds_sum: 2 * syncs,
				etcd_disk_wal_fsync_duration_seconds_count: syncs,
			},
			histogram('etcd_disk_wal_fsync_duration_seconds', { 2.048: syncs }),
		);

	it('sets the exit code only if the window shows that', () => {
		const [present, past] = [page(55), undefined].map(second =>
			judge({ metrics: each(index => metricsOf(page(50), second, index)) }),
		);
		assert.deepEqual([present.ids, past.ids], [['etcd/slow-disk'], ['etcd/slow-disk']]);
		assert.match(past.line, /take 2 s per write/);
		assert.deepEqual([present.exitCode, past.exitCode], [1, 0]);
	});
});

describe('A disk that stalls', () => {
	/** Syncs of 2 to 4 s among fast ones: before the window, and in it. */
	function stalls(uptime: number, before: number, inWindow: number, members = [0, 1, 2]) {
		const page = (fast: number, slow: number) =>
			pageOf(
				{ process_start_time_seconds: at(-uptime) / 1000, etcd_server_leader_changes_seen_total: uptime < 900 ? 6 : 1 },
				histogram('etcd_disk_wal_fsync_duration_seconds', { 0.001: fast, 4.096: slow }),
			);
		const metrics = each(index => {
			const share = Number(members.includes(index));
			return metricsOf(page(5000, share * before), page(5150, share * (before + inWindow)), index);
		});
		return judge({ metrics });
	}

	it('comes before the elections, and shows shared storage', () => {
		const { line, ids, isUrgent, causes } = stalls(40, 4, 1);
		assert.match(line, /^The disks of m0, m1 and m2 stall for more than 2 s at a time/);
		assert.deepEqual([ids, isUrgent], [['etcd/slow-disk'], true]);
		assert.match(
			causes[0]?.evidence.join() ?? '',
			/5 syncs took longer than 1 s .* more than 10 s.*share their storage/,
		);
	});

	it('is found, but sets no exit code, if no stall falls into the window', () => {
		const { line, causes, isUrgent, exitCode } = stalls(1000, 5, 0, [1]);
		assert.deepEqual([isUrgent, exitCode, stalls(1000, 5, 1, [1]).exitCode], [false, 0, 1]);
		assert.match(line, /^The disk of m1 stalls/);
		assert.doesNotMatch(causes[0]?.evidence.join() ?? '', /share/);
	});

	it('is named before the elections of a young process, also if no stall falls into the window', () => {
		const { line, ids } = stalls(120, 5, 0, [1]);
		assert.match(line, /^The disk of m1 stalls/);
		assert.deepEqual(ids, ['etcd/slow-disk']);
	});

	it('can wait after its first stall', () => {
		const { ids, isUrgent } = stalls(day, 0, 1, [1]);
		assert.deepEqual([ids, isUrgent], [['etcd/slow-disk'], false]);
	});

	it('is history after a single old stall, or a few in a month', () => {
		assert.deepEqual([stalls(1000, 1, 0).ids, stalls(30 * day, 8, 0).ids], [[], []]);
	});
});
