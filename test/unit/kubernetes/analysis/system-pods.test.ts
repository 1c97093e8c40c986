import assert from 'node:assert/strict';
import { chooseSystemLogs } from '../../../../src/kubernetes/analysis/components/system-pods.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';

function createProxy(index: number): KubeObject {
	const owner = { apiVersion: 'apps/v1', kind: 'DaemonSet', name: 'kube-proxy', uid: 'proxy', controller: true };
	return {
		apiVersion: 'v1',
		kind: 'Pod',
		metadata: { name: `kube-proxy-${index}`, namespace: 'kube-system', ownerReferences: [owner] },
		spec: { nodeName: `node-${index}` },
		status: { phase: 'Running', containerStatuses: [{ name: 'kube-proxy', ready: true, state: { running: {} } }] },
	};
}

describe('The logs that a diagnosis reads', () => {
	const countLogs = (nodes: number): number =>
		chooseSystemLogs({ objects: Array.from({ length: nodes }, (_, index) => createProxy(index)) }).length;

	it('ask the kubelet of each node, up to a limit', () => {
		assert.deepEqual([countLogs(10), countLogs(100)], [10, 24]);
	});
});
