import assert from 'node:assert/strict';
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../../../scripts/setup/paths.mjs';

const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const withoutCodeBlocks = (text: string): string => text.replace(/^ *```[^]*?^ *```/gm, '');

/** The targets of links and pictures, without those that have a scheme. */
function relativeLinks(text: string): string[] {
	const prose = withoutCodeBlocks(text).replace(/`[^`\n]*`/g, '');
	const targets = [...prose.matchAll(/(?<=\]\(|^\[[^\]\n]+\]: )[^)\s]+/gm)].map(([target]) => target);
	return targets.filter(target => !/^[a-z]+:/.test(target));
}

/** The anchors that GitHub gives to headings. */
function anchors(text: string): string[] {
	return [...withoutCodeBlocks(text).matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) =>
		heading
			.toLowerCase()
			.replace(/[^\p{L}\p{N} _-]/gu, '')
			.replaceAll(' ', '-'),
	);
}

function brokenLinks(page: string, text: string): string[] {
	const known = new Map([['', anchors(text)]]);
	return relativeLinks(text).filter(link => {
		const [file = '', anchor] = decodeURI(link).split('#');
		const target = join(dirname(page), file);
		if (!existsSync(join(root, target))) {
			return true;
		}
		if (anchor !== undefined && !known.has(file)) {
			known.set(file, anchors(read(target)));
		}
		return anchor !== undefined && !known.get(file)?.includes(anchor);
	});
}

describe('Links of the documentation', () => {
	it('lead to files and headings that exist', () => {
		const patterns = ['*.md', '{agent-plugin,bench,docs,media,scripts}/**/*.md', 'test/{,*/}README.md'];
		const pages = globSync(patterns, { cwd: root });
		assert.ok(pages.includes('README.md'));
		const broken = pages.flatMap(page => brokenLinks(page, read(page)).map(link => `${page}: ${link}`));
		assert.deepEqual(broken, []);
	});

	it('lead from the README to every page', () => {
		const links = relativeLinks(read('README.md'));
		const unlisted = globSync('*.md', { cwd: join(root, 'docs') }).filter(page => !links.includes(`docs/${page}`));
		assert.deepEqual(unlisted, []);
	});

	it('count as broken if the file or heading is missing, but not in code', () => {
		const text = [
			'## The `start` method',
			'[a](#the-start-method) [b](cli.md#quorum-lint) [c](https://etcd.io/) `[d](code.md)`',
			'```sh\n# comment\n[e](block.md)\n```',
			'![f](missing.png) [g](cli.md#missing) [h](#comment)',
			'[i]: missing.md',
		].join('\n');
		assert.deepEqual(brokenLinks('docs/page.md', text), ['missing.png', 'cli.md#missing', '#comment', 'missing.md']);
	});
});
