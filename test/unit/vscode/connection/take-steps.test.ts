import assert from 'node:assert/strict';
import {
	away,
	back,
	takeFurtherSteps,
	takeSteps,
	type Left,
	type Place,
	type Step,
} from '../../../../src/vscode/connection/take-steps.ts';

type Draft = Readonly<Record<string, string>>;

/** Returns the given answers in order and records each call. */
function stepOf(
	name: string,
	answers: (string | Left)[],
	prompts: string[],
	applies = (_: Draft) => true,
): Step<Draft> {
	const ask = async (draft: Draft, { step, totalSteps }: Place) => {
		prompts.push(`${name} ${step}/${totalSteps} ${draft[name] ?? ''}`.trim());
		const answer = answers.shift() ?? away;
		return typeof answer === 'symbol' ? answer : { ...draft, [name]: answer };
	};
	return { applies, ask };
}

describe('Wizard steps', () => {
	it('are skipped if they do not apply', async () => {
		const prompts: string[] = [];
		const steps = [
			stepOf('a', ['x'], prompts),
			stepOf('b', ['never'], prompts, draft => draft['a'] === 'y'),
			stepOf('c', ['z'], prompts),
		];
		assert.deepEqual(await takeSteps('', steps, {}), { a: 'x', c: 'z' });
		assert.deepEqual(prompts, ['a 1/3', 'c 3/3']);
	});

	it('have a total that does not grow when an answer adds a step', async () => {
		const prompts: string[] = [];
		const steps = [
			stepOf('a', ['x'], prompts),
			stepOf('b', ['y'], prompts, draft => 'a' in draft),
			{ ...stepOf('c', ['z'], prompts, draft => 'b' in draft), isUncounted: true },
		];
		await takeSteps('', steps, {});
		assert.deepEqual(prompts, ['a 1/2', 'b 2/2', 'c 1/1']);
	});

	it('go back to the previous step and keep its answer', async () => {
		const prompts: string[] = [];
		const steps = [stepOf('a', ['x', 'y'], prompts), stepOf('b', [back, 'z'], prompts)];
		assert.deepEqual(await takeSteps('', steps, {}), { a: 'y', b: 'z' });
		assert.deepEqual(prompts, ['a 1/2', 'b 2/2', 'a 1/2 x', 'b 2/2']);
	});

	it('return to the question before them', async () => {
		assert.equal(await takeFurtherSteps('', [stepOf('a', ['x', back], []), stepOf('b', [back], [])], {}), back);
	});

	it('return undefined if the user cancels', async () => {
		assert.equal(await takeSteps('', [stepOf('a', ['x'], []), stepOf('b', [away], [])], {}), undefined);
	});
});
