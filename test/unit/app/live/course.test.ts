import assert from 'node:assert/strict';
import { followProcesses } from '../../../../src/app/live/course-processes.ts';
import { replay } from '../../../../src/app/runs/replay.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { conditionOf } from '../../../../src/model/kubernetes.ts';
import { withHistory } from '../../../../src/report/since.ts';
import { clock, etcdFacts, Watcher, withStopped } from '../../../support/course.ts';
import {
	each,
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
import { ago, staticPodOf } from '../../../support/kubernetes-objects.ts';
import { readScenario } from '../../../support/recordings.ts';

const minute = 60_000;
const [healthy, oneDown, noQuorum] = [etcdFacts(), withStopped([2]), withStopped([1, 2])];
const refused = each(() => 0).map((_, index) => silent(index, 'authentication', 'user name is empty'));
const unseen = etcdFacts({ statuses: refused, memberLists: refused, linearizableReads: refused, metrics: refused });
const withStatus = status => etcdFacts({ statuses: each(index => statusOf(index, status)) });

describe('The course of a cluster', () => {
	describe('says since when a cause exists', () => {
		it('exactly if it saw it begin, and keeps that time and its card', () => {
			const watcher = new Watcher().see(healthy).wait(minute).see(oneDown);
			const [began, [{ id }]] = [watcher.at, watcher.cards];
			watcher.wait(2 * minute).see(noQuorum);
			assert.match(watcher.text, new RegExp(`Members m1 and m2 are not running act now since ${clock(began)} (?!or)`));
			assert.equal(watcher.cards[0].id, id);
		});

		it('as a latest time if it was there at the first look, or began while no check could see it', () => {
			const early = /first seen \d\d:\d\d/;
			assert.match(new Watcher().see(oneDown).text, early);
			assert.match(new Watcher().see(healthy).see(oneDown, 10 * minute).text, early);
			assert.match(
				new Watcher()
					.see(healthy)
					.see(unseen)
					.wait(minute)
					.see(withStatus({ errors: ['alarm:NOSPACE'] })).text,
				early,
			);
		});

		it('from stored runs, unless a poll has seen that it was gone', () => {
			const { run } = new Watcher().see(oneDown);
			const stored = { ...run, report: withHistory(run.report, [{ ...run.report, takenAt: now - 30 * minute }]) };
			assert.match(new Watcher().take(stored, now).text, new RegExp(`first seen ${clock(now - 30 * minute)}`));
			assert.match(new Watcher().see(healthy).take(stored, now + 2000).text, new RegExp(`since ${clock(now)} (?!or)`));
		});

		it('from the condition of a node, and that it is resolved when the node is back', () => {
			const run = replay(readScenario('kubelet-stopped')['recording.json'], { settings: defaultSettings, only: [] });
			const { facts } = run.collected;
			const conditions = facts.nodes.objects.map(node => conditionOf(node, 'Ready'));
			const diedAt = Date.parse(conditions.find(({ status }) => status !== 'True').lastTransitionTime);
			const watcher = new Watcher().take(run, facts.now + 5 * minute);
			assert.deepEqual(watcher.cards[0].trouble.start, { at: diedAt });

			const { nodes: _nodes, leases: _leases, pods: _pods, ...withoutLists } = facts;
			assert.deepEqual(watcher.see(withoutLists).course.resolved, []);
			const ready = { status: { conditions: [{ type: 'Ready', status: 'True' }] } };
			const nodes = { ...facts.nodes, objects: facts.nodes.objects.map(node => ({ ...node, ...ready })) };
			assert.match(
				watcher.see({ ...withoutLists, nodes }).text,
				/Resolved cp3: Kubelet has stopped reporting resolved at .* start it\. Verified/,
			);
		});
	});

	describe('says that it has recovered', () => {
		it('with the time and the length of the outage, for a while', () => {
			const watcher = new Watcher()
				.see(healthy)
				.see(noQuorum)
				.wait(4 * minute)
				.see(healthy);
			assert.match(watcher.text, new RegExp(`^ Recovered at ${clock(watcher.at)} after 4 min `));
			assert.match(watcher.text, /Resolved Members m1 and m2 are not running resolved at/);
			assert.doesNotMatch(watcher.wait(16 * minute).text, /Recovered|Resolved/);
			assert.match(watcher.text, /Outage: Reads and writes fail.*\(4 min\)/);
		});

		it('when an API server responds again, but not while only its readiness is known after an alarm', () => {
			const { apiServerHealth: ready } = factsOf();
			const failed = { ok: false, checks: [] };
			const gone = { livez: failed, readyz: failed, silence: { reason: 'No response.', etcdUrls: [] } };
			const context = apiServerHealth => ({ now, apiServerHealth });
			const watcher = new Watcher()
				.see(context(ready))
				.see(context(gone))
				.wait(4 * minute);
			assert.equal(watcher.notices.size, 1);
			assert.match(watcher.see(context(ready)).text, /^ Recovered at \S+ after 4 min /);
			const alarm = { ...withStatus({ errors: ['alarm:NOSPACE'] }), ...context(ready) };
			assert.doesNotMatch(new Watcher().see(alarm).see(context(ready)).wait(minute).text, /Recovered|Resolved/);
		});

		it('when a member is back, until it fails again', () => {
			const watcher = new Watcher().see(oneDown).wait(minute).see(healthy);
			assert.match(watcher.text, /Recovered at \S+ after at least 1 min .*Problem: m2 is not running/);
			assert.doesNotMatch(watcher.see(oneDown).text, /Recovered|Resolved/);
		});

		it('without a time or a length after a gap', () => {
			const watcher = new Watcher()
				.see(healthy)
				.see(noQuorum)
				.see(healthy, 20 * minute);
			assert.match(watcher.text, new RegExp(`Recovered between ${clock(now)} and ${clock(watcher.at)} `));
			assert.deepEqual(new Watcher().see(healthy).see(healthy, 25_000).timeline, ['gap: Not watched']);
			assert.match(watcher.text, /resolved between .*Not watched \(20 min\)/);
		});

		it('not if it can no longer be seen, if the check is off or suppressed, or if another cluster responds', () => {
			const alarm = withStatus({ errors: ['alarm:NOSPACE'] });
			const off = { ...defaultSettings, severity: { 'etcd/alarm-nospace': 'off' } };
			const suppress = ({ run }: Watcher) => {
				const hide = each =>
					each.check === 'etcd/alarm-nospace' ? { ...each, verdict: { kind: 'notApplicable' } } : each;
				return { ...run, report: { ...run.report, verdicts: run.report.verdicts.map(hide) } };
			};
			for (const hide of [
				(watcher: Watcher) => watcher.see(unseen),
				(watcher: Watcher) => watcher.see(alarm, 2000, off),
				(watcher: Watcher) => watcher.take(suppress(watcher), watcher.at + 2000),
				(watcher: Watcher) => watcher.see(withStatus({ clusterId: 'abc' })),
			]) {
				assert.doesNotMatch(hide(new Watcher().see(healthy).see(alarm)).wait(minute).text, /Recovered|Resolved/);
			}
		});

		it('not because a diagnosis from before the outage arrives late', () => {
			const watcher = new Watcher().see(healthy).see(noQuorum).wait(4000);
			const { run } = new Watcher().see(healthy);
			assert.equal(watcher.course, watcher.take(run, now + 1000, run.collected).course);
		});
	});

	describe('reports an outage', () => {
		const alarm = withStatus({ errors: ['alarm:NOSPACE'] });

		it('once, also if it flaps or gets another cause, and again after a calm time', () => {
			const watcher = new Watcher().see(healthy).see(noQuorum).wait(minute);
			watcher.see(healthy).wait(20_000).see(noQuorum).wait(10_000).see(alarm).wait(10_000).see(healthy);
			assert.equal(watcher.notices.size, 1);
			assert.match(watcher.course.notice.text, /^Reads and writes fail because m1 and m2 are not running/);
			assert.equal(
				watcher
					.wait(3 * minute)
					.see(alarm)
					.wait(4000).notices.size,
				2,
			);
		});

		it('of a single member, although no member list then shows that it is the only one', () => {
			const alone = facts => ({
				...Object.fromEntries(Object.entries(facts).map(([name, list]) => [name, list.slice?.(0, 1) ?? list])),
				memberLists: facts.memberLists.slice(0, 1).map(reply => (reply.answer ? { ...reply, answer: one } : reply)),
			});
			const one = memberListOf({ members: [memberOf(0)] });
			const stopped = alone(withStopped([0]));
			assert.equal(new Watcher().see(alone(healthy)).see(stopped).wait(4000).notices.size, 1);
			assert.equal(new Watcher().see(healthy).see(stopped).wait(4000).notices.size, 0);
		});

		it('not for one failed poll, nor while quorum holds', () => {
			assert.equal(new Watcher().see(healthy).see(noQuorum).see(oneDown).wait(minute).notices.size, 0);
		});

		it('during a plan only if it lasts beyond the plan', () => {
			const plan = { title: 'Defragment', startedAt: now, writtenAt: now, state: 'running', changesCluster: true };
			const during = (changed = {}) =>
				Object.assign(new Watcher(), { plans: [{ ...plan, ...changed }] })
					.see(healthy)
					.see(noQuorum)
					.wait(minute);
			const watcher = during();
			assert.equal(watcher.notices.size, 0);
			watcher.plans = [{ ...plan, state: 'failed', writtenAt: watcher.at }];
			assert.equal(watcher.wait(20_000).notices.size, 1);
			assert.match(watcher.text, /Plan: Defragment: failed \(1 min\)/);
			assert.equal(during({ changesCluster: false }).notices.size, 1);
		});
	});

	describe('has a timeline', () => {
		const startedAt = (seconds: number) => {
			const samples = index => samplesOf(index === 2 ? { process_start_time_seconds: seconds } : {});
			return etcdFacts({ metrics: each(index => metricsOf(samples(index), undefined, index)) });
		};

		it('of elections, alarms and restarts', () => {
			const elected = { leaderId: ids[1], raftTerm: 3 };
			const watcher = new Watcher().see(healthy).see(withStatus(elected));
			watcher.see(withStatus({ ...elected, errors: ['alarm:NOSPACE'] })).see(withStatus({ ...elected, raftTerm: 4 }));
			assert.deepEqual(
				watcher.timeline.filter(line => !line.startsWith('outage')),
				[
					'election: m1 was elected leader instead of m0',
					'alarm: Alarm NOSPACE was raised',
					'election: m1 was elected leader again',
					'alarm: Alarm NOSPACE was disarmed',
				],
			);
			const restarts = new Watcher()
				.see(healthy)
				.see(startedAt(now / 1000 + 1))
				.see(startedAt(now / 1000 + 2));
			assert.deepEqual(restarts.timeline, ['restart: m2 restarted']);
			assert.equal(restarts.see(startedAt(now / 1000 + 5)).timeline.length, 2);
		});

		it('with the time of a restart that a kubelet reports late', () => {
			const withRestarts = (restartCount: number) => {
				const pod = staticPodOf('kube-scheduler', 'cp-1');
				const containerStatuses = [{ name: 'main', restartCount, state: { running: { startedAt: ago(2) } } }];
				return { pods: { served: true, objects: [{ ...pod, status: { containerStatuses } }] } };
			};
			const { processes } = followProcesses(new Map(), withRestarts(0), { at: now - 2000 });
			const [{ start }] = followProcesses(processes, withRestarts(1), { at: now }).restarts;
			assert.deepEqual(start, { at: now - 2 * minute });
		});

		it('without a cause that was withdrawn', () => {
			const versions = each(() => ({ server: '3.5.30', cluster: '3.5.0' }));
			const hang = indexes => {
				const facts = withStopped(indexes);
				const statuses = facts.statuses.map((reply, index) =>
					indexes.includes(index) ? silent(index, 'deadline') : reply,
				);
				return { ...facts, statuses };
			};
			for (const indexes of [[2], [1, 2]]) {
				const watcher = new Watcher()
					.see(healthy)
					.see({ ...hang(indexes), versions })
					.wait(6000);
				assert.match(watcher.timeline.join(), /blocked/);
				watcher.see(hang(indexes)).wait(minute).see(healthy);
				assert.equal(watcher.timeline.length, 1);
				assert.doesNotMatch(watcher.text, /blocked/);
			}
		});

		it('without a restart for a member that was only out of reach', () => {
			assert.deepEqual(new Watcher().see(healthy).see(oneDown).see(healthy).timeline, ['fault: m2 is not running']);
		});

		it('of bounded length, and changes for views only when something happens', () => {
			const watcher = new Watcher().see(healthy);
			const { revision } = watcher.course;
			assert.equal(watcher.wait(minute).course.revision, revision);
			for (let count = 0; count < 150; count++) watcher.take(watcher.run, watcher.at + 5 * minute);
			assert.equal(watcher.course.timeline.length, 100);
			assert.equal(watcher.course.revision, revision + 150);
		});

		it('in which names stay text', () => {
			const watcher = new Watcher();
			watcher.plans = [{ title: '<img>', startedAt: now, writtenAt: now, state: 'completed', changesCluster: true }];
			assert.doesNotMatch(watcher.see(healthy).markup, /<img/);
		});
	});
});
