import assert from 'node:assert/strict';
import leaderLost from '../../../../src/kubernetes/checks/control-plane/leader-lost.ts';
import { factsOf, findingsIn, unknownReason } from '../../../support/facts.ts';
import { kubeObjectOf, listingOf } from '../../../support/kubernetes-facts.ts';

function factsWith(holderIdentity, ...pods) {
	const now = Date.parse('2026-01-01T00:05:00Z');
	const leases = listingOf({
		apiVersion: 'coordination.k8s.io/v1',
		kind: 'Lease',
		metadata: { namespace: 'kube-system', name: 'kube-scheduler' },
		spec: { holderIdentity, renewTime: '2026-01-01T00:00:00Z' },
	});
	return factsOf({ leases, now, pods: listingOf(...pods) });
}

const describeLease = holder => findingsIn(leaderLost, factsWith(holder)).map(({ message }) => message);

function runningSince(component, time, node = 'cp-1') {
	const labels = { component, tier: 'control-plane' };
	const state = { running: { startedAt: new Date(Date.parse('2026-01-01T00:00:00Z') + time * 1000).toISOString() } };
	const status = { containerStatuses: [{ name: component, state }] };
	return kubeObjectOf('v1', 'Pod', { namespace: 'kube-system', name: `${component}-${node}`, labels }, { status });
}

describe('kubernetes/leader-lost', () => {
	it('names the last holder, unless it has given up the lease', () => {
		assert.deepEqual(['cp-1', ''].flatMap(describeLease), [
			'kube-scheduler has no leader: cp-1 last renewed its lease 5 min ago.',
			'kube-scheduler has no leader: its lease was last renewed 5 min ago.',
		]);
	});

	it('gives a scheduler that has waited for the only API server two minutes', () => {
		const [scheduler, server] = [runningSince('kube-scheduler', 15), runningSince('kube-apiserver', 240)];
		assert.match(unknownReason(leaderLost, factsWith('cp-1', scheduler, server)), /has no leader yet/);
		for (const pods of [
			[scheduler, runningSince('kube-apiserver', 170)],
			[scheduler, server, runningSince('kube-apiserver', -900, 'cp-2')],
			[runningSince('kube-scheduler', 280), server],
			[runningSince('kube-scheduler', -900), server],
			[scheduler],
			[server],
		]) {
			assert.equal(findingsIn(leaderLost, factsWith('cp-1', ...pods)).length, 1);
		}
	});
});
