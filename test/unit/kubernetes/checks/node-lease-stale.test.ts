import assert from 'node:assert/strict';
import nodeLeaseStale from '../../../../src/kubernetes/checks/nodes/node-lease-stale.ts';
import { factsOf, verdictOf } from '../../../support/facts.ts';
import { listingOf } from '../../../support/kubernetes-facts.ts';
import { nodeOf } from '../../../support/kubernetes-objects.ts';

describe('kubernetes/node-lease-stale', () => {
	it('does not pass a node without a lease', () => {
		const verdict = verdictOf(nodeLeaseStale, factsOf({ nodes: listingOf(nodeOf('w-1')) }));
		assert.match(JSON.stringify(verdict), /renewed lease found for/);
	});
});
