import assert from 'node:assert/strict';
import { GiB } from '../../../src/base/bytes.ts';
import { raiseQuotaPlan } from '../../../src/operations/maintenance/raise-quota.ts';
import { memberOf, stateOf } from '../../support/cluster-state.ts';

describe('The plan that raises the quota', () => {
	const state = stateOf({
		members: [0, 1, 2].map(number => memberOf(number, { quotaBytes: number === 2 ? 4 * GiB : GiB })),
	});

	it('restarts only the members with a smaller one, the leader last, and deletes nothing', () => {
		const { steps, losses } = raiseQuotaPlan(state, 4 * GiB, () => undefined);
		assert.deepEqual(
			steps.map(({ title, action }) => `${action.kind}: ${title}`),
			['m1', 'm0'].map(name => `manual: Raise the space quota of ${name} to 4 GiB`),
		);
		assert.ok(steps.every(({ precheck, postcheck }) => precheck && postcheck));
		assert.deepEqual(losses, []);
	});

	it('refuses to lower a quota', () => {
		assert.throws(() => raiseQuotaPlan(state, GiB, () => undefined), /No member .* below 1 GiB/);
	});
});
