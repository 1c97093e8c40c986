import assert from 'node:assert/strict';
import { nothingHeld, readHeldFacts } from '../../../../src/app/live/held-facts.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { decideUrgency } from '../../../../src/engine/urgency.ts';
import clientPortSilent from '../../../../src/causes/etcd/access/client-port-silent.ts';
import { answering, factsOf } from '../../../support/facts.ts';
import { down } from '../../../support/polled-facts.ts';

describe('A member whose port has closed', () => {
	const received = value => [
		{ name: 'etcd_network_peer_received_bytes_total', labels: { From: factsOf().statuses[2].answer.memberId }, value },
	];
	const findCauses = sinceChangeMs => {
		const window = answering(0, { url: '', first: received(1), second: received(5000), windowMs: 10_000 });
		const held = { facts: { ...down(2), metrics: [window] }, metricsAt: sinceChangeMs, etcdChangedAt: 0 };
		const { facts } = readHeldFacts({ ...nothingHeld, ...held });
		return [...clientPortSilent.find(facts, [], new Set(), defaultSettings)];
	};

	it('still runs only if its peers have received data since then', () => {
		assert.deepEqual([findCauses(12_000).length, findCauses(3000).length], [1, 0]);
	});

	it('cannot wait if it explains a lost quorum', () => {
		const cause = { impact: 'load', steps: [{ kind: 'manual', text: '' }] };
		const decide = findings => decideUrgency({ ...cause, findings }, { state: { reads: 'fail' } });
		assert.deepEqual([decide([]), decide([{ check: 'etcd/quorum-lost', severity: 'error' }])], ['morning', 'now']);
	});
});
