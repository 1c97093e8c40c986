import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../../../src/base/node/write-file.ts';
import { allJournals } from '../../../../src/operations/run/plans.ts';
import { planOf } from '../../../support/plans.ts';
import { makeTempDir } from '../../../support/temp-dir.ts';

/** Writes a journal with a long second line in a process whose files end after one block. */
function writeWithSizeLimit(folder: string, title: string): string {
	const script = `
		const { createJournal } = await import('./src/operations/run/journals.ts');
		const journal = await createJournal(process.argv[1], JSON.parse(process.argv[2]), 1);
		await journal.write({ kind: 'before', at: 1, step: 's'.repeat(2000) });`;
	const node = [process.execPath, '--input-type=module', '-e', script, folder, JSON.stringify(planOf([], { title }))];
	return spawnSync('sh', ['-c', 'ulimit -f 1 && exec "$@"', 'sh', ...node], { encoding: 'utf8' }).stderr;
}

describe('A journal on a full disk', function () {
	this.timeout(60_000);

	it('fails if only a part of a line is written', () => {
		const folder = makeTempDir('full');
		assert.match(writeWithSizeLimit(folder, 'Compact'), /Cannot write to/);
		assert.equal(readdirSync(join(folder, 'plans')).length, 1);
	});

	it('is not created without its first line', () => {
		const folder = makeTempDir('full');
		assert.match(writeWithSizeLimit(folder, 'long'.repeat(500)), /Cannot write to/);
		assert.deepEqual(readdirSync(join(folder, 'plans')), []);
	});

	it('is ignored if an earlier version left it without its first line', async () => {
		const folder = makeTempDir('full');
		mkdirSync(join(folder, 'plans'));
		writeFileSync(join(folder, 'plans', 'empty.jsonl'), '');
		writeFileSync(join(folder, 'plans', 'cut.jsonl'), '{"format":1,"kind":"');
		assert.deepEqual(await allJournals(folder), []);
	});
});

describe('A new snapshot or journal', () => {
	it('does not replace a file that appears while it is written', async () => {
		const folder = makeTempDir('new');
		const path = join(folder, 'a.db');
		const saved = replaceFile(path, async () => writeFileSync(path, 'other'), { isNew: true });
		await assert.rejects(saved, /already exists/);
		assert.deepEqual([readFileSync(path, 'utf8'), readdirSync(folder)], ['other', ['a.db']]);
	});
});
