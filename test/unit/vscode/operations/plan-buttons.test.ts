import assert from 'node:assert/strict';
import { mock } from 'node:test';
import { PlanButtons } from '../../../../src/vscode/operations/plan-buttons.ts';

describe('The buttons of a plan', () => {
	let pressed: string[];
	let buttons: PlanButtons;
	const tokens = () => buttons.shown(token => token).map(({ href }) => href);
	const button = (label: string, isRepeatable = false) => ({ label, isRepeatable, press: () => pressed.push(label) });
	function offered(...all: ReturnType<typeof button>[]) {
		buttons.offer(all);
		mock.timers.tick(1000);
		return tokens();
	}

	beforeEach(() => {
		mock.timers.enable({ apis: ['setTimeout'] });
		pressed = [];
		buttons = new PlanButtons(() => undefined);
	});
	afterEach(() => mock.timers.reset());

	it('answer a question once, and stay after one that only opens something', () => {
		const [run, cancel, open] = offered(button('run'), button('cancel'), button('open', true));
		assert.deepEqual(
			[open, run, run, cancel].map(token => buttons.press(token)),
			[true, true, false, false],
		);
		assert.deepEqual(pressed, ['open', 'run']);
	});

	it('leave the page when they are used', () => {
		const counts: number[] = [];
		buttons = new PlanButtons(() => counts.push(tokens().length));
		buttons.press(offered(button('run'))[0]);
		assert.deepEqual(counts, [1, 0]);
	});

	it('ignore guessed arguments, and the link of an earlier question', () => {
		const [earlier] = offered(button('run'));
		offered(button('run'));
		for (const token of [earlier, undefined, null, '', 0, '0', 'run', true, {}, tokens()]) {
			assert.equal(buttons.press(token), false);
		}
		assert.deepEqual(pressed, []);
	});

	it('have no link during a double click on the previous question', () => {
		const [unlock] = offered(button('unlock'));
		buttons.press(unlock);
		buttons.offer([button('run')]);
		mock.timers.tick(500);
		assert.deepEqual(tokens(), [undefined]);
		assert.equal(buttons.press(undefined), false);
		assert.deepEqual(pressed, ['unlock']);
	});
});
