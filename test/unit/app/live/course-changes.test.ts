import assert from 'node:assert/strict';
import { toIncident } from '../../../../src/report/page/incident.ts';
import { runOf } from '../../../support/compared-runs.ts';
import { Watcher } from '../../../support/course.ts';

const broken = 'servers/dns-service-created-again';

function watch(...runs) {
	const watcher = new Watcher(runs[0].report.takenAt);
	runs.forEach(run => watcher.take(run, run.report.takenAt));
	return watcher;
}

describe('The timeline of a watched cluster', () => {
	it('has a change once, before the problem that follows it', () => {
		const { timeline } = watch(runOf('servers/dns-service-before'), runOf(broken)).wait(6000);
		const own = timeline.filter(entry => /^change: .*kube-dns, clusterIP/.test(entry));
		assert.equal(own.length, 1, timeline.join('\n'));
		assert.ok(timeline.indexOf(own[0]) < timeline.findIndex(entry => entry.includes('clusterDNS is')));
	});

	it('calls a workload that someone has deleted deleted, and not resolved', () => {
		const withoutCart = runOf(broken, (facts, recording) => {
			recording.takenAt = facts.now += 4000;
			for (const list of [facts.deployments, facts.replicaSets, facts.pods, facts.kubeEvents].filter(Boolean)) {
				list.objects = list.objects.filter(({ metadata }) => !metadata.name.startsWith('cart'));
			}
		});
		const watcher = watch(runOf(broken), withoutCart).wait(120_000);
		assert.ok(watcher.timeline.includes('change: Deployment shop/cart was deleted'), watcher.timeline.join('\n'));
		assert.deepEqual(watcher.course.resolved, []);
	});

	it('names the workload of a problem', () => {
		const problems = watch(runOf('objects/quota')).timeline.filter(entry => entry.startsWith('fault: '));
		assert.match(
			problems.join('\n'),
			/^fault: 2 Deployments in namespace shop cannot create pods because the ResourceQuota/m,
		);
	});

	it('is in the exported incident, oldest first, with the causes', () => {
		const { course, run } = watch(runOf('servers/dns-service-before'), runOf(broken)).wait(6000);
		const text = toIncident({ name: 'prod_<b>', report: run.report, course }, '1');
		assert.match(text, /^# Incident in prod\\_&lt;b&gt;\n/);
		assert.match(
			text,
			/## Timeline[^]*\| 2027-[^\n]*clusterIP 10[^]*Problem:\*\* New pods[^]*Pods get the wrong DNS address/,
		);
	});
});
