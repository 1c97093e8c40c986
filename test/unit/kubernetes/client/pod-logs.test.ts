import assert from 'node:assert/strict';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { ExpectedError } from '../../../../src/base/errors.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { explain } from '../../../../src/engine/explain.ts';
import { errorOf, type ApiClient } from '../../../../src/kubernetes/client/api-client.ts';
import type { ApiCall } from '../../../../src/kubernetes/client/calls.ts';
import { readPodLogs } from '../../../../src/kubernetes/client/pod-logs.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { kubernetesFactsOf, listingOf } from '../../../support/kubernetes-facts.ts';
import {
	controlPlaneNodeOf,
	controlPlaneOf,
	crashing,
	nodeOf,
	podOf,
	staticPodOf,
} from '../../../support/kubernetes-objects.ts';

/** The causes of a cluster whose kubelets, as a double, return these logs by pod. The others do not respond. */
async function causesOf(nodes: KubeObject[], pods: KubeObject[], logs: Record<string, string | Error>) {
	const text = async ({ path }: ApiCall) => {
		const log = logs[/pods\/([^/]+)/.exec(path)?.[1] ?? ''] ?? new ExpectedError('No response.');
		return typeof log === 'string' ? { text: log } : Promise.reject(log);
	};
	const clues = { nodes, pods, leases: [], silent: [], withLogs: false };
	const podLogs = await readPodLogs({ text } as unknown as ApiClient, clues, AbortSignal.timeout(5000));
	const now = Date.now();
	const facts = { ...kubernetesFactsOf({ nodes: listingOf(...nodes), pods: listingOf(...pods), podLogs }), now };
	const { report } = judgeRun({ facts, gaps: {} }, { name: '' }, { settings: defaultSettings, only: [] }, now);
	return explain(report).causes;
}

describe('Logs of pods in a diagnosis', () => {
	it('keep only the last error of an add-on', async () => {
		const text = async () => ({ text: 'connecting with sesame\nError: unknown flag: --strict\nUsage:\n  --help\n' });
		const pods = [podOf('metrics-server', { namespace: 'kube-system', running: crashing() })];
		const clues = { nodes: [], pods, leases: [], silent: [], withLogs: false };
		const logs = await readPodLogs({ text } as unknown as ApiClient, clues, AbortSignal.timeout(5000));
		assert.deepEqual(
			logs.map(({ lines }) => lines),
			[['Error: unknown flag: --strict']],
		);
	});

	const silent = { states: { Ready: 'Unknown' } };
	const refusal = errorOf({ status: 500, text: 'Authorization error (user=kube-apiserver-kubelet-client, verb=get)' });

	it('blame only the kubelet that does not respond, although all pods look ready', async () => {
		const nodes = [
			...['cp-1', 'cp-2'].map(name => controlPlaneNodeOf(name)),
			controlPlaneNodeOf('cp-3', silent),
			...['w-1', 'w-2'].map(name => nodeOf(name, silent)),
		];
		const proxies = ['w-1', 'w-2'].map((node, index) =>
			podOf(`kube-proxy-${index}`, { namespace: 'kube-system', node }),
		);
		const pods = [...controlPlaneOf('cp-1', 'cp-2', 'cp-3'), ...proxies];
		const causes = await causesOf(nodes, pods, { 'etcd-cp-3': refusal, 'kube-proxy-0': refusal });
		assert.deepEqual(causes.map(({ because, steps }) => `${because}: ${steps[0]?.commands?.[0]}`).sort(), [
			'etcd or the API server on cp-3 is not running: quorum diagnose --ssh cp-3',
			'the kubelet on w-1 cannot reach the API server: quorum diagnose --ssh w-1 cp-1',
			'the kubelet on w-2 has stopped reporting: quorum diagnose --ssh w-2 cp-1',
		]);
	});

	it('explain why a scheduler crashes', async () => {
		const pods = [
			...controlPlaneOf('cp-1').slice(0, 3),
			staticPodOf('kube-scheduler', 'cp-1', { running: crashing() }),
		];
		const [cause] = await causesOf([controlPlaneNodeOf('cp-1')], pods, {
			'kube-scheduler-cp-1': 'Error: unknown flag: --port\n',
		});
		assert.equal(cause?.cause, 'kubernetes/component-exits');
		assert.equal(
			`${cause.effect} because ${cause.because}`,
			'New pods are not scheduled because kube-scheduler has no flag --port',
		);
		assert.equal(cause.steps[0]?.host, 'cp-1');
	});
});
