import assert from 'node:assert/strict';
import { classifyHistory, type HistoryState, type Lives } from '../../../src/model/history.ts';

const at = 1_800_000_000_000;
const ago = (seconds: number) => at - seconds * 1000;
const day = 86_400;

const cases: [string, HistoryState, Lives][] = [
	['a long life', 'steady', { now: 'working', ends: 0, lastStart: ago(day) }],
	['a first start', 'steady', { now: 'working', ends: 0, lastStart: ago(3) }],
	['a first start without work', 'starting', { now: 'running', ends: 0, lastStart: ago(3) }],
	['no work long after the start', 'down', { now: 'running', ends: 0, lastStart: ago(600) }],
	['one restart', 'back', { now: 'working', ends: 1, lastStart: ago(4) }],
	['an answer after silence', 'back', { now: 'working', ends: 0, wasDown: true }],
	['six short lives', 'crash-loop', { now: 'working', ends: 6, countedSince: ago(50), lastStart: ago(14) }],
	['a loop that has ended', 'steady', { now: 'working', ends: 6, countedSince: ago(100), lastStart: ago(60) }],
	['three restarts in a year', 'back', { now: 'working', ends: 3, countedSince: ago(365 * day), lastStart: ago(4) }],
	['many ends beside old peers', 'crash-loop', { now: 'working', ends: 40, countedSince: ago(day), lastStart: ago(4) }],
	['two ends while it was observed', 'crash-loop', { now: 'ended', ends: 2, endsSeen: 2, lastEnd: ago(1) }],
	['old ends of a stopped process', 'down', { now: 'ended', ends: 9, countedSince: ago(60) }],
	['a back-off', 'crash-loop', { now: 'ended', ends: 4, isBackingOff: true, lastEnd: ago(200) }],
	['a restart after a long life', 'back', { now: 'working', ends: 30, lastStart: ago(4), lastLifeMs: day * 1000 }],
	['an end every 3 minutes', 'crash-loop', { now: 'working', ends: 4, lastStart: ago(150), lastLifeMs: 180_000 }],
	['nothing', 'unknown', { now: 'unknown', ends: 0 }],
];

describe('history of a process', () => {
	for (const [title, state, lives] of cases) {
		it(`${title} is ${state}`, () => assert.equal(classifyHistory(lives, at).state, state));
	}

	it('counts the present life as a start', () => {
		assert.equal(classifyHistory({ now: 'working', ends: 2 }, at).starts, 3);
		assert.equal(classifyHistory({ now: 'ended', ends: 2 }, at).starts, 2);
	});
});
