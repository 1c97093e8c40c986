import assert from 'node:assert/strict';
import { addReading } from '../../../../src/app/live/add-reading.ts';
import { findJudgingTime } from '../../../../src/app/live/judge-current.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import { answersOf } from '../../../../src/model/reply.ts';
import { describeLapse } from '../../../../src/report/live-member.ts';
import { sizeOf } from '../../../../src/report/report-words.ts';
import { appearanceOf, clusterStateOf } from '../../../../src/vscode/clusters/cluster-state.ts';
import { nothingKnown } from '../../../../src/vscode/clusters/knowledge.ts';
import { needsStoring } from '../../../../src/vscode/clusters/stored-poll.ts';
import {
	answering,
	each,
	endpoints,
	except,
	factsOf,
	memberListOf,
	memberOf,
	now,
	silent,
	statusOf,
} from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { staticPodOf } from '../../../support/kubernetes-objects.ts';
import { diagnosisOf, down, later, pagesOf, pollOf, well } from '../../../support/polled-facts.ts';
import { stateAfter, takePolls, takeReadings } from '../../../support/polls.ts';

const checksIn = ({ shown }) => findingsOf(shown.report).map(({ check }) => check);
const namesIn = replies => answersOf(replies).map(({ memberName }) => memberName);
const hanging = { statuses: except(factsOf().statuses, 2, silent(2, 'deadline', 'No response')) };

describe('The facts that hold after a poll', () => {
	it('lack the metrics and the hash of a member that was restarted, and keep those of the others', async () => {
		const { facts } = await stateAfter(diagnosisOf(), pollOf(down(2), later - 2000), pollOf());
		assert.deepEqual([facts.metrics, facts.hashes, facts.statuses].map(namesIn), [
			['m0', 'm1'],
			['m0', 'm1'],
			['m0', 'm1', 'm2'],
		]);
	});

	it('keep the hash of a member that only did not respond for a while', async () => {
		const { facts } = await stateAfter(diagnosisOf(), pollOf(hanging, later - 2000), pollOf());
		assert.deepEqual([facts.metrics, facts.hashes].map(namesIn), [
			['m0', 'm1'],
			['m0', 'm1', 'm2'],
		]);
	});

	it('show a restart that no poll has seen by the new quota', async () => {
		const statuses = except(factsOf().statuses, 1, answering(1, statusOf(1, { quotaBytes: 4 * 1024 ** 3 })));
		assert.deepEqual(namesIn((await stateAfter(diagnosisOf(), pollOf({ statuses }))).facts.metrics), ['m0', 'm2']);
	});

	it('have nothing of a member that was removed', async () => {
		const memberLists = each(() => memberListOf({ members: [memberOf(0), memberOf(1)] })).slice(0, 2);
		const { facts } = await stateAfter(
			diagnosisOf(),
			pollOf({ statuses: factsOf().statuses.slice(0, 2), memberLists }),
		);
		assert.deepEqual(
			facts.metrics.map(({ endpoint }) => endpoint),
			endpoints.slice(0, 2),
		);
	});

	it('keep the size and the role of the others if one health page fails', async () => {
		const state = await stateAfter(diagnosisOf(), pagesOf([well, well, silent(2)]));
		assert.deepEqual(
			state.members.map(({ role, reachable, version }) => [role, reachable, version]),
			[
				['leader', true, '3.6.14'],
				['follower', true, '3.6.14'],
				['unknown', false, undefined],
			],
		);
		assert.deepEqual(
			[state.health.short, checksIn(state)],
			['2/3 healthy', ['etcd/member-unreachable', 'etcd/quorum-at-risk']],
		);
	});

	it('keep a member whose health page has never worked, until a page that worked fails', async () => {
		const unseen = index => silent(index, 'etcd', 'No port-forward.', 'omitted');
		const diagnosis = diagnosisOf({ health: [0, 1, 2].map(unseen) });
		const failing = pagesOf([well, well, silent(2)]);
		assert.deepEqual(checksIn(await stateAfter(diagnosis, failing)), []);
		const working = pagesOf([well, well, well], later - 2000);
		assert.ok(checksIn(await stateAfter(diagnosis, working, failing)).includes('etcd/member-unreachable'));
	});

	it('keep a leader that gave its status while its health page failed', async () => {
		const diagnosis = diagnosisOf({ health: except(factsOf().health, 0, silent(0)) });
		const { health } = await stateAfter(diagnosis, pagesOf([silent(0), well, well]));
		assert.equal(health.short, '3/3 healthy');
	});

	it('show a member as down whose status was not read, if its health page fails', async () => {
		const { statuses, health } = factsOf();
		const diagnosis = diagnosisOf({
			statuses: except(statuses, 2, silent(2, 'etcd', 'etcdctl failed.', 'omitted')),
			health: except(health, 2, silent(2)),
		});
		assert.equal((await stateAfter(diagnosis, pagesOf([well, well, silent(2)]))).health.short, '2/3 healthy');
	});

	describe('of a context', () => {
		const pods = (Ready = 'True', parts = {}) =>
			listingOf(staticPodOf('kube-scheduler', 'cp-1', { states: { Ready }, ...parts }));
		const pollWith = (more, at = later) => ({
			now: at,
			apiServerHealth: factsOf().apiServerHealth,
			pods: pods(),
			...more,
		});
		const silence = { reason: 'No response.', etcdUrls: [] };
		const lost = { apiServerHealth: { livez: { ok: false, checks: [] }, readyz: { ok: false, checks: [] }, silence } };

		it('lack the metrics of an API server that was killed, which would give the headline', async () => {
			const diagnosis = diagnosisOf({ pods: pods() }, []);
			const { facts, shown } = await stateAfter(diagnosis, pollWith(lost, now + 2000), pollWith({}, now + 4000));
			assert.ok(diagnosis.collected.facts.apiServerMetrics);
			assert.deepEqual([facts.apiServerMetrics, facts.deployments], [undefined, undefined]);
			assert.match(shown.collected.gaps.apiServerMetrics, /has changed/);
		});

		it('keep a list while its watch starts again, but not for long', async () => {
			const diagnosis = diagnosisOf({ pods: pods() });
			const gaps = { deployments: 'Loading.', pods: 'Loading.' };
			const loading = [10_000, 40_000].map(ms => ({ kind: 'poll', at: now + ms, facts: pollWith({}), gaps }));
			const [soon, late] = (await takeReadings(diagnosis, loading)).map(({ run }) => run.collected);
			assert.equal(soon.facts.pods, diagnosis.collected.facts.pods);
			assert.deepEqual([soon.facts.deployments, soon.gaps.deployments], [listingOf(), undefined]);
			assert.deepEqual([late.facts.deployments, late.gaps.deployments], [undefined, 'Loading.']);
		});

		it('pass no check of workloads with only the pods of the control plane', async () => {
			const reading = { kind: 'poll', at: now, facts: pollWith({}), gaps: { pods: 'Forbidden.' } };
			const [{ run }] = await takeReadings(undefined, [reading]);
			const ofPods = run.checks.filter(({ needs }) => needs.includes('pods')).map(({ id }) => id);
			assert.ok(ofPods.length > 20);
			const passed = run.report.verdicts.filter(({ verdict }) => verdict.kind === 'passed').map(({ check }) => check);
			assert.deepEqual(
				passed.filter(id => ofPods.includes(id)),
				[],
			);
		});

		describe('whose API server loses etcd', () => {
			const failing = { ok: false, checks: [{ name: 'etcd', ok: false, reason: 'failed' }] };
			const withoutEtcd = at => ({ now: at, apiServerHealth: { livez: failing, readyz: failing } });
			const oneDown = pagesOf([well, well, silent(2)], now + 2000);

			it('remember the member that was down before, and the last values of all', async () => {
				const { health, members } = await stateAfter(diagnosisOf({}, []), oneDown, withoutEtcd(now + 9000));
				assert.match(health.sentence, /cannot reach etcd\. m2 was already down; quorum is probably lost\./);
				assert.equal(health.short, 'quorum probably lost');
				assert.deepEqual(
					members.map(member => Object.values(describeLapse(member, health, now + 12_000))),
					[
						[undefined, `12 sec ago: leader, 3.6.14, ${sizeOf(members[0].last)}`],
						[undefined, `12 sec ago: follower, 3.6.14, ${sizeOf(members[0].last)}`],
						['no response for 10 sec', `12 sec ago: follower, 3.6.14, ${sizeOf(members[0].last)}`],
					],
				);
			});

			it('say so also if the port-forwards hang first', async () => {
				const hung = pagesOf(
					[0, 1, 2].map(index => silent(index, 'etcd', 'No response.', 'omitted')),
					now + 13_000,
				);
				const { health } = await stateAfter(diagnosisOf({}, []), oneDown, hung, withoutEtcd(now + 18_000));
				assert.equal(health.short, 'quorum probably lost');
			});

			it('still say so after the API server has ended', async () => {
				const polls = [oneDown, withoutEtcd(now + 9000), { ...lost, now: now + 50_000 }];
				assert.match((await stateAfter(diagnosisOf({}, []), ...polls)).health.sentence, /m2 was already down/);
			});

			for (const [name, polls] of Object.entries({
				'no member was down': [pagesOf(well, now + 2000), withoutEtcd(now + 4000)],
				'that was long before': [oneDown, withoutEtcd(now + 600_000)],
				'it is only silent, as without a network': [oneDown, { ...lost, now: now + 4000 }],
			})) {
				it(`claim no lost quorum if ${name}`, async () => {
					assert.doesNotMatch((await stateAfter(diagnosisOf({}, []), ...polls)).health.sentence, /quorum/);
				});
			}

			it('warn before that, also with health pages alone', async () => {
				for (const diagnosis of [diagnosisOf({}, []), undefined]) {
					assert.match((await stateAfter(diagnosis, oneDown)).health.steadySentence, /ne more failure loses quorum/);
				}
			});
		});

		it('judge a pod that was started after the diagnosis by its present age', async () => {
			const startedAt = new Date(now + 60_000).toISOString();
			const [pod] = pods('False').objects;
			const containerStatuses = [
				{ name: 'kube-scheduler', ready: false, restartCount: 0, state: { running: { startedAt } } },
			];
			const metadata = { ...pod.metadata, creationTimestamp: startedAt };
			const conditions = [{ type: 'Ready', status: 'False', lastTransitionTime: startedAt }];
			const late = listingOf({
				...pod,
				metadata,
				status: { ...pod.status, startTime: startedAt, conditions, containerStatuses },
			});
			const diagnosis = diagnosisOf({ pods: pods() }, ['kubernetes/control-plane-pod-not-ready']);
			const polls = [61_000, 600_000].map(ms => pollWith({ pods: late }, now + ms));
			assert.deepEqual(checksIn(await stateAfter(diagnosis, polls[0])), []);
			assert.deepEqual(checksIn(await stateAfter(diagnosis, ...polls)), ['kubernetes/control-plane-pod-not-ready']);
		});
	});
});

describe('Judging after a poll', () => {
	const sized = (dbSizeBytes, at) =>
		pollOf({ statuses: each(index => statusOf(index, { dbSizeBytes, revision: at })) }, at);

	it('is left out while only numbers change a little, and the sizes are still the newest', async () => {
		const diagnosis = diagnosisOf();
		const { dbSizeBytes } = statusOf(0);
		const { run } = await takePolls(diagnosis, [sized(dbSizeBytes + 4096, now + 5000)]);
		assert.ok(run.report.verdicts === diagnosis.report.verdicts);
		assert.equal(run.report.members[0].dbSizeBytes, dbSizeBytes + 4096);
	});

	it('takes at most a fifth of the time while objects change, and less while only time passes', async () => {
		const [{ held, judgment }] = await takeReadings(undefined, [
			{ kind: 'poll', at: now, facts: { ...pagesOf(well), pods: listingOf() } },
		]);
		const waitAfter = facts =>
			findJudgingTime({ ...judgment, tookMs: 500 }, addReading(held, { kind: 'poll', at: now + 1, facts, gaps: {} })) -
			now;
		assert.deepEqual([waitAfter({ pods: listingOf() }), waitAfter({ pods: held.facts.pods })], [2500, 60_000]);
		assert.ok(waitAfter(pagesOf([well, well, silent(2)])) < 0);
	});

	it('does not look at the objects of a list that has not changed', async () => {
		let looks = 0;
		const pod = staticPodOf('kube-scheduler', 'cp-1', { states: { Ready: 'True' } });
		const objects = new Proxy([pod], { get: (list, key) => (looks++, list[key]) });
		const facts = { ...pagesOf(well), deployments: { served: true, objects }, pods: { served: true, objects } };
		const [poll] = await takeReadings(undefined, [{ kind: 'poll', at: now, facts }]);
		assert.ok(looks > 0);
		looks = 0;
		const [next] = await takeReadings(undefined, [{ kind: 'poll', at: now + 1500, facts }], poll);
		appearanceOf(clusterStateOf({ ...nothingKnown, poll: next }));
		assert.deepEqual([needsStoring(poll, next), looks], [false, 0]);
	});

	it('finds a database that has grown close to its quota', async () => {
		const state = await stateAfter(diagnosisOf(), pollOf(), sized(2_000_000_000, later + 2000));
		assert.ok(checksIn(state).includes('etcd/quota-near-limit'));
	});
});
