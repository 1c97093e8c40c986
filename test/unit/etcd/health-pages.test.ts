import assert from 'node:assert/strict';
import { judgeRun } from '../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../src/engine/check.ts';
import { now, silent } from '../../support/facts.ts';
import { pagesOf, well } from '../../support/polled-facts.ts';

function judge(pages) {
	const options = { settings: defaultSettings, only: ['etcd/member-unreachable'] };
	const { state, verdicts } = judgeRun({ facts: pagesOf(pages, now), gaps: {} }, { name: '' }, options, now).report;
	return { state, verdict: verdicts[0].verdict.kind };
}

describe('A diagnosis with health pages but no statuses', () => {
	it('reports a member whose page does not respond, and counts the others', () => {
		const state = { reads: 'work', writes: 'unknown', windowMs: 0, members: 3, healthy: 2, tolerates: 0 };
		assert.deepEqual(judge([well, well, silent(2)]), { state, verdict: 'failed' });
	});

	it('claims nothing about clients if all pages are well, or if a tunnel failed', () => {
		for (const last of [well, silent(2, 'etcd', 'The tunnel failed.', 'omitted')]) {
			assert.deepEqual(judge([well, well, last]), { state: undefined, verdict: 'unknown' });
		}
	});
});
