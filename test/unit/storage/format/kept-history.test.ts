import assert from 'node:assert/strict';
import { datedChanges } from '../../../../src/storage/format/dated-changes.ts';
import { loggedWrites } from '../../../../src/storage/format/logged-changes.ts';
import { readerOf } from '../../../../src/storage/format/reader.ts';
import { DamageLog } from '../../../../src/storage/format/damage.ts';
import { recordsOf } from '../../../../src/storage/format/wal/wal-record.ts';
import {
	backupBytes,
	backupHistory,
	compactedBytes,
	finished,
	walBytes,
	walName,
} from '../../../support/kubernetes-backup.ts';

describe('the history of the keys of an API server', () => {
	const truth = backupHistory();

	it('ends at the compaction without a WAL', () => {
		const { oldest, newest } = backupHistory(compactedBytes);
		assert.deepEqual([oldest, newest], [136, 136]);
	});

	it('has from the WAL what was compacted: each key with its value at each revision', () => {
		const history = backupHistory(compactedBytes, walBytes);
		assert.deepEqual([history.oldest, history.newest], [4, 136]);
		assert.deepEqual(history.names, truth.names);
		for (const name of truth.names) {
			for (let revision = history.oldest; revision <= history.newest; revision++) {
				const [expected, actual] = [truth, history].map(each => each.at(name, revision));
				assert.equal(actual?.modRevision, expected?.modRevision, `${name} at ${revision}`);
				assert.equal(actual?.createRevision, expected?.createRevision, `${name} at ${revision}`);
				assert.deepEqual(actual && Buffer.from(actual.value), expected && Buffer.from(expected.value));
			}
		}
	});

	it('dates changes also when the start of the WAL was purged', () => {
		const files = [{ name: walName, sequence: 0, firstIndex: 0, reader: readerOf(walBytes) }];
		const { writes } = finished(loggedWrites(files));
		for (let first = 1; first < 140; first += 7) {
			const dated = datedChanges(
				writes.filter(({ index }) => index >= first),
				name => truth.changes(name)[0]?.main,
			);
			assert.ok(dated.length > 0);
			for (const { change, revision } of dated) {
				const known = truth.changes(change.key).find(({ main }) => main === revision);
				assert.equal(known?.isTombstone, change.isDelete, `${change.key} at ${revision}, from entry ${first}`);
			}
		}
	});

	it('has the last write of the WAL if only the database shows that it was committed', () => {
		const read = (bytes: Uint8Array, consistentIndex?: number) =>
			finished(loggedWrites([{ name: walName, sequence: 0, firstIndex: 0, reader: readerOf(bytes) }], consistentIndex))
				.writes;
		const last = read(walBytes).findLast(write => 'offset' in write);
		const after = [...recordsOf(readerOf(walBytes), new DamageLog())].find(({ offset }) => offset > last.offset);
		const unflushed = walBytes.subarray(0, after.offset);
		const hasLast = (consistentIndex: number) => read(unflushed, consistentIndex).at(-1).index === last.index;
		assert.deepEqual([last.index - 1, last.index, last.index + 1].map(hasLast), [false, true, false]);
	});

	it('gives no write another revision or value, wherever the WAL ends before the database', () => {
		const ends = [...recordsOf(readerOf(walBytes), new DamageLog())].map(({ offset }) => offset);
		for (const end of ends.filter((_, index) => index % 5 === 0)) {
			for (const bytes of [backupBytes, compactedBytes]) {
				const history = backupHistory(bytes, walBytes.subarray(0, end));
				for (const name of history.names) {
					for (const { main } of history.changes(name).filter(({ main }) => main >= history.oldest)) {
						const [expected, actual] = [truth, history].map(each => each.at(name, main));
						const place = `${name} at ${main}, with ${end} bytes`;
						assert.equal(actual?.modRevision, expected?.modRevision, place);
						assert.deepEqual(actual && Buffer.from(actual.value), expected && Buffer.from(expected.value), place);
					}
					const kept = truth.at(name, history.oldest)?.modRevision;
					assert.equal(history.at(name, history.oldest)?.modRevision, kept, `${name}, with ${end} bytes`);
				}
			}
		}
	});

	it('leaves out what is before damage in the WAL, and all of a WAL that ends before the compaction', () => {
		const half = walBytes.length / 2;
		const damaged = backupHistory(compactedBytes, Buffer.from(walBytes).fill(0xff, half, half + 100));
		assert.ok(damaged.oldest > 50 && damaged.oldest <= 136, String(damaged.oldest));
		for (const name of truth.names) {
			const change = damaged.changes(name).find(({ main }) => main <= damaged.oldest);
			assert.equal(change?.isTombstone === false, truth.at(name, damaged.oldest) !== undefined, name);
		}
		assert.equal(backupHistory(compactedBytes, walBytes.subarray(0, half)).oldest, 136);
	});
});
