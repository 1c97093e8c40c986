import assert from 'node:assert/strict';
import leaderLost from '../../../../src/kubernetes/checks/control-plane/leader-lost.ts';
import { factsOf, findingsIn } from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';

function describeLease(holderIdentity) {
	const now = Date.parse('2026-01-01T00:05:00Z');
	const leases = listingOf({
		apiVersion: 'coordination.k8s.io/v1',
		kind: 'Lease',
		metadata: { namespace: 'kube-system', name: 'kube-scheduler' },
		spec: { holderIdentity, renewTime: '2026-01-01T00:00:00Z' },
	});
	return findingsIn(leaderLost, factsOf({ leases, now })).map(({ message }) => message);
}

describe('kubernetes/leader-lost', () => {
	it('names the last holder, unless it has given up the lease', () => {
		assert.deepEqual(['cp-1', ''].flatMap(describeLease), [
			'kube-scheduler has no leader: cp-1 last renewed its lease 5 min ago.',
			'kube-scheduler has no leader: its lease was last renewed 5 min ago.',
		]);
	});
});
