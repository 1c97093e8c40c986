import assert from 'node:assert/strict';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { findingsOf } from '../../../src/engine/diagnose.ts';
import { explain } from '../../../src/engine/explain.ts';
import { appearanceOf, clusterStateOf } from '../../../src/vscode/clusters/cluster-state.ts';
import { knownAfter, nothingKnown, type Knowledge } from '../../../src/vscode/clusters/knowledge.ts';
import { byUrgency, stateInWords } from '../../../src/vscode/clusters/state-words.ts';
import { actionsOf } from '../../../src/vscode/findings/finding-actions.ts';
import { clusterId, each, endpoints, except, factsOf, ids, now, silent, statusOf } from '../../support/facts.ts';
import { listingOf } from '../../support/kubernetes-facts.ts';
import { staticPodOf } from '../../support/kubernetes-objects.ts';
import { diagnosisOf, down, later, pagesOf, pollOf, well } from '../../support/polled-facts.ts';
import { source, stateAfter, takePolls, withoutFiles } from '../../support/polls.ts';

const stateOf = (known: Partial<Knowledge>) => clusterStateOf({ ...nothingKnown, isLive: true, ...known });
const words = state => stateInWords(state, () => 'as of then');

describe('The state of a cluster', () => {
	it('has members, health and the findings of all checks from a poll alone', async () => {
		const { health, members, run } = await stateAfter(undefined, pollOf());
		assert.deepEqual([health.level, health.short, members.length], ['healthy', '3/3 healthy', 3]);
		assert.deepEqual(
			findingsOf(run.report).map(({ check }) => check),
			['etcd/version-with-known-bug'],
		);
	});

	it('is never healthy when it is old, and stays an error', async () => {
		const old = { diagnosis: diagnosisOf(), isLive: false };
		assert.equal(stateOf({ diagnosis: diagnosisOf() }).health.level, 'healthy');
		assert.equal(stateOf(old).health.level, 'unknown');
		assert.equal(words(stateOf(old)), '3/3 healthy, as of then');
		assert.equal(stateOf({ ...old, poll: await takePolls(old.diagnosis, [pollOf(down(0, 1))]) }).health.level, 'error');
	});

	it('follows a later poll, and ignores one before the diagnosis', async () => {
		const state = await stateAfter(diagnosisOf(), pollOf(down(0, 1)));
		assert.equal(words(state), 'no quorum, 1/3 responding');
		assert.deepEqual(
			state.members.filter(({ role }) => role === 'leader'),
			[],
		);
		const poll = await takePolls(undefined, [pollOf(down(0, 1))]);
		assert.equal(words(stateOf({ diagnosis: diagnosisOf(), poll })), '3/3 healthy');
	});

	it('keeps a finding about the size while a member stops and returns', async () => {
		const statuses = each(index => statusOf(index, { quotaBytes: 100_000_000, dbSizeBytes: 85_000_000 }));
		const diagnosis = diagnosisOf({ ...down(2), statuses: except(statuses, 2, silent(2)) });
		const { run, health } = await stateAfter(diagnosis, pollOf({ statuses }));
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
		const { run, health } = await stateAfter(diagnosis, pollOf({ statuses: each(index => statusOf(index, full)) }));
		const found = new Set(findingsOf(run.report).map(({ check }) => check));
		assert.deepEqual([health.level, found], ['warning', new Set(['etcd/quota-near-limit'])]);
	});

	it('is healthy again after an outage during which it was diagnosed', async () => {
		const diagnosis = diagnosisOf({ ...down(0, 1), metrics: [0, 1, 2].map(index => silent(index)) });
		const { run } = await stateAfter(diagnosis, pollOf());
		assert.deepEqual(findingsOf(run.report), []);
		const blind = { ...diagnosis, collected: { facts: pollOf(down(0, 1), now), gaps: {} } };
		assert.equal((await stateAfter(blind, pollOf())).health.level, 'healthy');
	});

	it('offers no recovery before the details of a lost quorum are read', async () => {
		const commandsOf = ({ run }) => actionsOf(run, explain(run.report).causes[0]).map(({ command }) => command);
		assert.ok(
			commandsOf(stateOf({ diagnosis: diagnosisOf({ ...down(0, 1), metrics: [], peerConnections: [] }) })).includes(
				'quorum.recoverCluster',
			),
		);
		assert.ok(!commandsOf(await stateAfter(undefined, pollOf(down(0, 1)))).includes('quorum.recoverCluster'));
	});

	it('does not show the diagnosis of another cluster at the same address', async () => {
		const poll = pollOf({ statuses: each(index => statusOf(index, { clusterId: 'abc' })) });
		const { id, diagnosis } = await stateAfter(diagnosisOf(), poll);
		assert.deepEqual([id, diagnosis], ['abc', undefined]);
	});

	it('is not green if another cluster has taken over the address', async () => {
		const poll = await takePolls(undefined, [pollOf()]);
		const known = knownAfter(poll.run, 'poll', { clusterId: 'abc', members: [] });
		assert.equal(knownAfter(poll.run, 'poll', known).formerId, 'abc');
		assert.equal(knownAfter(poll.run, 'diagnosis', known).formerId, undefined);
		const state = stateOf({ poll, known });
		assert.deepEqual(
			[state.health.level, stateInWords(state, String)],
			['unknown', 'different cluster at this address, 3/3 healthy'],
		);
	});

	it('remembers no member that was not queried', async () => {
		const { statuses, linearizableReads } = factsOf();
		const poll = await takePolls(undefined, [
			pollOf({ statuses: statuses.slice(0, 1), linearizableReads: linearizableReads.slice(0, 1) }),
		]);
		assert.equal(poll.run.report.members.length, 3);
		assert.deepEqual(
			knownAfter(poll.run, 'poll', undefined).members.map(({ id }) => id),
			ids.slice(0, 1),
		);
	});

	it('keeps the names of the members if none responds', async () => {
		const known = {
			clusterId,
			members: ids.map((id, index) => ({ id, name: `cp-${index}`, endpoint: endpoints[index] })),
		};
		const { id, members, health } = stateOf({ poll: await takePolls(undefined, [pollOf(down(0, 1, 2))]), known });
		assert.deepEqual([id, members.map(({ name }) => name)], [clusterId, ['cp-0', 'cp-1', 'cp-2']]);
		assert.deepEqual([health.level, health.short], ['error', 'no member is responding']);
	});

	it('is not green for a context without access to etcd if an etcd pod is not ready', async () => {
		const pollWith = (Ready: string, at = later) => {
			const pods = ['True', 'True', Ready].map((Ready, index) =>
				staticPodOf('etcd', `cp-${index}`, { states: { Ready } }),
			);
			return { now: at, apiServerHealth: factsOf().apiServerHealth, pods: listingOf(...pods) };
		};
		const diagnosisWith = (Ready: string) =>
			withoutFiles(
				judgeRun(
					{ facts: pollWith(Ready, now), gaps: {} },
					source,
					{ settings: defaultSettings, only: ['kubernetes/control-plane-pod-not-ready'] },
					now,
				),
			);
		const { health } = await stateAfter(diagnosisWith('True'), pollWith('False'));
		assert.deepEqual(
			[health.level, health.short, health.steadySentence],
			[
				'warning',
				'2/3 etcd pods ready',
				'Error: Pod/kube-system/etcd-cp-2 is not ready. The API server is up, but only 2 of 3 etcd pods are ready.',
			],
		);
		assert.equal((await stateAfter(diagnosisWith('False'), pollWith('True'))).health.short, 'API server ready');
	});

	describe('with health pages only', () => {
		const hasLeader = ({ members }) => members.some(({ role }) => role === 'leader');

		it('does not name the old leader again after an outage', async () => {
			assert.ok(hasLeader(await stateAfter(diagnosisOf(), pagesOf(well))));
			const outage = pagesOf([silent(0, 'deadline', ''), well, well], later - 2000);
			const after = await stateAfter(diagnosisOf(), outage, pagesOf(well));
			assert.deepEqual([hasLeader(after), after.health.short], [false, '3/3 healthy']);
		});

		it('does not call members healthy whose pages did not arrive in time', async () => {
			const poll = pagesOf({ silence: { stage: 'etcd', message: '', cause: 'omitted' } }, now + 1000);
			const state = await stateAfter(diagnosisOf(), poll);
			assert.deepEqual([hasLeader(state), state.health.level], [false, 'unknown']);
		});

		it('keeps the finding of a member whose health page worked while its client port did not', async () => {
			const poll = pagesOf(well);
			const { health, shown } = await stateAfter(diagnosisOf({ ...down(2), health: poll.health }), poll);
			assert.equal(health.short, '2/3 healthy');
			assert.ok(findingsOf(shown.report).some(({ check }) => check === 'etcd/member-unreachable'));
		});

		for (const alarm of ['NOSPACE', 'CORRUPT']) {
			it(`does not take the alarm ${alarm} as a sign of health or of working reads`, async () => {
				const poll = pagesOf({ answer: { health: { ok: false, reason: `ALARM ${alarm}` } } });
				const { health, shown } = await stateAfter(diagnosisOf(), poll);
				assert.deepEqual([shown.report.state.healthy, shown.report.state.reads], [0, 'unknown']);
				assert.equal(health.level, 'error');
				assert.match(
					health.sentence,
					new RegExp(alarm === 'NOSPACE' ? '^Writes fail because .*NOSPACE' : '^Writes fail. Error: .*CORRUPT'),
				);
			});
		}

		it('keeps what a diagnosis saw during the same alarm', async () => {
			const poll = pagesOf({ answer: { health: { ok: false, reason: 'ALARM NOSPACE' } } });
			const diagnosis = diagnosisOf({
				alarms: each(() => [{ memberId: ids[0], alarm: 'NOSPACE' }]),
				health: poll.health,
			});
			const { shown } = await stateAfter(diagnosis, poll);
			assert.deepEqual([shown.report.state.reads, shown.report.state.writes], ['work', 'fail']);
		});

		it('names a new alarm', async () => {
			const poll = pagesOf({ answer: { health: { ok: false, reason: 'ALARM NOSPACE' } } });
			const { health, shown } = await stateAfter(diagnosisOf(), poll);
			assert.equal(health.short, 'writes fail');
			assert.equal(findingsOf(shown.report)[0].check, 'etcd/alarm-nospace');
		});
	});

	it('keeps the cause from the nodes while a poll sees the same outage from outside', async () => {
		const seen = diagnosisOf(down(2));
		const diagnosis = { ...seen, collected: { ...seen.collected, facts: { ...seen.collected.facts, hosts: [] } } };
		const lostAt = at => pollOf(down(0, 1, 2), at);
		assert.deepEqual((await stateAfter(diagnosis, lostAt(now - 1000), lostAt(later))).shown.report, diagnosis.report);
		assert.equal((await stateAfter(diagnosis, lostAt(later))).members.filter(({ reachable }) => reachable).length, 0);
		assert.equal((await stateAfter(diagnosis, pollOf({}, now + 1000))).health.short, '3/3 healthy');
		assert.equal(knownAfter(diagnosis, 'diagnosis', undefined), undefined);
	});

	it('looks the same after a poll without news', async () => {
		const first = appearanceOf(await stateAfter(undefined, pollOf()));
		assert.equal(appearanceOf(await stateAfter(undefined, pollOf(), pollOf({}, later + 2000))), first);
		assert.notEqual(appearanceOf(await stateAfter(undefined, pollOf(), pollOf(down(2), later + 2000))), first);
	});

	it('puts a live outage first in the status bar, and the sample last', async () => {
		const lost = await stateAfter(undefined, pollOf(down(0, 1)));
		const healthy = await stateAfter(undefined, pollOf());
		const sample = stateOf({ diagnosis: { ...diagnosisOf(down(0, 1)), source: { ...source, kind: 'recording' } } });
		assert.deepEqual([sample, healthy, lost].sort(byUrgency), [lost, healthy, sample]);
	});
});
