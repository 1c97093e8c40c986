import assert from 'node:assert/strict';
import { clusterChecks } from '../../../../src/kubernetes/checks/index.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { diagnose } from '../../../../src/engine/diagnose.ts';
import type { KubeObject } from '../../../../src/model/kubernetes.ts';
import { podOf } from '../../../support/kubernetes-objects.ts';

const about = { name: '', takenAt: 0 };

function verdictsOf(objects: readonly KubeObject[], ...names: string[]): string[] {
	const facts = { pods: { served: true, objects }, now: Date.now() };
	const checks = clusterChecks.filter(({ id }) => names.includes(id.replace('kubernetes/', '')));
	assert.equal(checks.length, names.length);
	return diagnose(checks, { facts, gaps: {} }, defaultSettings, about).verdicts.map(({ verdict }) => verdict.kind);
}

describe('Control plane pods that are not visible', () => {
	it('never make a check pass', () => {
		const names = [
			...['etcd-client-auth-off', 'etcd-probe-kills', 'etcd-pod-restarted', 'etcd-upgrade-trap', 'etcd-unsafe-flag'],
			...['etcd-data-not-mounted', 'control-plane-pod-crashing', 'control-plane-pods-differ', 'control-plane-skew'],
		];
		assert.deepEqual(new Set(verdictsOf([], ...names)), new Set(['notApplicable']));
	});

	it('include pods with flags in a file on the node, as in RKE2', () => {
		const rke2 = podOf('etcd-n1', {
			namespace: 'kube-system',
			node: 'n1',
			meta: { labels: { component: 'etcd', tier: 'control-plane' } },
			container: { name: 'etcd', command: ['etcd', '--config-file=/var/lib/rancher/rke2/server/db/etcd/config'] },
		});
		const names = ['etcd-client-auth-off', 'etcd-unsafe-flag', 'etcd-data-not-mounted'];
		assert.deepEqual(new Set(verdictsOf([rke2], ...names)), new Set(['unknown']));
	});
});
