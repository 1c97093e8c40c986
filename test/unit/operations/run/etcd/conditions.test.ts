import assert from 'node:assert/strict';
import type { Call } from '../../../../../src/etcd/client/calls.ts';
import type { MemberClient } from '../../../../../src/etcd/client/member-client.ts';
import { ProbeError } from '../../../../../src/net/request-failure.ts';
import type { EtcdQuestion } from '../../../../../src/operations/etcd-call.ts';
import type { Seen } from '../../../../../src/operations/executor.ts';
import { seenOf } from '../../../../../src/operations/run/etcd/conditions.ts';
import { etcdExecutor } from '../../../../../src/operations/run/etcd/executor.ts';
import { statusOf } from '../../../../support/facts.ts';
import { newStepRun, useMemberDoubles, type MemberAnswers } from '../../../../support/member-double.ts';
import { attendances, times } from '../../../../support/voters.ts';

const nospace = 'memberID:1 alarm:NOSPACE ';
const second = { members: [{ id: 2 }] };
const cases: readonly (readonly [
	question: EtcdQuestion,
	met: MemberAnswers[],
	unmet: MemberAnswers[],
	reason: RegExp,
])[] = [
	[{ name: 'same-data' }, [{}, {}, {}], [{}, { revision: 90 }, { hash: 2 }], /different data at revision 90/],
	[{ name: 'healthy' }, [{}, {}], [{}, { leader: 0 }], /no leader/],
	[{ name: 'healthy' }, [{}], [{}, { errors: [nospace] }], /NOSPACE/],
	[
		{ name: 'healthy', despite: ['NOSPACE'] },
		[{ errors: [nospace] }],
		[{ errors: [nospace, 'memberID:1 alarm:CORRUPT '] }],
		/CORRUPT/,
	],
	[{ name: 'not-leader' }, [{ leader: 2 }], [{}], /1 is the leader/],
	[{ name: 'not-leader' }, [{ leader: 2 }], [{ leader: 0 }], /no leader/],
	[{ name: 'leader', memberId: '1' }, [{}], [{ leader: 2 }], /2 is the leader/],
	[{ name: 'no-alarm', alarm: 'NOSPACE' }, [{}], [{ isFull: true }], /active on 1/],
	[{ name: 'no-alarm', alarm: 'NOSPACE', memberId: '2' }, [{ isFull: true }], [{ id: 2, isFull: true }], /active on 2/],
	[{ name: 'member-listed', member: { peerUrl: 'http://m2:2380' } }, [second], [{}], /does not contain/],
	[
		{ name: 'member-listed', member: { id: '2' }, isLearner: false },
		[second],
		[{ members: [{ id: 2, isLearner: true }] }],
		/is a learner/,
	],
	[{ name: 'member-gone', memberId: '2' }, [{}], [second], /is in the member list/],
	[{ name: 'peer-urls', memberId: '2', peerUrls: ['http://m2:2380'] }, [second], [{}], /none/],
	[{ name: 'no-downgrade' }, [{}], [{ isDowngrading: true }], /downgrade to 3.5/],
	[{ name: 'quorum-without', memberId: '2' }, [{}], [second], /0 of 0 voters/],
];

/** Asks a double of a client, for errors and metrics, which the double of a member does not serve. */
function askClient(question: EtcdQuestion, { readError = '', metrics = '' }): Promise<Seen> {
	// As before etcd 3.6, where the quota is only in the metrics.
	const status = { ...statusOf(0), quotaBytes: undefined };
	const client = {
		endpoint: 'm0',
		call: async ({ path }: Call<unknown>) =>
			path.endsWith('/Range') && readError !== '' ? Promise.reject(new ProbeError('etcd', readError)) : status,
		page: async () => ({ status: 200, body: metrics }),
	};
	// These questions use nothing else of a client.
	return seenOf(question, [client as unknown as MemberClient], { open: () => assert.fail() });
}

describe('The condition', () => {
	const start = useMemberDoubles();

	async function ask(question: EtcdQuestion, ...answers: readonly MemberAnswers[]): Promise<Seen> {
		const endpoints = (await Promise.all(answers.map(start))).map(({ url }) => url);
		return etcdExecutor({}, '1').ask({ kind: 'etcd', endpoints, question }, newStepRun());
	}

	for (const [question, met, unmet, reason] of cases) {
		it(`${question.name} refuses with "${reason.source}"`, async () => {
			assert.equal((await ask(question, ...met)).holds, true);
			const { holds, reported } = await ask(question, ...unmet);
			assert.equal(holds, false);
			assert.match(reported, reason);
		});
	}

	it('peer-urls refuses other URLs', async () => {
		for (const peerUrls of [[], ['http://m2:2380']]) {
			assert.equal((await ask({ name: 'peer-urls', memberId: '1', peerUrls }, {})).holds, false);
		}
	});

	it('caught-up refuses a learner that is behind or has not started', async () => {
		const holdsAt = async (url?: string) =>
			(await ask({ name: 'caught-up', member: { id: '2' }, ratio: 0.9 }, { members: [{ id: 2, url }] })).holds;
		assert.equal(await holdsAt((await start({ id: 2, applied: 90 })).url), true);
		assert.equal(await holdsAt((await start({ id: 2, applied: 89 })).url), false);
		assert.equal(await holdsAt(), false);
	});

	it('quorum-without counts only the one to five voters that stay and respond themselves', async () => {
		const urls = await Promise.all(times(7, async index => (await start({ id: index + 1 })).url));
		// Never started, another member at its URL, and no valid status.
		for (const absent of [undefined, urls[0], (await start({ id: 0 })).url]) {
			for (const { voters, present, hasQuorum } of attendances) {
				const staying = times(voters, index => ({ id: index + 1, url: index < present ? urls[index] : absent }));
				const members = [...staying, { id: 6, url: urls[5] }, { id: 7, url: urls[6], isLearner: true }];
				const { holds, reported } = await ask({ name: 'quorum-without', memberId: '6' }, { members });
				assert.equal(holds, hasQuorum, reported);
			}
		}
	});

	it('healthy refuses a member that cannot read', async () => {
		assert.equal((await askClient({ name: 'healthy' }, { readError: 'timed out' })).holds, false);
	});

	it('compacted needs the word of etcd', async () => {
		const question = { name: 'compacted', revision: 5 } as const;
		assert.equal((await askClient(question, { readError: 'required revision has been compacted' })).holds, true);
		assert.equal((await askClient(question, {})).holds, false);
		await assert.rejects(askClient(question, { readError: 'timed out' }), /timed out/);
	});

	it('quota-at-least refuses a smaller or unknown quota', async () => {
		const metrics = 'etcd_server_quota_backend_bytes 100\n';
		assert.equal((await askClient({ name: 'quota-at-least', bytes: 100 }, { metrics })).holds, true);
		assert.equal((await askClient({ name: 'quota-at-least', bytes: 101 }, { metrics })).holds, false);
		await assert.rejects(askClient({ name: 'quota-at-least', bytes: 1 }, {}), /does not report/);
	});
});
