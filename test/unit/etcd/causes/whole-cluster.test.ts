import assert from 'node:assert/strict';
import { judgeRun } from '../../../../src/app/judge-at-once.ts';
import { defaultSettings } from '../../../../src/engine/check.ts';
import { failsEverywhere } from '../../../../src/kubernetes/analysis/workloads/instances.ts';
import type { Facts } from '../../../../src/model/facts.ts';
import { each, factsOf, metricsOf, now, samplesOf, silent } from '../../../support/facts.ts';

/** The cause if only the first `count` of three members were queried. */
function causeOf(count: number, overrides: Partial<Facts>, id: string) {
	const parts = Object.entries(factsOf(overrides)).map(([name, value]) => [
		name,
		Array.isArray(value) ? value.slice(0, count) : value,
	]);
	const options = { settings: defaultSettings, only: [] };
	const { report } = judgeRun({ facts: Object.fromEntries(parts), gaps: {} }, { name: '' }, options, now);
	const found = report.causes.find(({ cause }) => cause === id);
	assert.ok(found, report.causes.map(({ cause }) => cause).join());
	return found;
}

const late = [0, 1, 2].map(index => silent(index, 'deadline', 'No response within 5 s.'));

describe('The part of a cluster that was read', () => {
	it('is not "all members" that are being defragmented', () => {
		const samples = [...samplesOf(), { name: 'etcd_disk_defrag_inflight', labels: {}, value: 1 }];
		const busy = { statuses: late, metrics: each(index => metricsOf(samples, samples, index)) };
		const told = [1, 2, 3].map(count => causeOf(count, busy, 'etcd/defragmentation'));
		assert.deepEqual(
			told.map(({ because, impact }) => [because, impact]),
			[
				['m0 is being defragmented', 'redundancy'],
				['m0 and m1 are being defragmented', 'outage'],
				['all members are being defragmented', 'outage'],
			],
		);
	});

	it('is no majority of blocked databases', () => {
		const impacts = [1, 2].map(count => causeOf(count, { statuses: late }, 'etcd/database-blocked').impact);
		assert.deepEqual(impacts, ['redundancy', 'outage']);
	});

	it('is not "all members" that hang, if no member list is known', () => {
		const hanging = { statuses: late, memberLists: late, versions: late, metrics: late, peerConnections: [] };
		assert.match(causeOf(2, hanging, 'etcd/member-down').because, /^the 2 queried endpoints accept connections/);
	});

	it('does not have all API servers', () => {
		const { statuses, memberLists } = factsOf();
		const fail = (nodes: readonly string[], facts: Partial<Facts>) =>
			failsEverywhere('kube-apiserver', nodes, nodes, facts);
		assert.equal(fail(['cp1', 'cp2', 'cp3'], { statuses, memberLists }), true);
		assert.equal(fail(['cp1', 'cp2'], { statuses, memberLists }), false);
		const failure = { stage: 'deadline', message: 'The login timed out.' } as const;
		assert.equal(fail(['cp1', 'cp2'], { hosts: [{ name: 'cp3', failure }] }), false);
	});
});
