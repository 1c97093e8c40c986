// The runs are recordings of one kubeadm cluster. The clock is a double.
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { findChanges } from '../../../../src/model/changes/find-changes.ts';
import { clusterOfRun } from '../../../../src/operations/changes/cluster-of-run.ts';
import { compareRuns, faultOf, listErrors, readBaseline } from '../../../../src/operations/changes/compare-runs.ts';
import { judgeTrial } from '../../../../src/operations/changes/judge-trial.ts';
import { Undecided } from '../../../../src/operations/executor.ts';
import { isCluster } from '../../../../src/operations/plan.ts';
import { diagnoseExecutor } from '../../../../src/operations/run/changes/diagnose-executor.ts';
import { findComponent, judgeRecorded } from '../../../support/judged-drills.ts';

function runOf(name: string, edit?: (facts) => unknown) {
	const { report, facts, causes } = judgeRecorded(name, edit);
	return { report, collected: { facts, gaps: {} }, causes };
}

/** The last run repeats. */
async function compare(
	before,
	after,
	{ cures = false, when = 'after', ageMs = 0, takesMs = 10_000, timeoutMs = 150_000 } = {},
) {
	const baseline = readBaseline(before);
	let [now, count] = [baseline.at + ageMs, 0];
	const diagnose = async signal => {
		now += takesMs;
		if (after.length === 0) await setTimeout(10_000, undefined, { signal });
		return after[Math.min(count++, after.length - 1)];
	};
	const fault = cures && faultOf(before.causes[0], findChanges(before.causes[0].steps));
	const clock = { now: () => now, sleep: async () => undefined };
	const { signal } = new AbortController();
	const step = { deadline: signal, cancelled: signal, timeoutMs, tell: () => undefined };
	const result = await diagnoseExecutor({ route: {}, baseline, ...(fault && { fault }) }, diagnose, clock)
		.act({ kind: 'diagnose', when, mustCure: true }, step)
		.then(
			reported => ({ isKept: true, reported }),
			error => ({ isKept: false, reported: error.message, isUndecided: error instanceof Undecided }),
		);
	return { ...result, count };
}

describe('The diagnosis after a change', function () {
	this.timeout(20_000);
	let healthy, wrongFlag;
	before(() => ([healthy, wrongFlag] = [runOf('nodes/healthy'), runOf('nodes/unknown-flag')]));

	it('keeps a cure after one diagnosis', async () => {
		const { isKept, reported, count } = await compare(wrongFlag, [healthy], { cures: true });
		assert.deepEqual([isKept, count], [true, 1]);
		assert.match(reported, /Working again: kube-apiserver on cp3/);
	});

	it('puts back what stops a component, with the new cause, and early if that has a line', async () => {
		const located = await compare(healthy, [wrongFlag]);
		assert.deepEqual([located.isKept, located.count], [false, 4]);
		assert.match(located.reported, /not after it: kube-apiserver on cp3.* Cause: line 15 of/);
		const logged = await compare(healthy, [runOf('nodes/wal')]);
		assert.deepEqual([logged.isKept, logged.count], [false, 10]);
		assert.match(logged.reported, /crc mismatch/);
	});

	it('waits for what fails only during the restart', async () => {
		const { isKept, count } = await compare(healthy, [wrongFlag, wrongFlag, healthy]);
		assert.deepEqual([isKept, count], [true, 3]);
	});

	it('puts back a new cause on a host that worked, although each component still runs', async () => {
		const copied = runOf('nodes/copy');
		assert.deepEqual(compareRuns(readBaseline(healthy), copied).lost, []);
		assert.equal((await compare(healthy, [copied])).isKept, false);
	});

	it('keeps a fix that shows the next fault', async () => {
		const { isKept, reported } = await compare(wrongFlag, [runOf('nodes/file-missing')], { cures: true });
		assert.equal(isKept, true);
		assert.match(reported, /Next fault: .*sa\.key/);
	});

	it('puts back a fix that leaves its fault, and keeps an edit that does', async () => {
		const fix = await compare(wrongFlag, [wrongFlag], { cures: true });
		assert.equal(fix.isKept, false);
		assert.match(fix.reported, /^The change did not fix the fault/);
		assert.equal((await compare(wrongFlag, [wrongFlag])).isKept, true);
	});

	it('keeps a fix of which only old errors are left, but not while the component stays down', () => {
		const decide = run => {
			const causes = run.report.causes.map(cause => ({ ...cause, steps: [] }));
			const after = { ...run, report: { ...run.report, causes } };
			const comparison = compareRuns(readBaseline(run), after, faultOf(run.causes[0], []));
			assert.deepEqual([comparison.uncured?.cause, comparison.gained], [run.causes[0].cause, []]);
			return [0.5, 1].map(waited => judgeTrial(comparison, waited).decision);
		};
		assert.deepEqual(decide(runOf('nodes/copy')), ['wait', 'keep']);
		assert.deepEqual(decide(wrongFlag), ['wait', 'put-back']);
	});

	it('decides before the time limit of its step if each diagnosis is slow', async () => {
		assert.equal((await compare(wrongFlag, [wrongFlag], { cures: true, takesMs: 45_000 })).count, 2);
	});

	it('leaves the decision to the user if the diagnosis is only slow', async () => {
		assert.equal((await compare(healthy, [], { timeoutMs: 20 })).isUndecided, true);
		const duringRestart = await compare(healthy, [runOf('nodes/wal')], { takesMs: 80_000 });
		assert.deepEqual([duringRestart.isUndecided, duringRestart.count], [true, 1]);
		assert.equal((await compare(healthy, [runOf('nodes/wal')])).isUndecided, false);
	});

	it('takes the same error of the same component for the same fault, whatever is proposed for it now', () => {
		const changes = findChanges(wrongFlag.causes[0].steps);
		const fault = { ...faultOf(wrongFlag.causes[0], []), errors: listErrors(wrongFlag, changes) };
		const decide = after => judgeTrial(compareRuns(readBaseline(wrongFlag), after, fault), 1).decision;
		assert.equal(compareRuns(readBaseline(wrongFlag), wrongFlag, fault).uncured, undefined);
		assert.deepEqual([decide(wrongFlag), decide(runOf('nodes/file-missing'))], ['put-back', 'keep']);
	});

	it('does not blame the repair of the controller manager for the status that it brings up to date', () => {
		const lostAfter = (edit: (lease) => unknown) => {
			const before = runOf('kubeadm-2-004/ssh', facts => facts.leases.objects.forEach(edit));
			const after = runOf('kubeadm-2-004/ssh', ({ nodes, deployments }) => {
				nodes.objects.forEach(({ status }) => (status.conditions = [{ type: 'Ready', status: 'Unknown' }]));
				deployments.objects.forEach(({ status }) => (status.readyReplicas = 0));
			});
			return compareRuns(readBaseline(before), after).lost.map(({ name }) => name);
		};
		const lapse = ({ metadata, spec }) => {
			if (metadata.name !== 'kube-scheduler') spec.renewTime = '2020-01-01T00:00:00Z';
		};
		assert.match(lostAfter(() => undefined).join(), /Node.*Deployment/);
		assert.deepEqual(lostAfter(lapse), []);
	});

	it('does not take a host that cannot be read for one that works', async () => {
		const failure = { message: 'No route to host.', isUnreachable: true };
		const { isUndecided, reported } = await compare(healthy, [
			runOf('nodes/healthy', facts => (facts.hosts = [{ name: 'cp3', failure }])),
		]);
		assert.equal(isUndecided, true);
		assert.match(reported, /could not be checked after it: containerd on cp3/);
	});

	it('does not trust the Ready of a node before its new kubelet has renewed the lease', () => {
		const restarted = runOf('nodes/healthy', facts => {
			findComponent(facts, 'cp3', 'kubelet').one.process.startedAt = facts.now + 60_000;
		});
		const { lost } = compareRuns(readBaseline(healthy), restarted);
		assert.deepEqual(
			lost.map(({ name, state }) => [name, state]),
			[['Node/cp3', 'starting']],
		);
	});

	it('notices a workload without ready pods, but not one that was deleted', () => {
		const baseline = readBaseline(runOf('kubeadm-2-004/ssh'));
		const lostBy = edit => compareRuns(baseline, runOf('kubeadm-2-004/ssh', edit)).lost.map(({ name }) => name);
		const coreDns = facts => facts.deployments.objects.find(({ metadata }) => metadata.name === 'coredns');
		assert.match(lostBy(facts => (coreDns(facts).status.readyReplicas = 0)).join(), /^Deployment.*coredns$/);
		assert.deepEqual(
			lostBy(facts => (facts.deployments.objects = [])),
			[],
		);
	});

	it('does not blame a change for a machine that is short of CPU', () => {
		const starved = runOf('kubeadm-2-015/ssh');
		assert.ok(starved.causes.some(({ cause }) => cause === 'etcd/member-starved'));
		const { newCauses } = compareRuns({ ...readBaseline(starved), causes: [] }, starved);
		assert.deepEqual(
			newCauses.map(({ cause }) => cause),
			['host/certificate-unusable'],
		);
	});

	it('is repeated before the change only if it is old, and stops a plan whose fault is gone', async () => {
		const options = { cures: true, when: 'before' };
		assert.equal((await compare(wrongFlag, [healthy], options)).count, 0);
		assert.match((await compare(wrongFlag, [healthy], { ...options, ageMs: 3_600_000 })).reported, /outdated/);
	});

	it('names a cluster by an ID that is also known while etcd is down', () => {
		const target = { name: '', isProduction: false };
		const down = clusterOfRun(
			runOf('nodes/healthy', facts => Object.assign(facts, { statuses: [], memberLists: [], namespaces: undefined })),
			target,
		);
		const up = clusterOfRun(healthy, target);
		assert.equal(up.id, healthy.report.cluster.id);
		assert.notEqual(down.id, up.id);
		assert.ok(isCluster(up, down.id));
	});
});
