import assert from 'node:assert/strict';
import { chmodSync, readdirSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const module = join(import.meta.dirname, '..', '..', '..', 'src', 'cli', 'kept-code.ts');

describe('the cache of compiled code', function () {
	this.timeout(20_000);
	let dir: string;
	beforeEach(() => {
		dir = makeTempDir('kept');
		writeBundle('one');
	});
	afterEach(() => removeTempDir(dir));

	const bundle = () => join(dir, 'bundle.cjs');
	const writeBundle = (word: string) =>
		writeFileSync(bundle(), `module.exports = { say: () => ${JSON.stringify(word)} };`);
	const kept = () => readdirSync(join(dir, 'quorum', 'code')).map(name => join(dir, 'quorum', 'code', name));

	/** Output of the bundle in a separate process. */
	async function say(): Promise<string> {
		const script = `
			import(${JSON.stringify(module)}).then(({ loadKept }) => console.log(loadKept(${JSON.stringify(bundle())}).say()));`;
		const env = { ...process.env, XDG_CACHE_HOME: dir, LOCALAPPDATA: dir };
		return (await run(process.execPath, ['-e', script], { env })).trim();
	}

	it('is private to the user and reused while it is valid', async () => {
		assert.equal(await say(), 'one');
		const [first = ''] = kept();
		assert.equal(statSync(first).mode & 0o077, 0);
		const before = statSync(first).mtimeMs;
		assert.equal(await say(), 'one');
		assert.equal(statSync(first).mtimeMs, before, 'not written again');
	});

	it('is invalid after the source file changes', async () => {
		await say();
		const before = kept();
		writeBundle('two');
		assert.equal(await say(), 'two');
		assert.equal(kept().length, 1);
		assert.notDeepEqual(kept(), before);
	});

	it('is kept for each chunk, which is loaded once, and deleted with the chunk', async () => {
		const writeWith = (chunk: string) => {
			writeFileSync(join(dir, chunk), 'let count = 0; module.exports = { next: () => ++count };');
			const next = `require('./${chunk}').next()`;
			writeFileSync(bundle(), `module.exports = { say: () => \`\${${next}} \${${next}}\` };`);
		};
		writeWith('first.cjs');
		assert.equal(await say(), '1 2');
		rmSync(join(dir, 'first.cjs'));
		writeWith('second.cjs');
		await say();
		assert.deepEqual(
			kept().map(path => basename(path).split('-')[0]),
			['bundle.cjs', 'second.cjs'],
		);
	});

	it('is rebuilt if it is damaged or writable by others', async () => {
		await say();
		const [first = ''] = kept();
		const { size } = statSync(first);
		truncateSync(first, size / 2);
		assert.equal(await say(), 'one');
		assert.equal(statSync(first).size, size);
		chmodSync(first, 0o666);
		assert.equal(await say(), 'one');
		assert.equal(statSync(first).mode & 0o022, 0);
	});

	it('is optional if the home directory is not writable', async () => {
		writeFileSync(join(dir, 'quorum'), 'a file, where the folder should be');
		assert.equal(await say(), 'one');
	});
});
