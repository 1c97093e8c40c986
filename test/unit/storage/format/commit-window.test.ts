import assert from 'node:assert/strict';
import { CommitWindow } from '../../../../src/storage/format/commit-window.ts';

const entry = (index: number, term = 1) => ({
	type: 'normal' as const,
	index,
	term,
	dataBytes: 3,
	request: { kind: 'put', fields: {}, keys: [new TextEncoder().encode(`key${index}`)] },
});

describe('the uncommitted end of a log', () => {
	it('contains the entries after the last commit, without replaced ones', () => {
		const window = new CommitWindow();
		[1, 2, 3].forEach(index => window.add(entry(index)));
		window.commit(2);
		[4, 5].forEach(index => window.add(entry(index)));
		window.add(entry(4, 2));
		assert.deepEqual(
			window.behind(2).map(({ index, term }) => [index, term]),
			[
				[3, 1],
				[4, 2],
			],
		);
		assert.deepEqual(
			window.behind(3).map(({ index }) => index),
			[4],
		);
	});

	it('keeps copies of a few keys per entry', () => {
		const window = new CommitWindow();
		const key = new Uint8Array(5000).fill(65);
		window.add({ ...entry(1), request: { kind: 'txn', fields: {}, keys: Array.from({ length: 100 }, () => key) } });
		key.fill(66);
		const [kept] = window.behind(0);
		assert.deepEqual([kept?.keys.length, kept?.keys[0]?.length, kept?.keys[0]?.[0]], [16, 1024, 65]);
	});

	it('is limited to ten thousand entries', () => {
		const window = new CommitWindow();
		for (let index = 1; index <= 12_000; index++) {
			window.add(entry(index));
		}
		assert.equal(window.behind(0).length, 10_000);
	});
});
