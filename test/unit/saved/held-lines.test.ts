import assert from 'node:assert/strict';
import { HeldLines } from '../../../src/saved/node/held-lines.ts';
import type { ListedFile } from '../../../src/saved/node/list-files.ts';
import { readHeld, type PlacedReading } from '../../../src/saved/node/read-placed.ts';
import { readObjects } from '../../../src/saved/objects/read-objects.ts';

describe('A list of very short lines', () => {
	it('is refused by the number of its lines, long before its size is too large', async function () {
		this.timeout(60_000);
		const batch = Array<string>(100_000).fill('- a');
		async function* endless(): AsyncGenerator<readonly string[]> {
			yield ['apiVersion: v1', 'kind: List', 'items:'];
			for (;;) yield batch;
		}
		using held = new HeldLines(endless());
		const file = { path: 'pods.yaml', place: { role: 'text' } } as ListedFile;
		const { skipped } = await readHeld(file, held, {} as PlacedReading);
		assert.deepEqual(skipped, ['Cannot read file pods.yaml: more than 10000000 lines']);
		assert.ok(held.lines.length < 11_000_000);
	});

	it('is refused by the number of its items, before any of them is parsed', () => {
		const text = `apiVersion: v1\nitems:\n${'- a\n'.repeat(600_000)}kind: List\n`;
		const { skipped } = readObjects(text, { file: 'pods.yaml', line: 1 });
		assert.deepEqual(skipped, ['pods.yaml:1: this list has more than 500000 items, and was not read.']);
	});
});
