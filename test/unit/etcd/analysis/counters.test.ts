import assert from 'node:assert/strict';
import {
	increaseOf,
	increasesOf,
	seriesKey,
	lastingValue,
	metricValue,
	uptimeMs,
	watched,
} from '../../../../src/etcd/analysis/counters.ts';
import type { MetricsWindow, Sample } from '../../../../src/model/facts.ts';
import type { Outcome } from '../../../../src/model/finding.ts';
import type { Answered } from '../../../../src/model/reply.ts';
import { answering, metricsOf, now, samplesOf } from '../../../support/facts.ts';
import { restarted } from '../../../support/metrics-page.ts';

const counter = (value: number, labels: Sample['labels'] = {}): Sample => ({ name: 'c', labels, value });
const reply = (first: readonly Sample[], second?: readonly Sample[]): Answered<MetricsWindow> => ({
	endpoint: 'http://a:2379',
	answer: metricsOf(first, second),
});

/** Yielded values and the result of a generator. */
function drain<T>(steps: Generator<Outcome, T>): { outcomes: Outcome[]; value: T } {
	const outcomes: Outcome[] = [];
	for (let step = steps.next(); ; step = steps.next()) {
		if (step.done) {
			return { outcomes, value: step.value };
		}
		outcomes.push(step.value);
	}
}

describe('counters', () => {
	it('increase by label set; a new one started at 0', () => {
		const first = [counter(5, { To: 'a' }), counter(7, { To: 'b' })];
		const second = [counter(9, { To: 'a' }), counter(7, { To: 'b' }), counter(2, { To: 'c' })];
		assert.deepEqual(increasesOf({ first, second }, 'c'), [counter(4, { To: 'a' }), counter(2, { To: 'c' })]);
		assert.equal(increaseOf({ first, second }, 'c'), 6);
		assert.equal(increaseOf({ first: [], second: [] }, 'c'), 0);
	});

	it('are only compared without a restart between the samples', () => {
		const complete = watched([answering(0, metricsOf(samplesOf(), samplesOf()))]);
		assert.equal(drain(complete).value[0]?.seconds, 10);
		const afterRestart = drain(watched([answering(0, metricsOf(samplesOf(), samplesOf(restarted)))]));
		assert.equal(afterRestart.value.length, 0);
		assert.match(JSON.stringify(afterRestart.outcomes), /restarted/);
		const once = drain(watched([answering(0, metricsOf(samplesOf(), undefined))]));
		assert.equal(once.value.length, 0);
		assert.match(JSON.stringify(once.outcomes), /sampled.*once/);
	});

	it('are unknown, not zero, if they are missing', () => {
		assert.deepEqual(drain(metricValue(reply([counter(0)]), 'c')), { outcomes: [], value: 0 });
		const absent = drain(metricValue(reply([counter(0)]), 'd'));
		assert.equal(absent.value, undefined);
		assert.match(JSON.stringify(absent.outcomes), /do not include/);
	});

	it('use the lower of two samples; a single high one is unknown', () => {
		assert.equal(drain(lastingValue(reply([counter(9)], [counter(3)]), 'c', 5)).value, 3);
		assert.deepEqual(drain(lastingValue(reply([counter(4)]), 'c', 5)), { outcomes: [], value: undefined });
		assert.match(JSON.stringify(drain(lastingValue(reply([counter(9)]), 'c', 5)).outcomes), /c is 9/);
	});

	it('have existed since the start of their process', () => {
		assert.equal(uptimeMs(samplesOf(), now), 86_400_000);
		assert.equal(uptimeMs([], now), undefined);
	});

	it('match labels in any order', () => {
		assert.equal(seriesKey({ a: '1', b: '2' }), seriesKey({ b: '2', a: '1' }));
	});
});
