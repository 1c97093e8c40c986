import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { catalogOf, wordsOfSources } from '../../../../scripts/words.ts';

const read = (path: string) => readFileSync(path, 'utf8');
const { contributes } = JSON.parse(read('package.json'));
const commands: { command: string; title: string }[] = contributes.commands;

/** A title with its category, as in the palette. */
const withCategory = /(?:\*|["“])((?:Quorum|etcd)[:：] ?[A-Z\p{Script=Han}][^*"”\n]*)[*"”]/gu;
/** Settings emphasize only commands. */
const emphasized = /\*\*([^*\n]+)\*\*/g;

const namesIn = (texts: readonly string[], pattern: RegExp) =>
	texts.flatMap(text => [...text.matchAll(pattern)].map(([, name = '']) => name));

for (const language of ['English', 'Chinese']) {
	describe(`The ${language} texts`, () => {
		const isEnglish = language === 'English';
		const manifest: Record<string, string> = JSON.parse(
			read(isEnglish ? 'package.nls.json' : 'package.nls.zh-cn.json'),
		);
		const titles = new Set(commands.map(({ title }) => manifest[title.slice(1, -1)]?.replace(/…$/, '')));
		const isUnknown = (name: string) => !titles.has(name.replace(/^Quorum: |…$/g, ''));
		const pages = globSync(['README.md', 'docs/*.md', 'media/**/*.md']).filter(
			page => page.includes('.zh-cn.') !== isEnglish,
		);
		let texts: string[];

		before(function () {
			this.timeout(60_000);
			const sentences = isEnglish ? wordsOfSources().keys : Object.values(catalogOf());
			texts = [...Object.values(manifest), ...sentences, ...pages.map(read)];
		});

		it('name only commands that exist', () => {
			const settings = Object.entries(manifest).flatMap(([key, text]) => (key.startsWith('setting.') ? [text] : []));
			const names = [...namesIn(texts, withCategory), ...namesIn(settings, emphasized)];
			assert.ok(names.length > 0);
			assert.deepEqual(names.filter(isUnknown), []);
			assert.deepEqual(namesIn(settings, /\b(etcd: [A-Z]\w+ [A-Z]\w+)/g), []);
		});

		it('link only to commands that exist', () => {
			const views = Object.values<{ id: string }[]>(contributes.views).flat();
			const ids = new Set([...commands.map(({ command }) => command), ...views.map(({ id }) => `${id}.focus`)]);
			const links = namesIn(texts, /command:(quorum[\w.]*\w)/g);
			assert.ok(links.length > 0);
			assert.deepEqual(
				links.filter(id => !ids.has(id)),
				[],
			);
		});
	});
}
