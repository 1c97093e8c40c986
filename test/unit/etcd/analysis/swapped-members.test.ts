import assert from 'node:assert/strict';
import { swappedMembers } from '../../../../src/etcd/analysis/swapped-members.ts';
import type { Stage } from '../../../../src/model/facts.ts';
import { factsOf, ids, secureEndpoints, secureFactsOf, statusOf } from '../../../support/facts.ts';

/** For each of three hosts: the index of the member that responds there, or the stage at which it fails. */
function swapsAmong(hosts: (number | Stage)[], peerConnections = secureFactsOf().peerConnections) {
	const statuses = hosts.map((found, index) => ({
		endpoint: secureEndpoints[index] ?? '',
		...(typeof found === 'number' ? { answer: statusOf(found) } : { silence: { stage: found, message: '' } }),
	}));
	const swaps = swappedMembers({ ...secureFactsOf(), statuses, peerConnections });
	return swaps.map(({ moved, other, isProved }) => [ids.indexOf(moved.id), ids.indexOf(other.id), isProved]);
}

describe('swapped members', () => {
	it('are not found in a sound cluster, also if its members share a host', () => {
		assert.deepEqual(swapsAmong([0, 1, 2]), []);
		assert.deepEqual(swappedMembers(factsOf()), []);
	});

	it('are proved if both respond, and found once', () => assert.deepEqual(swapsAmong([0, 2, 1]), [[1, 2, true]]));

	it('are possible if the process on the other host waits to join', () =>
		assert.deepEqual(swapsAmong([0, 2, 'deadline']), [[2, 1, false]]));

	it('are not found if nothing shows a member on the other host', () => {
		assert.deepEqual(swapsAmong([0, 2, 'tcp']), []);
		assert.deepEqual(swapsAmong([0, 2, 'deadline'], []), []);
	});

	it('are not a member and its copy', () => assert.deepEqual(swapsAmong([0, 2, 2]), []));
});
