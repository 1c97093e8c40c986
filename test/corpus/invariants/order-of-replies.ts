import assert from 'node:assert/strict';
import { decideVerdict } from '../../../src/engine/verdict.ts';
import { Random } from '../../drills/random.ts';
import type { Invariant } from '../invariant.ts';
import { findPlainRun, judgeAgain } from '../judge-again.ts';

const replies = ['statuses', 'memberLists', 'metrics', 'pauses', 'serializableReads', 'linearizableReads', 'hosts'];

const findFirstCause = report => decideVerdict(report).firstLine.cause?.cause;

export const orderOfReplies: Invariant = {
	title: 'Another order of the members and hosts gives the same first cause',
	check(judged, count) {
		const run = findPlainRun(judged);
		const lists = Object.entries(run?.collected.facts ?? {}).filter(
			([name, list]) => replies.includes(name) && list.length > 1,
		);
		if (lists.length === 0) return;
		count('another order of replies');
		const shift = new Random(judged.name).pick([1, 2]);
		const rotated = lists.map(([name, list]) => {
			const at = Math.min(shift, list.length - 1);
			return [name, [...list.slice(at), ...list.slice(0, at)]];
		});
		const facts = { ...run.collected.facts, ...Object.fromEntries(rotated) };
		assert.equal(findFirstCause(judgeAgain(run, facts)), findFirstCause(run.report));
	},
};
