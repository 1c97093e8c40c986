import assert from 'node:assert/strict';
import { podFailureOf } from '../../../../src/kubernetes/analysis/backends.ts';
import { containerStatusesOf } from '../../../../src/kubernetes/analysis/pods.ts';
import { waitingDetail } from '../../../../src/kubernetes/analysis/workloads/waiting.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';

function describeEnd(exitCode: number): string[] {
	const status = {
		name: 'dns',
		ready: false,
		restartCount: 4,
		state: { waiting: { reason: 'CrashLoopBackOff' } },
		lastState: { terminated: { exitCode } },
	};
	const pod: KubeObject = {
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: { name: 'dns-1', namespace: 'kube-system' },
		spec: { nodeName: 'node-1' },
		status: { phase: 'Running', containerStatuses: [status] },
	};
	return [podFailureOf({}, pod).words, ...containerStatusesOf(pod).flatMap(each => waitingDetail(each) ?? [])];
}

describe('A container that the kubelet restarts', () => {
	it('is called crashing only if it exited with an error', () => {
		const isCrashing = (words: string): boolean => words.includes('crashing');
		assert.deepEqual(describeEnd(1).map(isCrashing), [true, true]);
		assert.deepEqual(describeEnd(0).map(isCrashing), [false, false]);
		assert.equal(describeEnd(0)[0], 'has exited with code 0');
	});
});
