import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';

const read = (path: string): string => readFileSync(path, 'utf8');
const written = globSync('docs/*.md').filter(page => !/^Generated from /m.test(read(page)));
const pagesWith = (pattern: RegExp): string[] => written.filter(page => pattern.test(read(page)));

describe('The manual', () => {
	it('has its limits on one page', () => {
		assert.deepEqual(pagesWith(/^#+ Limits$/m), globSync('docs/limits.md'));
	});

	it('leaves exit codes to the page of the command line', () => {
		assert.deepEqual(pagesWith(/\bexit(?:s with| code(?: is)?) \d|\| exit code/i), []);
	});

	it('repeats in the README only figures from the table of figures', () => {
		const section = /^## Figures$([^]*?)^## /m.exec(read('README.md'))?.[1] ?? '';
		const table = read('docs/performance.md').match(/^\|.*/gm)?.join(' ') ?? '';
		const figuresIn = (text: string): string[] => text.replaceAll('\n  ', ' ').match(/[\w.]+ (?:ms|s|MiB)\b/g) ?? [];
		assert.ok(figuresIn(section).length > 0);
		assert.deepEqual(
			figuresIn(section).filter(figure => !figuresIn(table).includes(figure)),
			[],
		);
	});

	it('names the files and tags of this version', () => {
		const { version } = JSON.parse(read('package.json'));
		const named = (read('README.md') + read('docs/install.md')).match(/(?<=quorum[-:]|v)\d+\.\d+\.\d+/g);
		assert.deepEqual([...new Set(named)], [version]);
	});

	it('shows developers only paths that exist', () => {
		const text = read('docs/architecture.md') + read('CONTRIBUTING.md') + read('test/README.md');
		const paths = text.match(/(?<=`)[\w.-]+(?:\/[\w.-]+)+(?=\/?`)/g) ?? [];
		const isExample = (path: string) => /^out\/|^phases\/|my-/.test(path);
		const exists = (path: string) => ['', 'src/', 'node_modules/'].some(folder => existsSync(folder + path));
		assert.ok(paths.length > 50);
		assert.deepEqual(
			paths.filter(path => !isExample(path) && !exists(path)),
			[],
		);
	});
});
