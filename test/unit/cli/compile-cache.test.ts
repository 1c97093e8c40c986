import assert from 'node:assert/strict';
import { chmodSync, globSync, mkdirSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../../scripts/setup/exec.mjs';
import { makeTempDir, removeTempDir } from '../../support/temp-dir.ts';

const module = join(import.meta.dirname, '..', '..', '..', 'src', 'cli', 'compile-cache.ts');

describe('the cache of compiled code', function () {
	this.timeout(20_000);
	let dir: string;
	beforeEach(() => {
		dir = makeTempDir('cache');
		writeBundle('one');
	});
	afterEach(() => removeTempDir(dir));

	const bundle = () => join(dir, 'bundle.cjs');
	const writeBundle = (word: string) =>
		writeFileSync(bundle(), `module.exports = { say: () => ${JSON.stringify(word)} };`);
	const folder = () => join(dir, 'quorum', 'code');
	const kept = () => globSync(join(folder(), '*', '*'));

	/** Output of the bundle in a separate process, which ends as the command line does. */
	async function say(before = ''): Promise<string> {
		const script = `${before}
			const { loadWithCompileCache } = require(${JSON.stringify(module)});
			console.log(loadWithCompileCache(() => require(${JSON.stringify(bundle())})).say());
			process.once('beforeExit', () => process.exit());`;
		const env = { ...process.env, XDG_CACHE_HOME: dir, LOCALAPPDATA: dir, NODE_COMPILE_CACHE: '' };
		return (await run(process.execPath, ['-e', script], { env })).trim();
	}

	it('is private to the user and reused while it is valid', async () => {
		assert.equal(await say(), 'one');
		const [first = ''] = kept();
		assert.equal(statSync(folder()).mode & 0o077, 0);
		const before = statSync(first).mtimeMs;
		assert.equal(await say(), 'one');
		assert.equal(statSync(first).mtimeMs, before, 'not written again');
	});

	it('is invalid after the source file changes', async () => {
		await say();
		writeBundle('two');
		assert.equal(await say(), 'two');
		assert.equal(kept().length, 1);
	});

	it('is kept for each chunk, which is loaded once', async () => {
		writeFileSync(join(dir, 'chunk.cjs'), 'let count = 0; module.exports = { next: () => ++count };');
		const next = `require('./chunk.cjs').next()`;
		writeFileSync(bundle(), `module.exports = { say: () => \`\${${next}} \${${next}}\` };`);
		assert.equal(await say(), '1 2');
		assert.equal(kept().length, 2);
	});

	it('has the functions that were not called while the module loaded', async () => {
		await say();
		const small = statSync(kept()[0]).size;
		const calls = Array.from({ length: 1000 }, (_, index) => `other(${index});`).join('');
		writeFileSync(bundle(), `module.exports = { say: () => 'one', later(other) { ${calls} } };`);
		await say();
		assert.ok(statSync(kept()[0]).size > small + 5000);
	});

	it('is rebuilt if it is damaged', async () => {
		await say();
		const [first = ''] = kept();
		const { size } = statSync(first);
		truncateSync(first, size >> 1);
		assert.equal(await say(), 'one');
		assert.equal(statSync(first).size, size);
	});

	it('is not used if others can write to it', async () => {
		mkdirSync(folder(), { recursive: true });
		chmodSync(folder(), 0o777);
		assert.equal(await say(), 'one');
		assert.deepEqual(kept(), []);
	});

	it('is not used if it belongs to another user', async () => {
		assert.equal(await say('const own = process.getuid(); process.getuid = () => own + 1;'), 'one');
		assert.deepEqual(kept(), []);
	});

	it('is optional if the home directory is not writable', async () => {
		writeFileSync(join(dir, 'quorum'), 'a file, where the folder should be');
		assert.equal(await say(), 'one');
	});
});
