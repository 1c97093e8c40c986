import assert from 'node:assert/strict';
import { followProcesses } from '../../../../src/app/live/course-processes.ts';
import { followSteps } from '../../../../src/app/live/course-steps.ts';
import { GiB, MiB } from '../../../../src/base/bytes.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { joinByHand, removeByHand, replacePlan } from '../../../../src/etcd/steps/member-steps.ts';
import { moveLeaderFrom } from '../../../../src/etcd/steps/slowness-steps.ts';
import { freeSpaceSteps } from '../../../../src/etcd/steps/space-steps.ts';
import { restart, start, stop } from '../../../../src/etcd/steps/steps.ts';
import { scaleUp } from '../../../../src/kubernetes/steps/object-steps.ts';
import { manual } from '../../../../src/model/action.ts';
import { findFirstTask, listSteps } from '../../../../src/report/page/cards.ts';
import { actionsOf } from '../../../../src/vscode/findings/finding-actions.ts';
import { etcdFacts, Watcher, withStopped } from '../../../support/course.ts';
import {
	certificateOf,
	each,
	endpoints,
	ids,
	memberListOf,
	memberOf,
	metricsOf,
	now,
	samplesOf,
	statusOf,
} from '../../../support/facts.ts';
import { withoutFiles } from '../../../support/polls.ts';

const withMetrics = (values, changed = {}) =>
	etcdFacts({ metrics: each(index => metricsOf(samplesOf(values), samplesOf(values), index)), ...changed });

describe('The steps of NOSPACE', () => {
	/** Current data fills 8 MiB. The members have these quotas. */
	const full = (quotas: number[], errors = ['alarm:NOSPACE'], dbSizeBytes = 8 * MiB) => ({
		statuses: each(index =>
			statusOf(index, { dbSizeBytes, dbSizeInUseBytes: 7 * MiB, quotaBytes: quotas[index], errors }),
		),
	});
	const [small, large] = [8 * MiB, 2 * GiB];
	const begin = () => new Watcher().see(etcdFacts(full([small, small, small])));
	const mainButton = ({ run, course }: Watcher) =>
		actionsOf(withoutFiles(run), findFirstTask(explain(run.report), course)).find(({ isMain }) => isMain);

	it('begin with a quota that lint accepts, and the main button raises it', () => {
		const watcher = begin();
		assert.match(watcher.steps[0], /^\[ \] .*--quota-backend-bytes=2147483648/);
		const { title, args } = mainButton(watcher);
		assert.deepEqual([title, args], ['Restart Members with 2 GiB…', ['prod', 'raise-quota', undefined, large]]);
	});

	it('are ticked off when the last member has its quota, although the cause is then another', () => {
		const watcher = begin();
		const [{ id }] = watcher.cards;
		watcher.see(withStopped([1], full([small, small, small]))).see(etcdFacts(full([small, large, small])));
		assert.match(watcher.steps[0], /^\[ \] .*in this order: m0 and m2\./);
		watcher.see(etcdFacts(full([large, large, large])));
		assert.equal(watcher.cards[0].about.cause, 'etcd/alarm-left');
		assert.equal(watcher.cards[0].id, id);
		assert.match(watcher.steps.join('\n'), /^\[x\] .*m1, m2 and m0.*2147483648.*\n\[ \] Disarm the alarm\.$/);
		assert.match(watcher.text, /Verified at \d\d:\d\d\. Next: Disarm the alarm/);
		assert.equal(mainButton(watcher).title, 'Disarm Alarm…');
		watcher.see(etcdFacts(full([large, large, large], [])));
		assert.match(
			watcher.text,
			/Recovered at .* Resolved m1 \+2: Database is filling its space quota .*2147483648.* Verified .* Disarm the alarm\. Verified/,
		);
	});

	it('stay through a time in which no member responds', () => {
		const watcher = begin()
			.see(withStopped([0, 1, 2]))
			.wait(10_000)
			.see(etcdFacts(full([large, large, large])));
		assert.match(watcher.steps.join('\n'), /^\[x\] .*2147483648.*\n\[ \] Disarm the alarm\.$/);
		assert.equal(watcher.notices.size, 1);
	});

	it('name the quota if another one was set', () => {
		assert.match(begin().see(etcdFacts(full([GiB, GiB, GiB]))).text, /Verified at \S+ The quota is now 1 GiB\./);
	});

	it('are not ticked off if space was freed in another way', () => {
		assert.deepEqual(begin().see(etcdFacts(full([small, small, small], undefined, MiB))).steps, [
			'[ ] Disarm the alarm.',
		]);
	});
});

describe('A step', () => {
	const [m0, m1, m2] = ids.map((id, index) => ({ id, name: `m${index}`, endpoint: endpoints[index] }));
	const healthy = etcdFacts();
	const withStatus = status => etcdFacts({ statuses: each(index => statusOf(index, status)) });
	const withMembers = (...members) => etcdFacts({ memberLists: each(() => memberListOf({ members })) });
	const [withoutM2, withNewM2] = [[], [memberOf(2, { id: 'new' })]].map(more =>
		withMembers(memberOf(0), memberOf(1), ...more),
	);
	const replaced = isLearner => ({
		...withNewM2,
		statuses: each(index => statusOf(index, index === 2 ? { memberId: 'new', isLearner } : {})),
	});
	const serving = notAfter => etcdFacts({ certificates: each(() => ({ chain: [certificateOf({ notAfter })] })) });
	const web = { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { namespace: 'shop', name: 'web' } };
	const withWeb = readyReplicas => ({
		deployments: { served: true, objects: [{ ...web, status: { readyReplicas } }] },
	});
	const restarted = withMetrics({ process_start_time_seconds: now / 1000 });
	const [defragment] = freeSpaceSteps(healthy, false);
	const compact = freeSpaceSteps(healthy, true)[0].byHand[1];

	/** The ticks of the card after each pair of facts and newest steps. */
	function follow(...looks) {
		let [steps, processes, at] = [[], new Map(), now];
		return looks.map(([facts, newest]) => {
			at += 2000;
			({ processes } = followProcesses(processes, facts, { at }));
			steps = followSteps(steps, newest, { facts, processes, at });
			return listSteps(newest, { steps })
				.map(({ doneAt }) => (doneAt ? 'x' : '_'))
				.join('');
		});
	}

	const cases = {
		stop: [stop([m2]), healthy, withStopped([2], {}, 'timeout'), withStopped([2])],
		start: [start([m1, m2], ''), withStopped([1, 2]), withStopped([2]), healthy],
		'start with a version': [
			start([m2], '', { version: '3.7' }),
			withStopped([2]),
			healthy,
			withStatus({ version: '3.7.1' }),
		],
		restart: [restart([m2]), withStopped([2]), healthy, restarted],
		'move the leader': [
			moveLeaderFrom([{ memberId: m0.id, endpoint: m0.endpoint }], healthy)[0],
			healthy,
			withStatus({ leaderId: m2.id }),
			withStatus({ leaderId: m1.id }),
		],
		defragment: [
			defragment,
			healthy,
			withStatus({ dbSizeInUseBytes: 25 * MiB }),
			withStatus({ dbSizeBytes: 20 * MiB }),
		],
		compact: [
			compact,
			healthy,
			withMetrics({ etcd_debugging_mvcc_compact_revision: 950 }),
			withMetrics({ etcd_debugging_mvcc_compact_revision: 1000 }),
		],
		remove: [removeByHand(m2, m0), healthy, withStopped([0, 1, 2]), withoutM2],
		add: [
			joinByHand(m2, { name: 'm2', peerUrls: memberOf(2).peerUrls.join() }, m0, [])[0],
			withoutM2,
			withStopped([0, 1, 2]),
			withNewM2,
		],
		replace: [replacePlan(m2, [], []), healthy, replaced(true), replaced(false)],
		renew: [
			manual('', { members: [m2], replaceFiles: ['--cert-file'] }),
			serving('2020-01-01T00:00:00Z'),
			serving('2021-01-01T00:00:00Z'),
			serving('2040-01-01T00:00:00Z'),
		],
		'scale up': [scaleUp(web), withWeb(0), {}, withWeb(1)],
	};
	for (const [kind, [step, before, halfway, after]] of Object.entries(cases)) {
		it(`of the kind "${kind}" is ticked off when its result appears, and not if that was always there`, () => {
			assert.deepEqual(follow([before, [step]], [halfway, []], [after, []]), ['_', '', 'x']);
			assert.deepEqual(follow([after, [step]], [after, []]), ['_', '']);
		});
	}

	it('is not ticked off by a restart if it sets a flag that cannot be seen, nor if it needs a judgment', () => {
		const unseen = [
			restart([m2], { setFlags: ['--snapshot-count=1'] }),
			manual('', { members: [m2], effect: 'restores' }),
		];
		assert.deepEqual(follow([healthy, unseen], [withStopped([2]), unseen], [restarted, []]), ['__', '__', '']);
	});

	it('that the newest judgment still has is ticked only in order, and only while its result lasts', () => {
		const steps = [stop([m2]), manual(''), start([m2], ''), manual('')];
		assert.deepEqual(follow([healthy, steps], [withStopped([2]), steps], [healthy, steps]), ['____', 'x___', '____']);
		const waiting = [{ kind: 'wait', text: '', members: [m2] }, manual('')];
		assert.deepEqual(follow([withStopped([2]), waiting], [healthy, waiting]), ['__', 'x_']);
		const again = [restart([m2]), manual('')];
		assert.deepEqual(follow([healthy, again], [restarted, again]), ['__', '__']);
	});
});
