import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { catalogOf, problemsOfWords, wordsOfSources } from '../../../../scripts/words.ts';
import { setTranslations } from '../../../../src/base/localize.ts';
import { checks } from '../../../../src/etcd/checks/index.ts';
import { renderRemedy, type Remedy } from '../../../../src/procedures/remedy.ts';
import { installations } from '../../../support/installations.ts';

/** What a remedy asks the catalog for, on any installation. */
function listSentences(remedy: Remedy): string[] {
	const asked = new Set<string>();
	setTranslations(new Proxy({}, { get: (_catalog, sentence) => void asked.add(String(sentence)) }));
	try {
		Object.values(installations).forEach(each => renderRemedy(remedy, each));
	} finally {
		setTranslations({});
	}
	return [...asked].filter(sentence => sentence !== '');
}

const wordsIn = (path: string) => JSON.parse(readFileSync(path, 'utf8')) as Record<string, string>;
const linksIn = (text: string | undefined) => (text?.match(/command:[\w.]+|`[^`]+`/g) ?? []).sort();

/** Sentences without translatable words. */
const wordless = /^(ID|learner|leader|follower|kubelet|API server|(\W|\d)*|(etcd|\W|\d)+)$/;

describe('The Chinese translations', () => {
	it('can contain every sentence of the sources', () => {
		assert.deepEqual(problemsOfWords(), []);
	});

	it('contain all texts of the checks', () => {
		const { keys } = wordsOfSources();
		const texts = checks.flatMap(({ title, remedy, params }) => [
			...[title, ...listSentences(remedy)],
			...Object.values(params).flatMap(({ description, source }) => [description, source]),
		]);
		assert.ok(texts.length > 150);
		assert.deepEqual(
			texts.filter(sentence => !keys.has(sentence)),
			[],
		);
	});

	it('are Chinese and keep flags and code', () => {
		const kept = (text: string) => (text.match(/--[a-z][\w-]+|`[^`]+`|https?:\/\/\S*[\w/]/g) ?? []).sort();
		for (const [english, chinese] of Object.entries(catalogOf())) {
			assert.ok(/\p{Script=Han}/u.test(chinese) || wordless.test(chinese), chinese);
			assert.deepEqual(kept(chinese), kept(english), chinese);
		}
	});
});

describe('The Chinese translations of the manifest', () => {
	const [english, chinese] = [wordsIn('package.nls.json'), wordsIn('package.nls.zh-cn.json')];

	it('exist only for existing texts', () => {
		assert.deepEqual(
			Object.keys(chinese).filter(key => !Object.hasOwn(english, key)),
			[],
		);
	});

	it('keep links and code', () => {
		for (const [key, text] of Object.entries(chinese)) {
			assert.deepEqual(linksIn(text), linksIn(english[key]), key);
		}
	});
});

describe('The pages of the walkthrough', () => {
	// VS Code shows `NAME.nls.LANGUAGE.md` instead of `NAME.md` if it exists.
	for (const page of globSync('media/walkthrough/*.md', { exclude: ['**/*.nls.*'] })) {
		it(`include a Chinese version of ${page}`, () => {
			const chinese = readFileSync(page.replace(/\.md$/, '.nls.zh-cn.md'), 'utf8');
			assert.match(chinese, /^## \p{Script=Han}/u);
			assert.deepEqual(linksIn(chinese), linksIn(readFileSync(page, 'utf8')));
		});
	}
});
