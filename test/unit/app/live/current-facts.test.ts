import assert from 'node:assert/strict';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { ownFilesIn } from '../../../../src/app/own-files.ts';
import { parseFiles, specsOf } from '../../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { answersOf } from '../../../../src/model/reply.ts';
import {
	answering,
	each,
	endpoints,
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
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { staticPodOf } from '../../../support/kubernetes-objects.ts';
import { diagnosisOf, down, later, pagesOf, pollOf, well } from '../../../support/polled-facts.ts';
import { source, stateAfter, takePolls, withoutFiles } from '../../../support/polls.ts';
import { etcdPod } from '../../config/parse/sample.ts';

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

	it('have them again if the member only did not respond for a while', async () => {
		const polls = [pollOf(hanging, later - 2000), pollOf()];
		assert.deepEqual(namesIn((await stateAfter(diagnosisOf(), polls[0])).facts.metrics), ['m0', 'm1']);
		const { facts, shown } = await stateAfter(diagnosisOf(), ...polls);
		assert.deepEqual([namesIn(facts.metrics), shown.report.takenAt], [['m0', 'm1', 'm2'], now]);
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

	it('no longer say that writes work when the diagnosis is old', async () => {
		const grown = samplesOf({ etcd_debugging_mvcc_current_revision: 1010 });
		const diagnosis = diagnosisOf({ metrics: each(index => metricsOf(samplesOf(), grown, index)) });
		const writesAt = async at => (await stateAfter(diagnosis, pollOf({}, at))).shown.report.state.writes;
		assert.deepEqual([await writesAt(now + 20_000), await writesAt(now + 40_000)], ['work', 'unknown']);
	});

	it('do not compare new revisions with an old compaction', async () => {
		const statuses = each(index => statusOf(index, { revision: 900_000 }));
		assert.deepEqual(checksIn(await stateAfter(diagnosisOf(), pollOf({ statuses }))), []);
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

		it('do not show members as they were long ago', async () => {
			const diagnosis = diagnosisOf({ pods: pods() });
			assert.equal((await stateAfter(diagnosis, pollWith({}, now + 5000))).members.length, 3);
			const { members, health } = await stateAfter(diagnosis, pollWith({}));
			assert.deepEqual([members, health.short], [[], 'API server ready']);
		});

		it('lack the metrics of an API server that was down, and keep the objects', async () => {
			const { facts } = await stateAfter(diagnosisOf({ pods: pods() }), pollWith(lost, later - 2000), pollWith({}));
			assert.deepEqual([facts.apiServerMetrics, facts.deployments], [undefined, listingOf()]);
		});

		it('lack the objects that were read while the scheduler was down, once it is back', async () => {
			const diagnosis = diagnosisOf({ pods: pods('False') });
			assert.deepEqual((await stateAfter(diagnosis, pollWith({ pods: pods('False') }))).facts.deployments, listingOf());
			assert.equal((await stateAfter(diagnosis, pollWith({}))).facts.deployments, undefined);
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

describe('The steps of a cause after a poll', () => {
	const full = { quotaBytes: 100_000_000, dbSizeBytes: 100_000_000, dbSizeInUseBytes: 99_000_000 };
	const errors = [`memberID:${BigInt(`0x${ids[0]}`)} alarm:NOSPACE `];
	const statuses = each(index => statusOf(index, { ...full, errors }));
	const unconfirmedIn = ({ shown }) => explain(shown.report).causes.map(({ isUnconfirmed = false }) => isUnconfirmed);

	it('stay while the cluster is as diagnosed', async () => {
		const diagnosis = diagnosisOf({ statuses });
		const { shown } = await stateAfter(diagnosis, pollOf({ statuses }));
		assert.notEqual(shown.report.causes, diagnosis.report.causes);
		assert.deepEqual(shown.report.causes, diagnosis.report.causes);
		assert.match(explain(shown.report).causes[0].action, /restart/);
	});

	it('stay for an error in a file while its member is down, and end with the error when it is back', async () => {
		const set = parseFiles([{ path: 'etcd.yaml', text: etcdPod('--name=m2', '--quota-backend-byte=1') }]);
		const options = { settings: defaultSettings, only: [], ownFiles: ownFilesIn(set, () => () => true) };
		const collected = { facts: { ...pollOf(down(2), now), manifests: specsOf(set) }, gaps: {} };
		const diagnosis = withoutFiles(judgeRun(collected, source, options, now));
		const [cause] = explain((await stateAfter(diagnosis, pollOf(down(2)))).shown.report).causes;
		assert.match(cause.because, /has no flag "quota-backend-byte"/);
		assert.equal(cause.action, explain(diagnosis.report).causes[0].action);
		const { shown } = await stateAfter(diagnosis, pollOf());
		assert.deepEqual(
			findingsOf(shown.report).filter(({ severity }) => severity === 'error'),
			[],
		);
	});

	it('no longer ask for a restart after it was done', async () => {
		const raised = each(index => statusOf(index, { ...full, errors, quotaBytes: 200_000_000 }));
		assert.deepEqual(unconfirmedIn(await stateAfter(diagnosisOf({ statuses }), pollOf({ statuses: raised }))), [true]);
	});

	it('restart no member after another one has failed', async () => {
		const poll = pollOf({ ...down(2), statuses: except(statuses, 2, silent(2)) });
		assert.deepEqual(unconfirmedIn(await stateAfter(diagnosisOf({ statuses }), poll)), [true, true]);
	});

	it('are not given for what a diagnosis has not seen', async () => {
		assert.deepEqual(unconfirmedIn(await stateAfter(diagnosisOf(), pollOf({ statuses }))), [true]);
		const hangs = diagnosisOf({ ...down(2), ...hanging });
		assert.deepEqual(unconfirmedIn(await stateAfter(hangs, pollOf(down(2)))), [true]);
	});
});

describe('Judging after a poll', () => {
	const sized = (dbSizeBytes, at) =>
		pollOf({ statuses: each(index => statusOf(index, { dbSizeBytes, revision: at })) }, at);

	it('is left out while only numbers change a little, and the sizes are still the newest', async () => {
		const diagnosis = diagnosisOf();
		const { dbSizeBytes } = statusOf(0);
		const first = await takePolls(diagnosis, [sized(dbSizeBytes + 4096, now + 5000)]);
		assert.equal(first.run.report.verdicts, diagnosis.report.verdicts);
		const old = await takePolls(diagnosis, [sized(dbSizeBytes, later)], first);
		const same = await takePolls(diagnosis, [sized(dbSizeBytes + 8192, later + 600_000)], old);
		assert.equal(same.run.report.verdicts, old.run.report.verdicts);
		assert.equal(same.run.report.members[0].dbSizeBytes, dbSizeBytes + 8192);
	});

	it('finds a database that has grown close to its quota', async () => {
		const state = await stateAfter(diagnosisOf(), pollOf(), sized(2_000_000_000, later + 2000));
		assert.ok(checksIn(state).includes('etcd/quota-near-limit'));
	});
});
