import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/membership/member-crash-loop.ts';
import wasDown from '../../../../src/etcd/checks/membership/member-was-down.ts';
import {
	answering,
	each,
	factsOf,
	isQuiet,
	memberListOf,
	memberOf,
	onlyFinding,
	statusOf,
} from '../../../support/facts.ts';
import { endedLast, endpointFacts, seen, startedAt } from '../../../support/history-facts.ts';

const day = 86_400;

describe('Restarts that only the peers have counted', () => {
	it('reads the lost connections that the peers counted before a recent start, which prove no crash', () => {
		const facts = endpointFacts({ metrics: startedAt([-60, -60, -4], [0, 0, 6]) });
		assert.match(onlyFinding(wasDown, facts).message, /^m2 \S+ has restarted 6 times; it last started 14 sec ago\.$/);
		isQuiet(check, facts);
	});

	it('is quiet for an old loop, a rolling restart and a few restarts in a month', () => {
		isQuiet(wasDown, endpointFacts({ metrics: startedAt([-day, -day, -3600], [0, 0, 60]) }));
		isQuiet(wasDown, endpointFacts({ metrics: startedAt([-12, -8, -4], [1, 1, 1]) }));
		isQuiet(wasDown, endpointFacts({ metrics: startedAt([-30 * day, -30 * day, -4], [0, 0, 3]) }));
	});

	it('does not count what the peers also lost to members that kept running', () => {
		isQuiet(wasDown, endpointFacts({ metrics: startedAt([-600, -600, -4], [8, 8, 9]) }));
	});

	it('does not count connections that a member still loses while it runs', () => {
		const later = startedAt([-60, -60, -4], [0, 0, 6]);
		const metrics = startedAt([-60, -60, -4], [0, 0, 4]).map((reply, index) => ({
			...reply,
			answer: { ...reply.answer, second: later[index].answer.second },
		}));
		isQuiet(wasDown, endpointFacts({ metrics }));
	});

	it('leaves earlier ends to the restart counts of pods', () => {
		isQuiet(wasDown, factsOf({ metrics: startedAt([-60, -60, -4], [0, 0, 6]) }));
	});

	it('takes the clock of the host into account', () => {
		const clocks = each(() => ({ offsetMs: 3_600_000, uncertaintyMs: 500 }));
		isQuiet(wasDown, endpointFacts({ clocks, metrics: startedAt([0, 0, 3000], [0, 0, 6]) }));
		onlyFinding(wasDown, endpointFacts({ clocks, metrics: startedAt([3540, 3540, 3596], [0, 0, 6]) }));
	});
});

describe('etcd/member-crash-loop', () => {
	it('sees a member that opens its port and never responds', () => {
		const presence = seen({
			2: [
				[0, 'closed'],
				[3, 'silent'],
				[3.1, 'rejects'],
				[3.2, 'closed'],
			],
		});
		assert.match(
			onlyFinding(check, endpointFacts({ ...endedLast(startedAt([-day, -day])), presence })).message,
			/2 times/,
		);
	});

	it('does not take one kill after planned restarts for a loop, but a second end', () => {
		const killed = [
			[0, 'responds', -4],
			[2, 'closed'],
		];
		const facts = sightings =>
			endpointFacts({ ...endedLast(startedAt([-60, -60, -4], [0, 0, 4])), presence: seen({ 2: sightings }) });
		isQuiet(check, facts(killed));
		onlyFinding(check, facts([...killed, [4, 'responds', 3], [7, 'closed']]));
	});

	it('does not take a port that a firewall closes for an end', () => {
		const flaps = [1, 3, 5].flatMap(time => [
			[time, 'closed'],
			[time + 1, 'responds', -5],
		]);
		const presence = seen({ 2: [[0, 'responds', -5], ...flaps] });
		isQuiet(check, endpointFacts({ presence, metrics: startedAt([-5, -5, -5]) }));
	});

	it('counts the earlier lives of the only member by its term', () => {
		const alone = raftTerm => ({
			...endpointFacts({
				statuses: [answering(0, statusOf(0, { raftTerm }))],
				memberLists: [answering(0, memberListOf({ members: [memberOf(0)] }))],
				metrics: startedAt([6]).slice(0, 1),
				presence: seen({
					0: [
						[0, 'responds', -4],
						[5, 'closed'],
						[7, 'responds', 6],
					],
				}).slice(0, 1),
			}),
		});
		assert.match(onlyFinding(check, alone(9)).message, /7 times/);
		isQuiet(check, alone(3));
	});
});
