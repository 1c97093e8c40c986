import assert from 'node:assert/strict';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { nothingHeld } from '../../../../src/app/live/held-facts.ts';
import { keepPresentMetrics, pairMetrics } from '../../../../src/app/live/metric-pairs.ts';
import { Rhythm } from '../../../../src/app/live/rhythm.ts';
import { ownFilesIn } from '../../../../src/app/own-files.ts';
import { parseFiles, specsOf } from '../../../../src/config/parse/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { findingsOf } from '../../../../src/engine/diagnose.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { actionsOf } from '../../../../src/vscode/findings/finding-actions.ts';
import { each, except, ids, now, samplesOf, silent, statusOf } from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { diagnosisOf, down, pagesOf, pollOf, well } from '../../../support/polled-facts.ts';
import { source, takeReadings, withoutFiles } from '../../../support/polls.ts';
import { etcdPod } from '../../config/parse/sample.ts';

const poll = (ms, facts = {}) => ({ kind: 'poll', at: now + ms, facts: pollOf(facts, now + ms) });
const sample = (values = {}) => each(() => ({ url: '', windowMs: 0, first: samplesOf(values) }));
const details = (ms, facts = {}) => ({ kind: 'details', at: now + ms, facts: { metrics: sample(), ...facts } });
/** Each cause, with a question mark if it has no steps yet. */
const causesIn = ({ run }) => explain(run.report).causes.map(each => each.cause + (each.isUnconfirmed ? '?' : ''));
const follow = async (diagnosis, ...readings) => (await takeReadings(diagnosis, readings)).map(causesIn);

describe('The steps of a live cause', () => {
	const full = { quotaBytes: 100_000_000, dbSizeBytes: 100_000_000, dbSizeInUseBytes: 10_000_000 };
	const errors = [`memberID:${BigInt(`0x${ids[0]}`)} alarm:NOSPACE `];
	const statuses = each(index => statusOf(index, { ...full, errors }));
	const space = 'etcd/space-used-up';

	it('come with the details, without a diagnosis, and lead to the plan', async () => {
		const polls = await takeReadings(undefined, [details(0), poll(1000, { statuses }), details(1100)]);
		assert.deepEqual(polls.slice(1).map(causesIn), [[`${space}?`], [space]]);
		const mainOf = ({ run }) => actionsOf(run, explain(run.report).causes[0]).find(({ isMain }) => isMain)?.command;
		assert.deepEqual(polls.slice(1).map(mainOf), [undefined, 'quorum.fixFinding']);
		const stepsOf = ({ report }) => explain(report).causes[0].steps.map(({ kind }) => kind);
		assert.deepEqual(stepsOf(polls[2].run), stepsOf(diagnosisOf({ statuses })));
	});

	it('stay through polls, metrics and an election', async () => {
		const elected = each(index => statusOf(index, { ...full, errors, leaderId: ids[1], raftTerm: 99 }));
		const metrics = { kind: 'other', at: now + 20_000, facts: { metrics: sample() } };
		const readings = [poll(12_000, { statuses }), metrics, poll(21_000, { statuses: elected })];
		assert.deepEqual(await follow(diagnosisOf({ statuses }), ...readings), [[space], [space], [space]]);
	});

	it('stay if a port-forward or etcdctl fails once, but not for long', async () => {
		const missed = [0, 1, 2].map(index => silent(index, 'etcd', 'No response.', 'omitted'));
		const pages = (ms, replies) => ({ kind: 'poll', at: now + ms, facts: pagesOf(replies, now + ms) });
		const readings = [pages(1000, well), details(2000, { statuses: missed }), pages(3000, missed), pages(4000, well)];
		const lasting = [9000, 15_000].map(ms => pages(ms, missed));
		const causes = await follow(diagnosisOf({ statuses }), ...readings, ...lasting);
		assert.deepEqual(
			causes.map(each => each.includes(space)),
			[true, true, true, true, true, false],
		);
	});

	it('are held back after a member has failed, while the cause stays', async () => {
		const failed = poll(12_000, { ...down(2), statuses: except(statuses, 2, silent(2)) });
		const [before, after] = await follow(diagnosisOf({ statuses }), failed, details(12_100));
		assert.deepEqual(before.toSorted(), ['etcd/member-down?', `${space}?`]);
		assert.deepEqual(after, ['etcd/member-down', space]);
	});

	it('are held back after the cluster was not polled for a minute', async () => {
		assert.deepEqual(await follow(diagnosisOf({ statuses }), poll(90_000, { statuses })), [[`${space}?`]]);
	});

	it('no longer ask for a restart after it was done', async () => {
		const used = { ...full, errors, dbSizeInUseBytes: 99_000_000 };
		const diagnosis = diagnosisOf({ statuses: each(index => statusOf(index, used)) });
		assert.match(explain(diagnosis.report).causes[0].action, /restart/i);
		const raised = each(index => statusOf(index, { ...used, quotaBytes: 200_000_000 }));
		const polls = await takeReadings(diagnosis, [poll(12_000, { statuses: raised }), details(12_100)]);
		for (const { run } of polls) {
			assert.doesNotMatch(explain(run.report).causes[0].action, /restart/i);
		}
		assert.match(explain(polls[1].run.report).causes[0].action, /disarm/i);
	});

	it('wait for a sampling window if the cause depends on rates', async () => {
		const pending = { etcd_server_proposals_pending: 5000, etcd_debugging_mvcc_slow_watcher_total: 500 };
		const read = (kind, ms) => ({ kind, at: now + ms, facts: { metrics: sample(pending) } });
		const readings = [poll(0), read('details', 100), read('details', 10_100), read('window', 20_100)];
		const [, , sampled, ended] = await takeReadings(undefined, readings);
		assert.deepEqual([sampled.judgment.awaits, ended.judgment.awaits], ['window', undefined]);
		assert.deepEqual(
			causesIn(sampled),
			causesIn(ended).map(cause => `${cause}?`),
		);
	});

	it('stay for an error in a file while its member is down, and end with the error', async () => {
		const filesWith = flag => parseFiles([{ path: 'etcd.yaml', text: etcdPod('--name=m2', flag) }]);
		const [wrong, right] = ['--quota-backend-byte=1', '--quota-backend-bytes=4294967296'].map(filesWith);
		const options = { settings: defaultSettings, only: [], ownFiles: ownFilesIn(wrong, () => () => true) };
		const collected = { facts: { ...pollOf(down(2), now), manifests: specsOf(wrong) }, gaps: {} };
		const diagnosis = withoutFiles(judgeRun(collected, source, options, now));
		const fixed = { ...details(41_100, { manifests: specsOf(right) }), ownFiles: ownFilesIn(right, () => () => true) };
		const [still, , back] = await takeReadings(diagnosis, [poll(40_000, down(2)), poll(41_000), fixed]);
		const [cause] = explain(still.run.report).causes;
		assert.match(cause.because, /has no flag "quota-backend-byte"/);
		assert.equal(cause.action, explain(diagnosis.report).causes[0].action);
		assert.deepEqual(
			findingsOf(back.run.report).filter(({ severity }) => severity === 'error'),
			[],
		);
	});
});

describe('A finding that compares a watched list with one that is not watched', () => {
	const spec = { priorityClassName: 'new', containers: [{ name: 'web', image: 'web' }] };
	const metadata = { name: 'web', namespace: 'shop', uid: 'web', creationTimestamp: new Date(0).toISOString() };
	const web = { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas: 1, template: { spec } } };
	const created = { kind: 'poll', at: now + 5000, facts: { ...pagesOf(well), deployments: listingOf(web) } };
	const isFound = ({ run }) => findingsOf(run.report).some(({ check }) => check === 'kubernetes/reference-missing');

	it('waits until that list was read again', async () => {
		const diagnosis = diagnosisOf({}, []);
		const [early] = await takeReadings(diagnosis, [created]);
		assert.deepEqual([isFound(early), early.judgment.awaits], [false, 'details']);
		const facts = Object.fromEntries(early.judgment.wanted.map(name => [name, early.held.facts[name]]));
		const isFoundWith = async (...classes) => {
			const read = { kind: 'details', at: now + 5100, facts: { ...facts, priorityClasses: listingOf(...classes) } };
			return isFound((await takeReadings(diagnosis, [read], early))[0]);
		};
		const added = { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', metadata: { name: 'new', uid: 'new' } };
		assert.deepEqual([await isFoundWith(), await isFoundWith(added)], [true, false]);
	});
});

describe('The metrics of successive reads', () => {
	const windowsOf = metrics => metrics.map(({ answer }) => [answer.windowMs, answer.second !== undefined]);

	it('are a pair of about ten seconds, also if one read comes early', () => {
		const pair = pairMetrics(sample(), sample(), 10_000);
		assert.deepEqual(windowsOf(pairMetrics(pair, sample(), 10_500))[0], [10_500, true]);
		assert.deepEqual(windowsOf(pairMetrics(pair, sample(), 2000))[0], [12_000, true]);
	});

	it('are no pair across a restart or a long pause', () => {
		assert.deepEqual(windowsOf(pairMetrics(sample(), sample({ process_start_time_seconds: 5 }), 10_000))[0], [
			0,
			false,
		]);
		assert.deepEqual(windowsOf(pairMetrics(sample(), sample(), 600_000))[0], [0, false]);
	});

	it('keep the disk across a change of the cluster, but not the failures and peers from before it', () => {
		const read = sample({ etcd_disk_wal_fsync_duration_seconds_count: 5 });
		const pair = pairMetrics(read, read, 10_000);
		const namesAfter = ms => {
			const { first, second } = keepPresentMetrics(pair, ms)[0].answer;
			const families = ['etcd_disk_wal_fsync', 'etcd_server_has_leader', 'etcd_server_proposals_failed'];
			return [first, second].map(all =>
				families
					.map(each => all.some(({ name }) => name.startsWith(each)))
					.map(Number)
					.join(''),
			);
		};
		assert.deepEqual([-1, 100, 10_000].map(namesAfter), [
			['100', '100'],
			['100', '110'],
			['111', '111'],
		]);
	});
});

describe('The details of a cluster', () => {
	/** The times of the reads, with a look each second. */
	const readsIn = (seconds, heldAt, judgment?) => {
		const rhythm = new Rhythm();
		const reads = [];
		for (let at = 0; at < seconds * 1000; at += 1000) {
			const due = rhythm.takeDue(heldAt(reads), judgment, at);
			reads.push(...(due ? [{ ...due, at }] : []));
		}
		return reads;
	};
	const quiet = reads => ({
		...nothingHeld,
		details: reads.at(-1) && { at: reads.at(-1).at, names: [] },
		allAt: reads.findLast(({ reason }) => reason === 'all')?.at,
	});

	it('are read rarely while nothing happens, and each minute while there is a problem', () => {
		assert.deepEqual(
			readsIn(700, quiet).map(({ at }) => at / 1000),
			[0, 300, 600],
		);
		assert.equal(readsIn(300, quiet, { held: nothingHeld, wanted: ['certificates'] }).length, 5);
	});

	it('are read again, more and more rarely, while etcdctl gives no status of a member that runs', () => {
		const statuses = [silent(0, 'etcd', 'etcdctl failed.', 'omitted')];
		const timesWith = page => {
			const facts = { ...pagesOf([page, well, well]), statuses };
			return readsIn(200, reads => ({ ...quiet(reads), facts })).map(({ at }) => at / 1000);
		};
		assert.deepEqual([timesWith(well), timesWith(silent(0))], [[0, 10, 30, 70, 150], [0]]);
	});

	it('are read at once after a change, but only a few times a minute while it flaps', () => {
		const reads = readsIn(3600, () => ({ ...nothingHeld, allAt: Infinity }));
		assert.deepEqual(
			reads.slice(0, 3).map(({ at }) => at),
			[0, 1000, 2000],
		);
		assert.ok(reads.length <= 4 * 60, String(reads.length));
		assert.ok(reads.every(({ at }, index) => at - (reads[index - 1]?.at ?? 0) <= 30_000));
	});
});
