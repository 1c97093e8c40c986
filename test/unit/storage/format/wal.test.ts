import assert from 'node:assert/strict';
import { DamageLog } from '../../../../src/storage/format/damage.ts';
import { readerOf } from '../../../../src/storage/format/reader.ts';
import { readSnap } from '../../../../src/storage/format/snap-file.ts';
import { parseWalName, walItems, type WalDamage, type WalItem } from '../../../../src/storage/format/wal/wal-log.ts';
import { recordsOf } from '../../../../src/storage/format/wal/wal-record.ts';
import { WalSummary } from '../../../../src/storage/format/wal/wal-summary.ts';
import { diskFixture } from '../../../support/disk-fixture.ts';

function read(...files: readonly Uint8Array[]): { items: WalItem[]; damages: WalDamage[]; summary: WalSummary } {
	const damages: WalDamage[] = [];
	const summary = new WalSummary();
	const named = files.map((bytes, sequence) => ({
		name: `${sequence}.wal`,
		sequence,
		firstIndex: 0,
		reader: readerOf(bytes),
	}));
	const items = [...walItems(named, damage => damages.push(damage))];
	items.forEach(item => summary.add(item));
	return { items, damages, summary };
}

const entry = (index: number, term: number): WalItem => ({
	file: 'a',
	offset: 0,
	isIntact: true,
	type: 'entry',
	entry: { type: 'normal', index, term, dataBytes: 0 },
});

describe('a write-ahead log', () => {
	it('is read to its end', () => {
		const { damages, summary } = read(diskFixture('.wal'));
		assert.deepEqual(damages, []);
		assert.deepEqual([summary.firstIndex, summary.lastIndex, summary.state?.commit], [1, 80, 80]);
		assert.equal(summary.snapshot?.index, 0x3d);
	});

	it('is damaged if it is empty', () => {
		for (const bytes of [Buffer.alloc(0), Buffer.alloc(4096)]) {
			const { damages } = read(bytes);
			assert.match(damages.map(({ message }) => message).join(), /The file contains no records\. Every valid/);
		}
	});

	it('reports a record with a wrong checksum once and continues', () => {
		const bytes = diskFixture('.wal');
		const at = bytes.indexOf('/registry/pods/default/p7');
		bytes[at] = 0x2e;
		const { damages, summary } = read(bytes);
		assert.equal(damages.length, 1);
		assert.equal(damages[0]?.message, 'The checksum of a record is wrong.');
		assert.ok((damages[0]?.offset ?? 0) < at && (damages[0]?.offset ?? 0) > at - 200);
		assert.equal(summary.lastIndex, 80);
	});

	it('detects a record with a sector that was never written', () => {
		const bytes = diskFixture('.wal');
		const at = bytes.indexOf('xxxxxxxx');
		const sector = Math.ceil(at / 512) * 512;
		bytes.fill(0, sector, sector + 512);
		const { damages } = read(bytes);
		assert.match(damages[0]?.message ?? '', /A record is incomplete: the machine stopped/);
	});

	it('ends at a record that is longer than the file', () => {
		const bytes = diskFixture('.wal');
		const records = [...recordsOf(readerOf(bytes), new DamageLog())];
		const { offset } = records.at(-1) ?? { offset: 0 };
		const { items, damages } = read(bytes.subarray(0, offset + 20));
		assert.equal(items.length, records.length - 1);
		assert.equal(damages[0]?.offset, offset);
	});

	it('reports a file that does not continue the previous one', () => {
		const { damages } = read(diskFixture('.wal'), diskFixture('.wal'));
		assert.deepEqual(
			damages.map(({ file, message }) => [file, message]),
			[['1.wal', 'The file does not continue the previous WAL file: the checksums do not match.']],
		);
	});

	it('counts entries that a new leader replaced', () => {
		const summary = new WalSummary();
		[entry(1, 1), entry(2, 1), entry(3, 1), entry(2, 2)].forEach(item => summary.add(item));
		assert.deepEqual([summary.lastIndex, summary.lastTerm, summary.gapAfter], [2, 2, undefined]);
		assert.deepEqual(
			[[0, 1] as const, [1, 2] as const, [2, 3] as const, [3, 2] as const].map(([at, index]) =>
				summary.isReplaced(at, index),
			),
			[false, true, true, false],
		);
	});

	it('reports missing entries unless a snapshot contains them', () => {
		const gap = new WalSummary();
		[entry(1, 1), entry(5, 1)].forEach(item => gap.add(item));
		assert.equal(gap.gapAfter, 1);
		const filled = new WalSummary();
		const place = { file: 'a', offset: 0, isIntact: true };
		[entry(1, 1), { ...place, type: 'snapshot', snapshot: { index: 4, term: 1 } } as const, entry(5, 1)].forEach(item =>
			filled.add(item),
		);
		assert.equal(filled.gapAfter, undefined);
	});

	it('is recognized by its name', () => {
		assert.deepEqual(parseWalName('000000000000000a-00000000000000ff.wal'), { sequence: 10, firstIndex: 255 });
		assert.equal(parseWalName('0.tmp'), undefined);
	});
});

describe('a snapshot of the log', () => {
	it('contains its position in the log', () => {
		const damages = new DamageLog();
		const snap = readSnap(readerOf(diskFixture('.snap')), damages);
		assert.deepEqual([snap?.index, snap?.term, snap?.confState?.voters], [0x3d, 2, ['7a811c30d3b38310']]);
		assert.equal(damages.count, 0);
	});

	it('is damaged if it was changed', () => {
		const bytes = diskFixture('.snap');
		bytes[bytes.length - 200] = 0x7f;
		const damages = new DamageLog();
		readSnap(readerOf(bytes), damages);
		assert.equal(damages.count, 1);
	});
});
