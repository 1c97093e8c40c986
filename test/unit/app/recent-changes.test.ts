import assert from 'node:assert/strict';
import type { Change, LeadSource, Part } from '../../../src/app/leads/lead-source.ts';
import { memberSource } from '../../../src/app/leads/sources/members.ts';
import { findTrouble } from '../../../src/app/leads/trouble.ts';
import { describeChange, findRecentChanges } from '../../../src/app/recent-changes.ts';
import { each, factsOf, metricsOf, now, samplesOf } from '../../support/facts.ts';

const ago = (seconds: number) => now - seconds * 1000;
const server: Part = { component: 'kube-apiserver', node: 'cp3', layer: 'api-server', since: ago(7200) };
const file = (name: string, seconds: number, more: Partial<Change> = {}): Change => ({
	kind: 'file',
	name,
	node: 'cp3',
	at: ago(seconds),
	...more,
});
const start = (name: string, node: string, seconds: number): Change => ({
	kind: 'start',
	name,
	node,
	at: ago(seconds),
	components: [name],
});

function list(source: LeadSource, facts = factsOf()): string[] {
	return findRecentChanges(facts, findTrouble(facts, [], [source]), [source]).map(change =>
		describeChange(change, now),
	);
}

const before = (...changes: Change[]) =>
	list({ findParts: () => [server], readSheets: () => [], listChanges: () => changes });

describe('recent changes', () => {
	it('are empty for a cluster that has run for a day', () => {
		assert.deepEqual(list(memberSource), []);
	});

	it('include a restart, but no compaction and no old start', () => {
		const metrics = each(index => {
			const samples = samplesOf({
				process_start_time_seconds: now / 1000 - (index === 1 ? 300 : 2400),
				etcd_debugging_mvcc_db_compaction_last: now / 1000 - 20,
			});
			return metricsOf(samples, samples, index);
		});
		assert.deepEqual(list(memberSource, factsOf({ metrics })), ['etcd on m1 started 5 min ago']);
	});

	it('are those before the trouble began, not those before the run', () => {
		assert.deepEqual(before(file('/a', 60), file('/b', 7230), file('/c', 9000)), ['/b on cp3 changed 2 hr ago']);
	});

	it('have files first, and join what was changed together', () => {
		const webhook: Change = { kind: 'object', name: 'Webhook/w', at: ago(7201), by: 'helm' };
		const files = ['cp2', 'cp3'].flatMap(node => [file('/a', 7260, { node }), file('/b', 7262, { node })]);
		assert.deepEqual(before(webhook, ...files), [
			'/a and /b on cp2 and cp3 changed 2 hr ago',
			'helm changed Webhook/w 2 hr ago',
		]);
	});

	it('leave out starts that are effects', () => {
		const starts = [start('kube-apiserver', 'cp3', 7205), start('kubelet', 'cp3', 7205), start('etcd', 'cp1', 30)];
		assert.deepEqual(before(file('/a', 7210), ...starts, start('etcd', 'cp2', 7203)), [
			'/a on cp3 changed 2 hr ago',
			'etcd on cp2 started 2 hr ago',
		]);
	});

	it('have the last change of the broken component, which can take effect much later', () => {
		const own = file('/manifest', 36_000, { components: ['kube-apiserver'] });
		const boot: Change = { kind: 'boot', name: '', node: 'cp3', at: ago(7230) };
		assert.deepEqual(before(own, file('/other', 36_000), boot), [
			'/manifest on cp3 changed 10 hr ago',
			'cp3 booted 2 hr ago',
		]);
	});
});
