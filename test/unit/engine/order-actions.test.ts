import assert from 'node:assert/strict';
import { orderActions } from '../../../src/engine/order-actions.ts';
import type { ActionStep, Vote } from '../../../src/model/action.ts';

const member = (index: number) => ({ id: `${index}`, name: `m${index}`, endpoint: '' });
const step = (kind: ActionStep['kind'], effect: ActionStep['effect'], ...indexes: number[]): ActionStep => ({
	kind,
	text: '',
	effect,
	members: indexes.map(member),
});
const start = (...indexes: number[]) => ({ steps: [step('start', 'restores', ...indexes)] });
const restart = (...indexes: number[]) => ({ steps: [step('restart', 'interrupts', ...indexes)] });

/** The last `missing` voters have this state. */
const votes = (count: number, missing = 0, state: Vote['state'] = 'down'): Vote[] =>
	Array.from({ length: count }, (_, index) => ({ ...member(index), state: index < count - missing ? 'votes' : state }));

/** `!` marks a warning. */
const ordered = (...args: Parameters<typeof orderActions>) =>
	orderActions(...args)
		.map(({ steps }) =>
			steps.map(each => `${each.kind} ${each.members?.map(({ id }) => id)}${each.warning ? '!' : ''}`),
		)
		.map(steps => steps.join(', '))
		.join('; ');

describe('The order of actions', () => {
	for (const [count, down, expected] of [
		[1, 0, 'restart 0!'],
		[2, 0, 'restart 0!'],
		[2, 1, 'start 1; restart 0'],
		[3, 0, 'restart 0'],
		[3, 1, 'start 2; wait 2, restart 0'],
		[3, 2, 'start 1,2; restart 0'],
		[4, 0, 'restart 0'],
		[4, 1, 'start 3; wait 3, restart 0'],
		[5, 0, 'restart 0'],
		[5, 1, 'start 4; restart 0'],
		[5, 2, 'start 3,4; wait 3,4, restart 0'],
	] as const) {
		it(`with ${down} of ${count} voters down is: ${expected}`, () => {
			const missing = Array.from({ length: down }, (_, index) => count - down + index);
			const actions = down === 0 ? [restart(0)] : [restart(0), start(...missing)];
			assert.equal(ordered(actions, votes(count, down)), expected);
		});
	}

	it('waits for a voter that no action brings back, or that was not seen', () => {
		assert.equal(ordered([restart(0)], votes(3, 1)), 'wait 2, restart 0');
		assert.equal(ordered([restart(0)], votes(3, 2, 'unknown')), 'wait 1,2, restart 0');
	});

	it('lets a voter that is down, and a learner, restart at any time', () => {
		assert.equal(ordered([restart(0), restart(2)], votes(3, 1)), 'restart 2; wait 2, restart 0');
		assert.equal(ordered([restart(7)], votes(1)), 'restart 7');
	});

	it('counts the members that the action itself has stopped', () => {
		const steps = [step('stop', 'stops', 0), step('restart', 'interrupts', 1)];
		assert.equal(ordered([{ steps }], votes(3)), 'stop 0, restart 1!');
		assert.equal(ordered([{ steps }], votes(5)), 'stop 0, restart 1');
	});

	it('warns at each step that interrupts the only voter', () => {
		const steps = [step('plan', 'interrupts', 0), step('restart', 'interrupts', 0)];
		assert.equal(ordered([{ steps }], votes(1)), 'plan 0!, restart 0!');
	});

	it('starts a voter before a plan that needs all of them', () => {
		const replace = { steps: [{ ...step('plan', 'interrupts', 3), needsAllVoters: true }] };
		assert.equal(ordered([replace, start(4)], votes(5, 2)), 'start 4; plan 3');
	});

	it('stays as it is if nothing is interrupted', () => {
		assert.equal(ordered([{ steps: [step('manual', undefined, 0)] }, start(2)], votes(3, 1)), 'manual 0; start 2');
	});
});
