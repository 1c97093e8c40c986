import assert from 'node:assert/strict';
import { judgeRun } from '../../../src/app/diagnose.ts';
import { judgePoll } from '../../../src/app/live/judge-poll.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { explain } from '../../../src/engine/explain.ts';
import { checks } from '../../../src/etcd/checks/index.ts';
import type { Facts } from '../../../src/model/facts.ts';
import { identify } from '../../../src/model/members.ts';
import { appearanceOf, clusterStateOf } from '../../../src/vscode/clusters/cluster-state.ts';
import { knownAfter, nothingKnown, type Knowledge } from '../../../src/vscode/clusters/knowledge.ts';
import { byUrgency, stateInWords } from '../../../src/vscode/clusters/state-words.ts';
import { actionsOf } from '../../../src/vscode/findings/finding-actions.ts';
import type { SessionRun } from '../../../src/vscode/session.ts';
import { clusterId, each, endpoints, except, factsOf, ids, now, silent, statusOf } from '../../support/facts.ts';
import { listingOf } from '../../support/kubernetes-facts.ts';
import { staticPodOf } from '../../support/kubernetes-objects.ts';

const source = { key: 'prod', name: 'prod', kind: 'connection', skipVerify: false } as const;
const placed = { source, files: new Map(), titles: new Map() };
const later = now + 120_000;

function diagnosisOf(facts: Partial<Facts> = {}): SessionRun {
	const collected = { facts: identify(factsOf(facts)), gaps: {} };
	const run = judgeRun(
		collected,
		source,
		{ settings: defaultSettings, only: checks.filter(({ isHygiene }) => !isHygiene).map(({ id }) => id) },
		now,
	);
	return { ...run, ...placed, judged: run.report };
}

async function pollOf(changed: Partial<Facts> = {}): Promise<SessionRun> {
	const { endpoints, statuses, memberLists, linearizableReads } = factsOf(changed);
	const collected = { facts: identify({ endpoints, statuses, memberLists, linearizableReads }), gaps: {} };
	const about = { ...source, secrets: [], settings: defaultSettings, takenAt: later };
	const run = await judgePoll(collected, about, new AbortController().signal);
	return { ...run, ...placed, judged: run.report };
}

function down(...indexes: number[]): Partial<Facts> {
	const { statuses, memberLists, linearizableReads } = factsOf();
	const lose = (replies, lost = indexes) => lost.reduce((all, index) => except(all, index, silent(index)), replies);
	return {
		statuses: lose(statuses),
		memberLists: lose(memberLists),
		linearizableReads: lose(linearizableReads, indexes.length > 1 ? [0, 1, 2] : indexes),
	};
}

const stateOf = (known: Partial<Knowledge>) =>
	clusterStateOf({ ...nothingKnown, isLive: true, polledAt: later, ...known });
const words = (known: Partial<Knowledge>) => stateInWords(stateOf(known), () => 'as of then');

describe('The state of a cluster', () => {
	it('has members and health from a poll alone, but no run that could read as "no problems"', async () => {
		const { health, members, run } = stateOf({ poll: await pollOf() });
		assert.deepEqual([health.level, health.short, members.length, run], ['healthy', '3/3 healthy', 3, undefined]);
	});

	it('is never healthy when it is old, and stays an error', async () => {
		const old = { diagnosis: diagnosisOf(), isLive: false };
		assert.equal(stateOf({ diagnosis: diagnosisOf() }).health.level, 'healthy');
		assert.equal(stateOf(old).health.level, 'unknown');
		assert.equal(words(old), '3/3 healthy, as of then');
		assert.equal(stateOf({ ...old, poll: await pollOf(down(0, 1)) }).health.level, 'error');
	});

	it('follows a later poll, and ignores an earlier one', async () => {
		const known = { diagnosis: diagnosisOf(), poll: await pollOf(down(0, 1)) };
		assert.equal(words(known), 'no quorum, 1/3 respond');
		assert.deepEqual(
			stateOf(known).members.filter(({ role }) => role === 'leader'),
			[],
		);
		assert.equal(words({ ...known, polledAt: now - 1 }), '3/3 healthy');
	});

	it('keeps a finding that a poll cannot judge while a member stops and returns', async () => {
		const statuses = each(index => statusOf(index, { quotaBytes: 100_000_000, dbSizeBytes: 85_000_000 }));
		const diagnosis = diagnosisOf({ ...down(2), statuses: except(statuses, 2, silent(2)) });
		const { run, health } = stateOf({ diagnosis, poll: await pollOf() });
		const found = findingsOf(run.report).map(({ check }) => check);
		assert.ok(found.includes('etcd/quota-near-limit'));
		assert.ok(!found.includes('etcd/member-unreachable'));
		assert.equal(health.level, 'warning');
	});

	it('is not healthy after an alarm was only disarmed', async () => {
		const full = { quotaBytes: 100_000_000, dbSizeBytes: 99_000_000, dbSizeInUseBytes: 98_000_000 };
		const alarms = each(() => [{ memberId: ids[0], alarm: 'NOSPACE' }]);
		const errors = [`memberID:${BigInt(`0x${ids[0]}`)} alarm:NOSPACE `];
		const diagnosis = diagnosisOf({ statuses: each(index => statusOf(index, { ...full, errors })), alarms });
		assert.equal(stateOf({ diagnosis }).health.short, 'writes fail');
		const { run, health } = stateOf({ diagnosis, poll: await pollOf() });
		const found = new Set(findingsOf(run.report).map(({ check }) => check));
		assert.deepEqual([health.level, found], ['warning', new Set(['etcd/quota-near-limit'])]);
	});

	it('is healthy again after an outage during which it was diagnosed', async () => {
		const diagnosis = diagnosisOf({ ...down(0, 1), metrics: [0, 1, 2].map(index => silent(index)) });
		const { run } = stateOf({ diagnosis, poll: await pollOf() });
		const unknown = { kind: 'unknown', missing: [], reason: '' } as const;
		const verdicts = diagnosis.report.verdicts.map(each =>
			each.verdict.kind === 'failed' ? each : { ...each, verdict: unknown },
		);
		const blind = { ...diagnosis, report: { ...diagnosis.report, verdicts } };
		assert.deepEqual(findingsOf(run.report), []);
		assert.equal(stateOf({ diagnosis: blind, poll: await pollOf() }).health.level, 'healthy');
	});

	it('offers no recovery for a cause that only a poll has found', async () => {
		const commandsOf = ({ run }) => actionsOf(run, explain(run.report).causes[0]).map(({ command }) => command);
		assert.ok(
			commandsOf(stateOf({ diagnosis: diagnosisOf({ ...down(0, 1), metrics: [], peerConnections: [] }) })).includes(
				'quorum.recoverCluster',
			),
		);
		assert.ok(!commandsOf(stateOf({ poll: await pollOf(down(0, 1)) })).includes('quorum.recoverCluster'));
	});

	it('does not show the diagnosis of another cluster at the same address', async () => {
		const poll = await pollOf({ statuses: each(index => statusOf(index, { clusterId: 'abc' })) });
		const { id, diagnosis } = stateOf({ diagnosis: diagnosisOf(), poll });
		assert.deepEqual([id, diagnosis], ['abc', undefined]);
	});

	it('is not green if another cluster has taken over the address', async () => {
		const poll = await pollOf();
		const known = knownAfter(poll, 'poll', { clusterId: 'abc', members: [] });
		assert.equal(knownAfter(poll, 'poll', known).formerId, 'abc');
		assert.equal(knownAfter(poll, 'diagnosis', known).formerId, undefined);
		const state = stateOf({ poll, known });
		assert.deepEqual(
			[state.health.level, stateInWords(state, String)],
			['unknown', 'another cluster than before, 3/3 healthy'],
		);
	});

	it('remembers no member that was not queried', async () => {
		const { statuses, linearizableReads } = factsOf();
		const poll = await pollOf({ statuses: statuses.slice(0, 1), linearizableReads: linearizableReads.slice(0, 1) });
		assert.equal(poll.report.members.length, 3);
		assert.deepEqual(
			knownAfter(poll, 'poll', undefined).members.map(({ id }) => id),
			ids.slice(0, 1),
		);
	});

	it('keeps the names of the members if none responds', async () => {
		const known = {
			clusterId,
			members: ids.map((id, index) => ({ id, name: `cp-${index}`, endpoint: endpoints[index] })),
		};
		const { id, members, health } = stateOf({ poll: await pollOf(down(0, 1, 2)), known });
		assert.deepEqual([id, members.map(({ name }) => name)], [clusterId, ['cp-0', 'cp-1', 'cp-2']]);
		assert.deepEqual([health.level, health.short], ['error', 'no member responds']);
	});

	it('is not green for a context without access to etcd if an etcd pod is not ready', async () => {
		const pollWith = async (Ready: string): Promise<SessionRun> => {
			const ok = { ok: true, checks: [] };
			const pods = ['True', 'True', Ready].map((Ready, index) =>
				staticPodOf('etcd', `cp-${index}`, { states: { Ready } }),
			);
			const facts = { apiServerHealth: { livez: ok, readyz: ok }, pods: listingOf(...pods) };
			const about = { ...source, secrets: [], settings: defaultSettings, takenAt: later };
			const run = await judgePoll({ facts, gaps: {} }, about, new AbortController().signal);
			return { ...run, ...placed, judged: run.report };
		};
		const [healthy, lost] = await Promise.all([pollWith('True'), pollWith('False')]);
		const { health } = stateOf({ diagnosis: healthy, poll: lost });
		assert.deepEqual(
			[health.level, health.short, health.sentence],
			[
				'warning',
				'2/3 etcd pods ready',
				'The API server works, but 2 of 3 etcd pods are ready. Error: Pod/kube-system/etcd-cp-2 is not ready.',
			],
		);
		assert.equal(stateOf({ diagnosis: lost, poll: healthy }).health.short, 'API server ready');
	});

	describe('with health pages only', () => {
		async function pollWith(page): Promise<SessionRun> {
			const health = endpoints.map(endpoint => ({ endpoint, ...page }));
			const about = { ...source, secrets: [], settings: defaultSettings, takenAt: later };
			const run = await judgePoll(
				{ facts: { health, apiServerHealth: factsOf().apiServerHealth }, gaps: {} },
				about,
				new AbortController().signal,
			);
			return { ...run, ...placed, judged: run.report };
		}
		const hasLeader = ({ members }) => members.some(({ role }) => role === 'leader');

		it('does not name the old leader again after an outage', async () => {
			const known = {
				diagnosis: diagnosisOf(),
				poll: await pollWith({ answer: { health: { ok: true, reason: '' } } }),
			};
			assert.ok(hasLeader(stateOf(known)));
			const after = stateOf({ ...known, leaderLostOf: now });
			assert.deepEqual([hasLeader(after), after.health.short], [false, '3/3 healthy']);
		});

		it('does not call members healthy whose pages did not arrive in time', async () => {
			const poll = await pollWith({ silence: { stage: 'etcd', message: '', cause: 'omitted' } });
			const state = stateOf({ diagnosis: diagnosisOf(), poll, polledAt: now + 1000 });
			assert.deepEqual([hasLeader(state), state.health.level], [false, 'unknown']);
		});

		it('keeps the finding of a member whose health page worked while its client port did not', async () => {
			const poll = await pollWith({ answer: { health: { ok: true, reason: '' } } });
			const { health, shown } = stateOf({
				diagnosis: diagnosisOf({ ...down(2), health: poll.collected.facts.health }),
				poll,
			});
			assert.equal(health.short, '2/3 healthy');
			assert.ok(findingsOf(shown.report).some(({ check }) => check === 'etcd/member-unreachable'));
		});

		for (const alarm of ['NOSPACE', 'CORRUPT']) {
			it(`does not take the alarm ${alarm} as a sign of health or of working reads`, async () => {
				const poll = await pollWith({ answer: { health: { ok: false, reason: `ALARM ${alarm}` } } });
				const { health, shown } = stateOf({ diagnosis: diagnosisOf(), poll });
				assert.deepEqual([shown.report.state.healthy, shown.report.state.reads], [0, 'unknown']);
				assert.equal(health.level, 'error');
				assert.match(
					health.sentence,
					new RegExp(`^Writes fail. It is not known whether reads work. Error: .*${alarm}`),
				);
			});
		}

		it('keeps what a diagnosis saw during the same alarm', async () => {
			const poll = await pollWith({ answer: { health: { ok: false, reason: 'ALARM NOSPACE' } } });
			const diagnosis = diagnosisOf({
				alarms: each(() => [{ memberId: ids[0], alarm: 'NOSPACE' }]),
				health: poll.collected.facts.health,
			});
			const { shown } = stateOf({ diagnosis, poll });
			assert.deepEqual(
				[shown.report.takenAt, shown.report.state.reads, shown.report.state.writes],
				[now, 'work', 'fail'],
			);
		});

		it('names a new alarm', async () => {
			const poll = await pollWith({ answer: { health: { ok: false, reason: 'ALARM NOSPACE' } } });
			const { health, shown } = stateOf({ diagnosis: diagnosisOf(), poll });
			assert.equal(health.short, 'writes fail');
			assert.match(findingsOf(shown.report)[0].message, /NOSPACE/);
		});
	});

	it('keeps the cause from the nodes while a poll sees the same outage from outside', async () => {
		const seen = diagnosisOf(down(2));
		const diagnosis = { ...seen, collected: { ...seen.collected, facts: { ...seen.collected.facts, hosts: [] } } };
		const lost = await pollOf(down(0, 1, 2));
		const since = (poll, takenAt) => ({ ...poll, report: { ...poll.report, takenAt } });
		assert.equal(stateOf({ diagnosis, poll: since(lost, now - 1000) }).shown.report, diagnosis.report);
		assert.equal(stateOf({ diagnosis, poll: lost }).members.filter(({ reachable }) => reachable).length, 0);
		assert.equal(stateOf({ diagnosis, poll: since(await pollOf(), now + 1000) }).health.short, '3/3 healthy');
		assert.equal(knownAfter(diagnosis, 'diagnosis', undefined), undefined);
	});

	it('looks the same after a poll without news', async () => {
		const poll = await pollOf();
		assert.equal(appearanceOf(stateOf({ poll })), appearanceOf(stateOf({ poll, polledAt: later + 2000 })));
		assert.notEqual(appearanceOf(stateOf({ poll })), appearanceOf(stateOf({ poll: await pollOf(down(2)) })));
	});

	it('puts a live outage first in the status bar, and the sample last', async () => {
		const lost = stateOf({ poll: await pollOf(down(0, 1)) });
		const healthy = stateOf({ poll: await pollOf() });
		const sample = stateOf({ diagnosis: { ...diagnosisOf(down(0, 1)), source: { ...source, kind: 'recording' } } });
		assert.deepEqual([sample, healthy, lost].sort(byUrgency), [lost, healthy, sample]);
	});
});
