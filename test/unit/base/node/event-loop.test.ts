import assert from 'node:assert/strict';
import { sliceMs, finish, inTurn, yieldToEventLoop } from '../../../../src/base/node/yielding.ts';

describe('yielding to the event loop', () => {
	it('runs other work between steps and returns the result', async () => {
		const turns = turnsOfOthers();
		const result = await finish(steps(4, sliceMs + 5), undefined, 1);
		assert.equal(result, 4);
		assert.ok(turns.end() >= 3);
	});

	it('throws if it is canceled', async () => {
		const abort = new AbortController();
		setImmediate(() => abort.abort());
		await assert.rejects(finish(steps(100, sliceMs + 1), abort.signal, 1), { name: 'AbortError' });
	});

	it('continues only one of the jobs that wait in each turn', async () => {
		const turns = turnsOfOthers();
		const seen = await Promise.all([1, 2, 3].map(() => yieldToEventLoop().then(turns.count)));
		turns.end();
		assert.equal(new Set(seen).size, 3);
	});

	it('runs concurrent jobs in sequence, also after a failure', async () => {
		const turns = turnsOfOthers();
		const seen: number[] = [];
		const works = [1, 2, 3].map(each =>
			inTurn(() => {
				seen.push(turns.count());
				if (each === 2) {
					throw new Error('no JSON');
				}
			}),
		);
		const ends = await Promise.allSettled(works);
		assert.deepEqual(
			ends.map(({ status }) => status),
			['fulfilled', 'rejected', 'fulfilled'],
		);
		assert.equal(new Set(seen).size, 3);
		turns.end();
	});
});

function* steps(count: number, ms: number): Generator<void, number> {
	for (let step = 0; step < count; step++) {
		for (const until = performance.now() + ms; performance.now() < until;);
		yield;
	}
	return count;
}

/** Counts how often other work can run. */
function turnsOfOthers(): { count(): number; end(): number } {
	let turns = 0;
	const look = () => {
		turns++;
		next = setImmediate(look);
	};
	let next = setImmediate(look);
	return {
		count: () => turns,
		end() {
			clearImmediate(next);
			return turns;
		},
	};
}
