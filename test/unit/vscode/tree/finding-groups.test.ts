import assert from 'node:assert/strict';
import { extentOf, groupFindings, groupings } from '../../../../src/vscode/tree/finding-groups.ts';
import { runOf } from '../run-of.ts';
import { each, statusOf } from '../../../support/facts.ts';

const MiB = 1024 * 1024;
const quotaBytes = 100 * MiB;
const full = {
	statuses: each(index => statusOf(index, { quotaBytes, dbSizeBytes: 99 * MiB, dbSizeInUseBytes: 98 * MiB })),
};
const half = {
	statuses: each(index => statusOf(index, { quotaBytes, dbSizeBytes: 85 * MiB, dbSizeInUseBytes: 84 * MiB })),
};
const runs = [runOf({ key: 'half', facts: half }), runOf({ key: 'full', facts: full })];

const ids = (groups: ReturnType<typeof groupFindings>) => groups.map(({ id }) => id);

describe('Groups of findings', () => {
	it('are sorted by severity', () => {
		assert.deepEqual(ids(groupFindings(runs, 'severity', 'quota-near-limit')), ['error', 'warning']);
		assert.deepEqual(ids(groupFindings(runs, 'cluster', 'quota-near-limit')), ['full', 'half']);
		assert.deepEqual(ids(groupFindings(runs, 'check', 'quota-near-limit')), ['etcd/quota-near-limit']);
	});

	it('contain all findings without a filter', () => {
		for (const grouping of groupings) {
			const count = groupFindings(runs, grouping, '').reduce((sum, { found }) => sum + found.length, 0);
			const all = runs
				.flatMap(({ report }) => report.verdicts)
				.flatMap(({ verdict }) => (verdict.kind === 'failed' ? verdict.findings : []));
			assert.equal(count, all.length);
		}
	});

	it('contain the findings that match every word of the filter', () => {
		const found = groupFindings(runs, 'severity', 'FULL near-limit').flatMap(group => group.found);
		assert.equal(found.length, 3);
		assert.ok(found.every(({ run }) => run.source.name === 'full'));
		assert.deepEqual(groupFindings(runs, 'severity', 'full nothing-like-it'), []);
	});

	it('name the cluster of a cause if there are several clusters', () => {
		const [group] = groupFindings(runs, 'cluster', 'quota-near-limit');
		assert.ok(group);
		const cause = {
			cause: 'etcd/x',
			title: 'X',
			because: 'x',
			evidence: [],
			action: 'x',
			impact: 'writes',
			isFallback: false,
			explains: [],
			findings: [],
			alternatives: [],
		} as const;
		assert.equal(extentOf({ ...group, cause }, true), 'full: explains 3 findings');
		assert.equal(extentOf({ ...group, cause }, false), 'explains 3 findings');
		assert.equal(extentOf(group, true), '3 findings');
	});
});
