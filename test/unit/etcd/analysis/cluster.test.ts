import assert from 'node:assert/strict';
import { compared, currentMembers, ofCluster, unasked } from '../../../../src/etcd/analysis/cluster.ts';
import { attendanceOf, votersOf } from '../../../../src/etcd/analysis/quorum.ts';
import { quorumOf } from '../../../../src/model/members.ts';
import {
	answering,
	each,
	except,
	factsOf,
	ids,
	memberListOf,
	memberOf,
	silent,
	statusOf,
} from '../../../support/facts.ts';

/** Yielded values and the result of a generator. */
function run<Y, R>(generator: Generator<Y, R>): { yielded: Y[]; returned: R } {
	const yielded: Y[] = [];
	for (;;) {
		const step = generator.next();
		if (step.done) {
			return { yielded, returned: step.value };
		}
		yielded.push(step.value);
	}
}

describe('the cluster of a report', () => {
	const foreign = { endpoint: 'http://127.0.0.1:4', answer: statusOf(0, { clusterId: 'f00', memberId: 'f1' }) };

	it('is that of most members, possibly including endpoints that do not respond', () => {
		const { statuses } = factsOf({
			statuses: [foreign, answering(0, statusOf(0)), answering(1, statusOf(1)), silent(2)],
		});
		assert.deepEqual(
			ofCluster(statuses, statuses).map(({ memberName }) => memberName),
			['m0', 'm1', 'm2'],
		);
	});

	it("uses the leader's member list, or without a leader the most advanced member's", () => {
		const short = memberListOf({ members: [memberOf(0), memberOf(2)] });
		const memberLists = [answering(0, short), answering(1, memberListOf()), answering(2, short)];
		const led = factsOf({ statuses: each(i => statusOf(i, { leaderId: ids[1] ?? '' })), memberLists });
		assert.equal(currentMembers(led).length, 3);
		const statuses = each(i => statusOf(i, { leaderId: '0', raftAppliedIndex: i === 1 ? 1300 : 1200 }));
		assert.equal(currentMembers(factsOf({ statuses, memberLists })).length, 3);
		const old = each(i => statusOf(i, { leaderId: ids[i === 2 ? 2 : 0] ?? '', raftTerm: i === 2 ? 9 : 2 }));
		assert.equal(currentMembers(factsOf({ statuses: old, memberLists })).length, 2);
	});

	it('counts a member with two endpoints once', () => {
		const twice = { endpoint: 'http://localhost:2379', answer: statusOf(0) };
		const facts = factsOf({ statuses: [...each(i => statusOf(i)), twice] });
		const { yielded, returned } = run(compared(facts.statuses, 'statuses', facts));
		assert.deepEqual(yielded, []);
		assert.deepEqual(
			returned.map(({ endpoint }) => endpoint),
			['http://127.0.0.1:2379', 'http://127.0.0.1:22379', 'http://127.0.0.1:32379'],
		);
	});

	it('includes members that were not queried, and can have no member list', () => {
		const one = factsOf({ statuses: [answering(0, statusOf(0))] });
		assert.equal(run(unasked(one, 'hashes')).yielded.length, 2);
		const { yielded } = run(unasked(factsOf({ memberLists: [silent(0)] }), 'hashes'));
		assert.deepEqual(yielded, [{ unknown: 'The member list is not known.', missing: ['memberLists'] }]);
	});
});

describe('voters', () => {
	it('need a majority', () => assert.deepEqual([1, 2, 3, 4, 5, 7].map(quorumOf), [1, 2, 2, 3, 3, 4]));

	it('respond, are down, reject requests, or were not queried', () => {
		const members = [
			memberOf(0),
			memberOf(1),
			memberOf(2),
			memberOf(0, { id: 'a', name: '', clientUrls: [], peerUrls: ['http://127.0.0.1:6'] }),
			memberOf(0, { id: 'b', name: 'b', clientUrls: ['http://127.0.0.1:5'], peerUrls: ['http://127.0.0.1:7'] }),
		];
		const facts = factsOf({
			statuses: [answering(0, statusOf(0)), silent(1, 'tls'), silent(2, 'deadline')],
			memberLists: [answering(0, memberListOf({ members }))],
		});
		const voters = votersOf(facts);
		assert.deepEqual(
			voters.map(({ state }) => state),
			['answered', 'silent', 'down', 'down', 'not-asked'],
		);
		assert.deepEqual(attendanceOf(voters), { count: 5, quorum: 3, alive: 1, possible: 3 });
	});

	it('are not known if only another member responds at their URL', () => {
		const members = [memberOf(0), memberOf(1, { clientUrls: memberOf(0).clientUrls }), memberOf(2)];
		const memberLists = [answering(0, memberListOf({ members }))];
		const facts = factsOf({ statuses: [answering(0, statusOf(0)), answering(2, statusOf(2))], memberLists });
		assert.deepEqual(
			votersOf(facts).map(({ state }) => state),
			['answered', 'not-asked', 'answered'],
		);
	});

	it('cannot vote without a leader, except during an election', () => {
		const isolated = factsOf({ statuses: each(i => statusOf(i, i === 2 ? { leaderId: '0' } : {})) });
		assert.deepEqual(attendanceOf(votersOf(isolated)), { count: 3, quorum: 2, alive: 2, possible: 2 });
		const election = factsOf({ statuses: each(i => statusOf(i, { leaderId: '0' })) });
		assert.deepEqual(attendanceOf(votersOf(election)), { count: 3, quorum: 2, alive: 3, possible: 3 });
	});

	it('exclude learners and members of another cluster', () => {
		const members = [memberOf(0), memberOf(1), memberOf(2, { isLearner: true })];
		const foreign = { endpoint: 'http://127.0.0.1:4', answer: statusOf(0, { clusterId: 'f00', memberId: 'f1' }) };
		const facts = factsOf({
			statuses: [
				...except(
					each(i => statusOf(i)),
					2,
					silent(2),
				),
				foreign,
			],
			memberLists: [answering(0, memberListOf({ members })), { endpoint: foreign.endpoint, answer: memberListOf() }],
		});
		assert.deepEqual(
			votersOf(facts).map(({ member }) => member.name),
			['m0', 'm1'],
		);
	});
});
