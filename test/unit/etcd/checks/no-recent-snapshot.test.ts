import assert from 'node:assert/strict';
import check from '../../../../src/etcd/checks/storage/no-recent-snapshot.ts';
import { endpointTag } from '../../../../src/model/cluster-identity.ts';
import type { KnownSnapshot } from '../../../../src/model/facts.ts';
import {
	clusterId,
	endpoints,
	factsOf,
	isQuiet,
	now,
	onlyFinding,
	silent,
	unknownReason,
} from '../../../support/facts.ts';

function snapshotOf(hours: number, overrides: Partial<KnownSnapshot> = {}): KnownSnapshot {
	return {
		clusterId,
		file: `${hours}.db`,
		takenAt: now - hours * 3_600_000,
		sizeBytes: 3 * 1024 * 1024,
		state: 'good',
		...overrides,
	};
}

describe('etcd/no-recent-snapshot', () => {
	it('does not apply without saved snapshots', () => {
		isQuiet(check, factsOf(), 'notApplicable');
	});

	it('passes with a valid snapshot of the last day', () => {
		isQuiet(check, factsOf({ snapshots: [snapshotOf(200), snapshotOf(24)] }));
	});

	it('reports the age of the newest valid snapshot', () => {
		const snapshots = [
			snapshotOf(60),
			snapshotOf(25),
			snapshotOf(2, { state: 'changed' }),
			snapshotOf(1, { clusterId: '1' }),
		];
		const finding = onlyFinding(check, factsOf({ snapshots }));
		assert.equal(finding.severity, 'info');
		assert.match(finding.message, /25\.db.*is 25 hr old/);
	});

	it('reports that every file is missing', () => {
		const snapshots = [snapshotOf(1, { state: 'missing' }), snapshotOf(2, { state: 'changed' })];
		assert.match(onlyFinding(check, factsOf({ snapshots })).message, /2 snapshots/);
	});

	it('is unknown if there are only snapshots of other clusters', () => {
		const snapshots = [snapshotOf(1, { clusterId: '1' })];
		assert.match(unknownReason(check, factsOf({ snapshots })), /No snapshots of this cluster were saved/);
	});

	it('does not count the snapshots of another cluster with the same ID', () => {
		for (const other of [{ memberIds: ['ff'] }, { revision: 1e12 }]) {
			assert.match(
				onlyFinding(check, factsOf({ snapshots: [snapshotOf(1, other), snapshotOf(30)] })).message,
				/30\.db/,
			);
		}
		const savedAt = (url = '') => factsOf({ snapshots: [snapshotOf(1, { endpointTags: [endpointTag(url)] })] });
		assert.match(unknownReason(check, savedAt('http://127.0.0.1:1')), /saved from another address/);
		isQuiet(check, savedAt(endpoints[1]));
	});

	it('is unknown without the cluster ID', () => {
		const statuses = endpoints.map((_, index) => silent(index));
		assert.match(unknownReason(check, factsOf({ snapshots: [snapshotOf(1)], statuses })), /refused/);
	});
});
