import assert from 'node:assert/strict';
import { summaryInWords } from '../../../src/vscode/ui/words-of.ts';
import { each, silent, statusOf } from '../../support/facts.ts';
import { runOf } from './run-of.ts';

const refusals = [0, 1, 2].map(index => silent(index, 'etcd', 'The file does not tell it.', 'omitted'));
const unseen = runOf({ key: 'unseen', facts: { statuses: refusals, memberLists: refusals, health: refusals } }).report;
const full = runOf({
	key: 'full',
	facts: { statuses: each(i => statusOf(i, { quotaBytes: 100, dbSizeBytes: 99 })) },
}).report;

describe('The summary of a report', () => {
	it('never says healthy if no member responded', () => {
		assert.match(summaryInWords(unseen), /member.*checks unknown/);
	});

	it('includes unknown results', () => {
		const { verdicts } = full;
		const report = {
			...full,
			verdicts: [...verdicts, { check: 'x', verdict: { kind: 'unknown', missing: [], reason: '' } as const }],
		};
		const count = report.verdicts.filter(({ verdict }) => verdict.kind === 'unknown').length;
		assert.match(summaryInWords(report), new RegExp(`errors?.*, ${count} checks unknown$`));
	});
});
