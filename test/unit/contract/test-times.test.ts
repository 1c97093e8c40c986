import assert from 'node:assert/strict';
import { summarize } from '../../../scripts/run-suite.mjs';
import { describeTimes, withMeasured } from '../../../scripts/test-times.mjs';

const suite = { name: 'servers' };
const times = { servers: { a: 10, b: 20, c: 4, d: 8, gone: 5 }, other: { x: 1 } };
const resultsOf = (measured: Record<string, number>) =>
	Object.entries(measured).map(([name, seconds]) => ({
		job: { suite, name },
		seconds,
		passed: 1,
		skipped: 0,
		failures: [],
		retried: [],
	}));

describe('The recorded times of tests', () => {
	it('show a slow machine as one figure, and fail nothing', () => {
		const { lines, failed } = summarize([suite], resultsOf({ a: 30, b: 60, c: 12 }), { times });
		assert.equal(failed, false);
		assert.deepEqual(lines.slice(1), [
			'Slowest:',
			'    b: 60 s (3.0× 20 s)',
			'    a: 30 s (3.0× 10 s)',
			'    c: 12 s (3.0× 4 s)',
			'Most files took 3.0× their time in test/times.json.',
		]);
	});

	it('name a file that has grown more than the others, and a new slow one', () => {
		const lines = describeTimes(resultsOf({ a: 20, b: 40, c: 32, d: 16, slow: 15, quick: 1 }), times);
		assert.deepEqual(lines.slice(lines.indexOf('Grown beyond that:') + 1), [
			'    c: 32 s (8.0× 4 s)',
			'    slow: 15 s (no recorded time)',
		]);
	});

	it('are renewed only for the suites that ran', () => {
		assert.deepEqual(withMeasured(times, resultsOf({ a: 12.34, b: 0.1 })), { servers: { a: 12 }, other: { x: 1 } });
	});
});
