import assert from 'node:assert/strict';
import { runInProcess } from '../../support/run-in-process.ts';

describe('A word after "snapshot"', () => {
	/** With this conflict, a save ends before it connects. */
	const stderrOf = async (...words: readonly string[]) =>
		(await runInProcess(['snapshot', '--output', 'other.db', ...words], '.')).stderr;

	it('is not the name of a file without --yes', async () => {
		for (const word of ['restor', 'status', 'restore']) {
			assert.match(await stderrOf(word), new RegExp(`Unknown command "snapshot ${word}"`));
		}
	});

	it('is a file in a script, with a warning', async () => {
		assert.match(await stderrOf('nightly', '--yes'), /Warning: .*Use "snapshot save nightly"[^]*not both/);
	});

	it('is refused before any connection if the file exists', async () => {
		const { stderr } = await runInProcess(['snapshot', 'save', import.meta.filename, '--yes'], '.');
		assert.match(stderr, /already exists and was not overwritten/);
	});

	it('is a file if it looks like a path, or follows "save"', async () => {
		assert.match(await stderrOf('backup.db'), /not both/);
		assert.match((await runInProcess(['snapshot', 'save', 'backup', '--output', 'other'], '.')).stderr, /not both/);
	});
});
