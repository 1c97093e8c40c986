import assert from 'node:assert/strict';
import { describeUnreadyPod } from '../../../../src/app/browse/pod-rows.ts';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { decideVerdict } from '../../../../src/engine/verdict.ts';
import { containerStatusesOf } from '../../../../src/kubernetes/analysis/pods.ts';
import { hasCrashed, readContainerHistory } from '../../../../src/kubernetes/analysis/workloads/container-history.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { headlineOf } from '../../../../src/report/headline.ts';
import { now } from '../../../support/facts.ts';
import { kubernetesFactsOf, listingOf } from '../../../support/kubernetes-facts.ts';
import {
	ago,
	conditionsAs,
	controlPlaneNodeOf,
	controlPlaneOf,
	podOf,
	staticPodOf,
} from '../../../support/kubernetes-objects.ts';

describe('The history of a container', () => {
	/** Its last run took three minutes, and it has run again for `minutes`. */
	const restarted = (minutes: number, exitCode: number, ready: boolean): KubeObject =>
		podOf('web', {
			states: { Ready: ready ? 'True' : 'False' },
			running: {
				ready,
				restartCount: 7,
				state: { running: { startedAt: ago(minutes) } },
				lastState: {
					terminated: { exitCode, reason: 'Error', startedAt: ago(minutes + 4), finishedAt: ago(minutes + 1) },
				},
			},
		});
	const judge = (pod: KubeObject) =>
		containerStatusesOf(pod).flatMap(status => [readContainerHistory(status, now).state, hasCrashed(status, now)]);

	it('is a crash loop during a run, for the row and for the choice of the log', () => {
		assert.deepEqual(judge(restarted(2, 1, true)), ['crash-loop', true]);
		assert.equal(describeUnreadyPod(restarted(2, 1, false), { facts: { now } }), 'CrashLoopBackOff');
	});

	it('is steady after a much longer run, and after a reboot', () => {
		assert.deepEqual(judge(restarted(30, 1, true)), ['steady', false]);
		assert.deepEqual(judge(restarted(2, 137, true)), ['steady', false]);
	});
});

describe('A cluster whose API server on one node has never become ready', () => {
	function judgeAfter(minutes: number) {
		const unready = staticPodOf('kube-apiserver', 'cp-3', {
			status: { conditions: conditionsAs({ Ready: 'False' }, minutes) },
			running: { ready: false, started: false },
		});
		const names = ['cp-1', 'cp-2', 'cp-3'];
		const pods = controlPlaneOf(...names).map(pod => (pod.metadata.name === unready.metadata.name ? unready : pod));
		const nodes = names.map(name => controlPlaneNodeOf(name));
		const facts = { ...kubernetesFactsOf({ nodes: listingOf(...nodes), pods: listingOf(...pods) }), now };
		const only = ['kubernetes/control-plane-pod-not-ready'];
		const { report } = judgeRun({ facts, gaps: {} }, { name: '' }, { settings: defaultSettings, only }, now);
		const { explained, level, exitCode, isUrgent } = decideVerdict(report);
		return { line: headlineOf(explained) ?? '', verdict: [level, exitCode, isUrgent] };
	}

	it('names it while it starts, and is neither healthy nor urgent', () => {
		const { line, verdict } = judgeAfter(0.5);
		assert.match(line, /^Not ready: kube-apiserver-cp-3\./);
		assert.deepEqual(verdict, ['warning', 0, false]);
	});

	it('has an error after a minute', () => {
		const { line, verdict } = judgeAfter(1.25);
		assert.match(line, /Error: .*kube-apiserver-cp-3 is not ready/);
		assert.doesNotMatch(line, /Not ready:/);
		assert.deepEqual(verdict, ['warning', 1, false]);
	});
});
