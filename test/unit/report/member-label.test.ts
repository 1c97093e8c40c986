import assert from 'node:assert/strict';
import { shortMemberLabel } from '../../../src/report/member-label.ts';

function labels(...names: readonly string[]): string[] {
	const members = names.map(name => ({ name, id: 'a1', endpoint: 'https://10.0.0.1:2379' }));
	return members.map(member => shortMemberLabel(member, members));
}

describe('The short label of a member', () => {
	it('is its name if that is short or the only one, and otherwise its address', () => {
		assert.deepEqual(labels('prod-cp-1', 'prod-cp-2', ''), ['prod-cp-1', 'prod-cp-2', '10.0.0.1:2379']);
		assert.deepEqual(labels('prod-eu1-control-plane-1'), ['prod-eu1-control-plane-1']);
	});

	it('keeps the part in which long names differ', () => {
		assert.deepEqual(labels('prod-eu1-control-plane-1', 'prod-eu1-control-plane-12'), ['…plane-1', '…plane-12']);
		assert.deepEqual(labels('ip-10-0-1-7.ec2.internal', 'ip-10-0-2-7.ec2.internal'), ['ip-10-0-1…', 'ip-10-0-2…']);
		assert.deepEqual(labels('kind-control-plane', 'kind-control-plane2'), ['…control-plane', '…control-plane2']);
	});
});
