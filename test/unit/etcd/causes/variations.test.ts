import assert from 'node:assert/strict';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { restart } from '../../../../src/etcd/steps/steps.ts';
import type { ActionStep } from '../../../../src/model/action.ts';
import type { Facts, Member, Status } from '../../../../src/model/facts.ts';
import {
	answering,
	each,
	except,
	factsOf,
	ids,
	memberListOf,
	memberOf,
	metricsOf,
	now,
	samplesOf,
	silent,
	statusOf,
} from '../../../support/facts.ts';

function causesOf(overrides: Partial<Facts>, only: readonly string[] = []) {
	const options = { settings: defaultSettings, only, access: {} };
	return explain(judgeRun({ facts: factsOf(overrides), gaps: {} }, { name: '' }, options, now).report).causes;
}

const stepsOf = (overrides: Partial<Facts>) => causesOf(overrides).flatMap(({ steps }) => steps);
const commandsIn = (steps: readonly ActionStep[]) => steps.flatMap(({ commands = [] }) => commands).join('\n');
const starts = (steps: readonly ActionStep[]) =>
	steps
		.filter(({ kind }) => kind === 'start')
		.map(({ members = [], setFlags = [] }) => `${members.map(({ name }) => name)} ${setFlags[0] ?? ''}`.trim());

const statuses = each(index => statusOf(index));
const reads = each(() => ({ tookMs: 2 }));
const refused = (index: number) => silent(index, 'tcp', 'connect ECONNREFUSED');
const listing = (...members: Member[]) => each(() => memberListOf({ members }));
const alone = (index: number) => answering(index, memberListOf({ members: [memberOf(index)] }));
const hashesWithOther = (index: number) =>
	except(
		factsOf().hashes,
		index,
		answering(index, { hash: 7, hashRevision: 1000, compactRevision: 900, revision: 1000 }),
	);
const alarmOf = (index: number, alarm: 'CORRUPT' | 'NOSPACE') => each(() => [{ memberId: ids[index] ?? '', alarm }]);
const learner = memberOf(0, {
	id: 'abc',
	name: 'm3',
	isLearner: true,
	peerUrls: ['http://m3:2380'],
	clientUrls: ['http://127.0.0.1:42379'],
});
const withLearner = listing(memberOf(0), memberOf(1), memberOf(2), learner);

/** m2 is down, also at its peer port. */
const lastDown = {
	statuses: except(statuses, 2, refused(2)),
	linearizableReads: except(reads, 2, refused(2)),
	peerConnections: factsOf().peerConnections.map(reply =>
		reply.memberId === ids[2]
			? {
					endpoint: reply.endpoint,
					memberId: reply.memberId,
					silence: { stage: 'tcp' as const, message: 'ECONNREFUSED' },
				}
			: reply,
	),
};

describe('Different data', () => {
	it('is blamed on the member that the hashes outvote, not on the one in the alarm', () => {
		const causes = causesOf({ hashes: hashesWithOther(0), alarms: alarmOf(2, 'CORRUPT') });
		assert.deepEqual(
			causes.map(({ because }) => because),
			['the data on m0 differs from the majority'],
		);
	});

	it('removes no member for an alarm alone', () => {
		const hashes = [0, 1, 2].map(index => silent(index, 'etcd', 'Not hashed.', 'too-large'));
		const [cause] = causesOf({ hashes, alarms: alarmOf(2, 'CORRUPT') });
		assert.deepEqual(
			cause?.steps.map(({ kind }) => kind),
			['run', 'run', 'run', 'manual', 'manual', 'manual'],
		);
		assert.doesNotMatch(commandsIn(cause.steps), /member|disarm/);
		assert.match(cause.action, /Remove no member yet.*`--deep`/);
	});

	it('is a cause without a majority, too', () => {
		const [cause] = causesOf({
			statuses: statuses.slice(0, 2),
			memberLists: listing(memberOf(0), memberOf(1)).slice(0, 2),
			hashes: hashesWithOther(1).slice(0, 2),
		});
		assert.equal(cause?.because, 'the members have different data');
	});
});

describe('A member that lists only itself', () => {
	const ofTwo = {
		statuses: [answering(0, statusOf(0)), refused(1)],
		linearizableReads: [answering(0, { tookMs: 2 }), refused(1)],
		memberLists: [alone(0)],
	};

	it('is saved and compared by key before it is stopped', () => {
		const steps = stepsOf(ofTwo);
		const before = steps.slice(
			0,
			steps.findIndex(({ kind }) => kind === 'stop'),
		);
		assert.match(commandsIn(before), /snapshot save (\S+)\nquorum inspect \S+ diff \1$/);
		assert.match(
			before.at(-2)?.text ?? '',
			/^Decide whose data you need\. To keep the data of \S+, skip the next step/,
		);
		assert.match(
			before.at(-1)?.text ?? '',
			/^Only to keep the data of m0: remove `--force-new-cluster`.*skip all later/,
		);
	});

	it('gets a quorum again in a cluster of two', () => {
		assert.deepEqual(starts(stepsOf(ofTwo)), [
			'127.0.0.1:22379 --force-new-cluster',
			'm0 --initial-cluster-state=existing',
		]);
	});

	it('is not replaced by a forced start before the uncommitted entries were checked', () => {
		const steps = stepsOf(ofTwo);
		const before = steps[steps.findIndex(({ setFlags }) => setFlags?.includes('--force-new-cluster')) - 1];
		assert.match(`${before?.text} ${before?.commands}`, /after the commit index.*quorum inspect/);
	});

	it('is not stopped if another one does the same', () => {
		const [cause, ...more] = causesOf({
			...lastDown,
			statuses: [answering(0, statusOf(0)), answering(1, statusOf(1, { leaderId: ids[1] ?? '' })), refused(2)],
			memberLists: [alone(0), alone(1)],
		});
		assert.match(cause?.because ?? '', /^m0 and m1 each list only themselves/);
		assert.deepEqual([cause?.steps.map(({ kind }) => kind), more], [['run', 'run', 'manual'], []]);
	});

	it('is not taken for the cluster if it is empty, and the first of two endpoints', () => {
		const steps = stepsOf({
			statuses: [
				answering(0, statusOf(0, { clusterId: 'abc', revision: 1 })),
				answering(1, statusOf(1, { leaderId: '0' })),
			],
			linearizableReads: [answering(0, { tookMs: 2 }), silent(1, 'etcd', 'etcdserver: request timed out')],
			memberLists: [alone(0), answering(1, memberListOf({ members: [memberOf(0), memberOf(1)] }))],
		});
		assert.match(steps[0]?.text ?? '', /^Continue only if m0 was not restored/);
		assert.deepEqual(starts(steps), ['m1 --force-new-cluster', 'm0 --initial-cluster-state=existing']);
	});
});

describe('Two of five members', () => {
	const members = [0, 1, 2, 3, 4].map(index =>
		memberOf(0, {
			id: `a${index}`,
			name: `m${index}`,
			clientUrls: [`http://m${index}:2379`],
			peerUrls: [`http://m${index}:2380`],
		}),
	);
	const all = <T>(answer: (index: number) => T) =>
		members.map((_, index) => ({ endpoint: `http://m${index}:2379`, answer: answer(index) }));
	/** `change` is for m0 and m1; m0 is the leader. */
	const five = (change: Partial<Status>, hash: number): Partial<Facts> => ({
		statuses: all(index => statusOf(0, { memberId: `a${index}`, leaderId: 'a0', ...(index < 2 && change) })),
		memberLists: all(() => memberListOf({ members })),
		hashes: all(index => ({ hash: index < 2 ? hash : 1, hashRevision: 1000, compactRevision: 900, revision: 1000 })),
		peerConnections: [],
		metrics: [],
	});

	for (const [fault, facts] of [
		['have other data', five({}, 2)],
		['are in another cluster', five({ clusterId: 'abc' }, 1)],
	] as const) {
		it(`that ${fault} are both removed before one joins again`, () => {
			assert.deepEqual(
				commandsIn(stepsOf(facts)).match(/m\d:2379 member \w+ \w+/g),
				['remove a0', 'remove a1', 'add m0', 'add m1'].map(call => `m4:2379 member ${call}`),
			);
		});
	}

	it('are not replaced if both have more data than the other three', () => {
		assert.match(causesOf(five({ revision: 90_000 }, 2))[0]?.action ?? '', /^Stop all clients, and remove no member/);
	});
});

describe('With a learner', () => {
	it('a member is replaced without the plan, which needs to add a learner', () => {
		const commands = commandsIn(stepsOf({ hashes: hashesWithOther(1), memberLists: withLearner }));
		assert.match(commands, /^etcdctl \S+ member add m1 /m);
		assert.doesNotMatch(commands, /quorum member/);
	});

	for (const [version, program] of [
		['3.6.14', 'etcdutl'],
		['3.4.23', 'etcdctl'],
	] as const) {
		it(`its database is defragmented with ${program} before the alarm is disarmed`, () => {
			const full = each(index => statusOf(index, { version, dbSizeBytes: 99, dbSizeInUseBytes: 5, quotaBytes: 100 }));
			const steps = stepsOf({ statuses: full, alarms: alarmOf(1, 'NOSPACE'), memberLists: withLearner });
			assert.deepEqual(
				steps.map(({ kind }) => kind),
				['stop', 'run', 'start', 'plan'],
			);
			assert.match(commandsIn(steps), new RegExp(`^${program} defrag --data-dir .*\nquorum alarm resolve`));
		});
	}
});

describe('A member that is down', () => {
	it('is not replaced before its host shows why, with or without quorum', () => {
		assert.match(commandsIn(stepsOf(lastDown)), /^quorum diagnose /);
		assert.doesNotMatch(commandsIn(stepsOf(lastDown)), /member replace/);
		const ofTwo = {
			statuses: [answering(1, statusOf(1, { leaderId: '0' })), refused(2)],
			linearizableReads: [silent(1, 'etcd', 'etcdserver: request timed out'), refused(2)],
			memberLists: listing(memberOf(1), memberOf(2)).slice(1, 2),
		};
		assert.doesNotMatch(commandsIn(stepsOf({ ...lastDown, ...ofTwo })), /replace/);
	});

	it('is started without a removed one, which would end again', () => {
		const removed = { ...refused(2), endpoint: 'http://removed:2379' };
		const steps = stepsOf({
			...lastDown,
			statuses: [...lastDown.statuses, removed],
			linearizableReads: [...lastDown.linearizableReads, removed],
		});
		assert.deepEqual(starts(steps), ['m2']);
	});

	it('is named if it was not queried, and the others have just restarted', () => {
		const samples = (peer: number) => [
			...samplesOf({ process_start_time_seconds: now / 1000 - 5 }),
			{ name: 'etcd_network_active_peers', labels: { Remote: ids[peer] ?? '' }, value: 1 },
		];
		// As with five members, where quorum is not at risk, only the missing connections show it.
		const causes = causesOf(
			{
				...lastDown,
				statuses: statuses.slice(0, 2),
				linearizableReads: reads.slice(0, 2),
				metrics: [0, 1].map(index => answering(index, metricsOf(samples(1 - index), samples(1 - index), index))),
			},
			['etcd/peer-inactive'],
		);
		assert.deepEqual(
			causes.map(({ because }) => because),
			['m2 is not running'],
		);
	});
});

describe('A member with other data and a higher revision', () => {
	const causeOf = (revision: number, keys: number) => {
		const samples = (index: number) => samplesOf({ etcd_debugging_mvcc_keys_total: index === 0 ? keys : 75 });
		return causesOf({
			hashes: hashesWithOther(0),
			statuses: except(statuses, 0, answering(0, statusOf(0, { revision }))),
			metrics: each(index => metricsOf(samples(index), samples(index), index)),
		})[0];
	};

	for (const revision of [1500, 90_000]) {
		it(`is replaced only if it was restored, if it has no more keys at revision ${revision}`, () => {
			const { because, steps = [] } = causeOf(revision, 76) ?? {};
			assert.equal(because, 'the data on m0 differs from the majority');
			assert.match(steps[2]?.text ?? '', /Continue only if m0 was restored/);
			assert.match(commandsIn(steps.slice(3)), new RegExp(`quorum member replace ${ids[0]} `));
			assert.deepEqual(starts(steps), []);
		});
	}

	it('is kept if it also has far more keys', () => {
		assert.equal(starts(causeOf(90_000, 900)?.steps ?? [])[0], 'm0 --force-new-cluster');
	});
});

describe('A new voter that cannot start', () => {
	const added = memberOf(2, { id: 'abc', name: '', clientUrls: [], peerUrls: ['http://wrong:2380'] });
	const stepsWith = (...members: Member[]) =>
		stepsOf({
			statuses: [answering(0, statusOf(0, { leaderId: '0' })), refused(1)].slice(0, members.length),
			linearizableReads: [silent(0, 'etcd', 'etcdserver: request timed out')],
			memberLists: listing(...members, added).slice(0, 1),
		});

	it('is removed by force from a formerly single member, after a snapshot', () => {
		const last = stepsWith(memberOf(0)).at(-1);
		assert.match(last?.text ?? '', /^Only if the new member cannot start.* m0 with `--force-new-cluster`, then remove/);
		assert.match(last?.commands?.[0] ?? '', /snapshot save/);
	});

	it('is not removed by force if another voter can have later writes', () => {
		const texts = stepsWith(memberOf(0), memberOf(1)).map(({ text }) => text);
		assert.match(texts.join(), /cannot be removed without quorum/);
		assert.doesNotMatch(texts.join(), /force/);
	});
});

describe('A member that accepts connections without a response', () => {
	const hung = silent(0, 'deadline', 'No response within 5 s.');

	it('may wait for the others if no member list is known', () => {
		const [first] = stepsOf({ statuses: [hung], linearizableReads: [hung], memberLists: [hung], versions: [hung] });
		assert.match(first?.text ?? '', /may just be waiting for quorum.*start those that are stopped/);
	});

	it('is restarted if the others have quorum', () => {
		const last = silent(2, 'deadline', 'No response within 5 s.');
		const steps = stepsOf({
			statuses: except(statuses, 2, last),
			linearizableReads: except(reads, 2, last),
			versions: except(factsOf().versions, 2, last),
			metrics: except(factsOf().metrics, 2, last),
			peerConnections: lastDown.peerConnections,
		});
		assert.deepEqual(
			steps.map(({ kind }) => kind),
			['manual', 'restart'],
		);
	});
});

describe('A broken link', () => {
	it('claims no connection to a member whose metrics are missing', () => {
		const samples = [...samplesOf(), { name: 'etcd_network_active_peers', labels: { Remote: ids[1] ?? '' }, value: 0 }];
		const connected = [...samples, { name: 'etcd_network_active_peers', labels: { Remote: ids[2] ?? '' }, value: 1 }];
		const [cause] = causesOf({ metrics: [answering(0, metricsOf(connected, connected)), refused(1), refused(2)] });
		assert.deepEqual(
			[cause?.because, cause?.evidence],
			[
				'm0 and m1 cannot connect to each other',
				['No messages from m1 reach m0.', 'Tested the peer URLs of m0 and m1 from this machine: etcd responds.'],
			],
		);
	});
});

describe('A step', () => {
	it('names all of five members', () => {
		const members = [...'abcde'].map(name => ({ id: name, name, endpoint: '' }));
		assert.match(restart(members).text, /^Restart etcd on a, b, c, d and e,/);
	});
});
