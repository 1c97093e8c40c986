import assert from 'node:assert/strict';
import type { MemberDisk } from '../../../../src/model/disk-facts.ts';
import { compareDisks } from '../../../../src/storage/analysis/disk-comparison.ts';
import { databaseOf, diskOf, logOf, membersOf } from '../../../support/disks.ts';
import { clusterId, ids } from '../../../support/facts.ts';

describe('comparing the files of several members', () => {
	const at = (index: number, commitIndex: number, lastIndex = commitIndex, lastTerm = 3) =>
		diskOf(index, {
			log: logOf({ snapshotIndex: 500, commitIndex, lastIndex, lastTerm }),
			database: databaseOf({ consistentIndex: commitIndex - 5 }),
		});

	it('ranks them by committed index, then by term and last index', () => {
		const { ranked, best, clusterId: cluster } = compareDisks([at(0, 900), at(1, 1000, 1001, 3), at(2, 1000, 1000, 4)]);
		assert.deepEqual(
			ranked.map(({ document }) => document),
			['/disks/m2', '/disks/m1', '/disks/m0'],
		);
		assert.deepEqual(
			ranked.map(({ behind }) => behind),
			[0, 0, 100],
		);
		assert.equal(best?.document, '/disks/m2');
		assert.equal(cluster, clusterId);
	});

	it('counts entries in the database as committed', () => {
		const disk = diskOf(0, { log: logOf({ commitIndex: 990 }) });
		assert.equal(compareDisks([disk]).best?.committed, 1000);
	});

	it('ranks members that cannot be used for a recovery last, with the reason', () => {
		const removed = diskOf(0, { database: databaseOf({ removedMembers: [ids[0] ?? ''] }) });
		const learner = diskOf(1, { database: databaseOf({ members: membersOf(1) }) });
		const { log: _, ...withoutLog } = diskOf(2);
		const corrupt = diskOf(2, { database: databaseOf({ alarms: [{ memberId: ids[2] ?? '', alarm: 'CORRUPT' }] }) });
		const hole = diskOf(2, { log: logOf({ gapAfter: 5 }) });
		const written = diskOf(2, { isMixed: true });
		const kinds = [removed, learner, withoutLog, corrupt, hole, written].map(disk =>
			compareDisks([disk]).ranked[0]?.obstacles.map(({ kind }) => kind),
		);
		assert.deepEqual(kinds, [['removed'], ['not-a-voter'], ['no-log'], [], ['log-incomplete'], ['being-written']]);
		assert.equal(compareDisks([corrupt]).ranked[0]?.onlyAlone?.[0]?.kind, 'corrupt');
		const { ranked, best } = compareDisks([removed, at(1, 800)]);
		assert.equal(ranked[0]?.document, '/disks/m1');
		assert.equal(best?.document, '/disks/m1');
		assert.equal(compareDisks([removed]).best, undefined);
	});

	it('ignores a partially written last record', () => {
		const torn = { part: 'wal', file: 'a.wal', offset: 9, message: 'Cut off.', atEnd: true } as const;
		assert.deepEqual(compareDisks([diskOf(0, { damages: { count: 1, kept: [torn] } })]).ranked[0]?.obstacles, []);
	});

	it('reports members without files, and whether there is a majority', () => {
		const one = compareDisks([diskOf(0)]);
		assert.deepEqual([one.hasMajority, one.unseen.map(({ name }) => name)], [false, ['m1', 'm2']]);
		assert.equal(compareDisks([diskOf(0), diskOf(1)]).hasMajority, true);
		assert.equal(compareDisks([diskOf(0), diskOf(0)]).hasMajority, false);
		assert.equal(compareDisks([diskOf(0), diskOf(0)]).twice.length, 1);
	});

	/** Copies with the same letter have the same data. `-` ends before the difference, and `0` is empty. */
	function copiesOf(contents: string): MemberDisk[] {
		const letters = [...contents];
		return letters.map((own, index) => {
			const comparisons = letters.map((other, at) => ({
				document: `/disks/m${at}`,
				revision: 800,
				isSame: own === other || /[-0]/.test(own + other),
			}));
			const position = { '-': { revision: 750, consistentIndex: 950 }, '0': { revision: 0, compactRevision: -1 } }[own];
			const log = logOf(own === '-' ? { commitIndex: 950, lastIndex: 950 } : {});
			return diskOf(index, { database: databaseOf({ comparisons, ...position }), log });
		});
	}

	it('takes the copy that the majority agrees with, and leaves a tie to the user', () => {
		const outcomeOf = (contents: string): string | undefined => {
			const { best, sides } = compareDisks(copiesOf(contents));
			return (best?.document ?? sides?.join(' or '))?.replaceAll('/disks/', '');
		};
		assert.deepEqual(['abb', 'ab', 'ab-', 'abc', '00a', 'a-'].map(outcomeOf), [
			'm1',
			'm0 or m1',
			'm0 or m1',
			'm0 or m1 or m2',
			'm2',
			'm0',
		]);
		assert.equal(compareDisks(copiesOf('abb'), '/disks/m0').best?.document, '/disks/m0');
	});

	it('excludes members of another cluster', () => {
		const { ranked, clusterId: cluster } = compareDisks([
			diskOf(0),
			diskOf(1),
			diskOf(2, { clusterId: 'ffff', log: logOf({ commitIndex: 5000, lastIndex: 5000 }) }),
		]);
		assert.equal(cluster, clusterId);
		assert.deepEqual(
			ranked.at(-1)?.obstacles.map(({ kind }) => kind),
			['other-cluster'],
		);
		assert.ok(ranked.every(({ behind }) => behind === 0));
	});
});
