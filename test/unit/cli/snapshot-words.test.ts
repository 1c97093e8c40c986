import assert from 'node:assert/strict';
import { runInProcess } from '../../support/run-in-process.ts';

describe('A word after "snapshot"', () => {
	const snapshot = (...words: readonly string[]) => runInProcess(['snapshot', ...words], '.');

	it('is not the name of a file, and the error names "snapshot save"', async () => {
		for (const [word, ...flags] of [
			['restor'],
			['status'],
			['backup.db'],
			['nightly', '--yes'],
			['a/b', '--dry-run'],
		]) {
			const { code, stderr } = await snapshot(word, ...flags);
			assert.equal(code, 2);
			assert.match(stderr, new RegExp(`Unknown command "snapshot ${word}".* use "snapshot save ${word}"`));
		}
	});

	it('is required, or the commands are listed', async () => {
		for (const words of [[], ['--output', 'a.db', '--yes'], ['--yes', 'a.db']]) {
			const { code, stderr } = await snapshot(...words);
			assert.equal(code, 2);
			assert.match(stderr, /^Usage: quorum snapshot [^]*^ +save /m);
		}
	});

	it('has its own unknown options refused', async () => {
		const { code, stderr } = await snapshot('list', '--formt', 'json');
		assert.equal(code, 2);
		assert.match(stderr, /unknown option '--formt'/);
	});

	it('is refused before any connection if the file exists', async () => {
		const { stderr } = await runInProcess(['snapshot', 'save', import.meta.filename, '--yes'], '.');
		assert.match(stderr, /already exists and was not overwritten/);
	});

	it('is a file if it follows "save"', async () => {
		// With this conflict, a save ends before it connects.
		assert.match((await snapshot('save', 'backup', '--output', 'other')).stderr, /not both/);
	});
});
