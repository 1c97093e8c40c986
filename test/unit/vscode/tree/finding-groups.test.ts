import assert from 'node:assert/strict';
import {
	extentOf,
	groupFindings,
	groupings,
	gradeGroup,
	topGroups,
} from '../../../../src/vscode/tree/finding-groups.ts';
import { makeBadge, urgentFindings, worstFirst } from '../../../../src/vscode/tree/urgent-clusters.ts';
import { clusterStateOf } from '../../../../src/vscode/clusters/cluster-state.ts';
import { nothingKnown } from '../../../../src/vscode/clusters/knowledge.ts';
import { runOf } from '../run-of.ts';
import { each, except, ids as memberIds, silent, statusOf } from '../../../support/facts.ts';
import { diagnosisOf } from '../../../support/polled-facts.ts';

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

const sortWorstFirst = (all: typeof runs, live = all) =>
	all
		.map(diagnosis => clusterStateOf({ ...nothingKnown, diagnosis, isLive: live.includes(diagnosis) }))
		.sort(worstFirst)
		.flatMap(({ run }) => run ?? []);

describe('The order of clusters', () => {
	const named = (key: string, facts) => {
		const run = diagnosisOf(facts);
		return { ...run, source: { ...run.source, key, name: key } };
	};
	const degraded = named('degraded', { statuses: except(half.statuses, 2, silent(2)) });
	const down = named('down', { alarms: each(() => [{ memberId: memberIds[0], alarm: 'NOSPACE' }]) });

	it('starts with the one whose writes fail, also if only another one is live', () => {
		for (const live of [[degraded, down], [degraded]]) {
			const sorted = sortWorstFirst([degraded, down], live);
			assert.deepEqual(ids(topGroups(sorted, 'cause', '')), ['down', 'degraded']);
			assert.match(makeBadge(sorted)?.tooltip ?? '', /^down: \d+ error.*; degraded: \d+ error/);
		}
	});
});

describe('Groups of findings', () => {
	it('are sorted by severity, and clusters keep their order', () => {
		assert.deepEqual(ids(groupFindings(runs, 'severity', 'quota-near-limit')), ['error', 'warning']);
		assert.deepEqual(ids(groupFindings(runs, 'cluster', 'quota-near-limit')), ['half', 'full']);
		assert.deepEqual(ids(groupFindings(runs, 'check', 'quota-near-limit')), ['etcd/quota-near-limit']);
	});

	it('have the scale of the cards: a dead member is red, and no improvement is', () => {
		const dead = runOf({
			key: 'dead',
			facts: {
				statuses: except(
					each(index => statusOf(index, { version: '3.6.5' })),
					2,
					silent(2),
				),
			},
		});
		const groups = groupFindings([dead], 'cause', '');
		const withDead = groups.find(({ found }) =>
			found.some(({ finding }) => finding.check === 'etcd/member-unreachable'),
		);
		assert.deepEqual([withDead.label, gradeGroup(withDead)], ['Act now', 'error']);
		assert.equal(gradeGroup(groups.find(({ label }) => label === 'Improvements')), 'info');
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

	it('are below their cluster if there are several, with IDs that differ', () => {
		const top = topGroups(sortWorstFirst(runs), 'severity', 'quota-near-limit');
		assert.deepEqual(
			top.map(group => [group.label, extentOf(group), ids([...(group.groups ?? [])])]),
			[
				['full', '1 error, 2 info', ['full/error']],
				['half', '1 warning, 2 info', ['half/warning']],
			],
		);
		assert.deepEqual(ids(topGroups(runs.slice(1), 'severity', 'quota-near-limit')), ['error']);
	});
});

describe('The badge', () => {
	const run = runOf({ key: 'full', facts: full });

	it('counts errors and warnings, but no info', () => {
		const old = runOf({ key: 'old', facts: { statuses: each(index => statusOf(index, { version: '3.6.5' })) } });
		const all = groupFindings([old], 'severity', '');
		assert.ok(ids(all).includes('info'));
		assert.ok(urgentFindings([old]).every(({ severity }) => severity !== 'info'));
		assert.equal(urgentFindings([run]).length, 1);
	});

	it('does not count the findings of opened files', () => {
		assert.deepEqual(urgentFindings([{ ...run, source: { ...run.source, kind: 'recording' } }]), []);
		assert.deepEqual(urgentFindings([{ ...run, source: { ...run.source, kind: 'kubernetes', key: 'backup:a' } }]), []);
	});
});
