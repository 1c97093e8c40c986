import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { commentsOf, reasonsPath } from '../../../../scripts/checks-page.ts';
import { checks } from '../../../../scripts/generated-files.ts';
import { catalogOf } from '../../../../scripts/words.ts';

const read = (path: string) => readFileSync(path, 'utf8');
const textsIn = (path: string) => JSON.parse(read(path)) as Record<string, string>;

/** Each term has one Chinese word. `not`: its synonyms; `of`: only where the English text has this, because they have other meanings. */
const glossary: readonly { word: string; not: RegExp; of?: RegExp }[] = [
	{ word: '信息', not: /提示/, of: /\binfo\b/i },
	{ word: '发现', not: /问题(?!”)|发现项/, of: /^(?!.*\bproblem).*\bfindings?\b/is },
	{ word: '响应', not: /应答|回应/ },
	{ word: '响应', not: /回答/, of: /respon/i },
	{ word: '法定人数', not: /仲裁/ },
	{ word: 'leader', not: /领导者|领导权|主节点/ },
	{ word: 'follower', not: /跟随者/ },
	{ word: 'learner', not: /学习者/ },
	{ word: 'peer', not: /对等/ },
	{ word: '投票成员', not: /投票者/ },
	{ word: '告警', not: /警报|报警/ },
	{ word: '修订版本', not: /修订号|修订数/ },
	{ word: '标志', not: /参数/, of: /^(?!.*\b(?:arg|extraArgs|parameter)).*\bflags?\b/is },
	{ word: '特性门控', not: /特性开关|功能开关|功能门控/ },
	{ word: 'API server', not: /API ?服务器/ },
	{ word: '控制平面', not: /控制面(?!板)/ },
	{ word: '恢复', not: /还原/, of: /restor/i },
	{ word: '监视', not: /监听/, of: /^(?!.*\blisten).*\bwatch/is },
	{ word: '账户', not: /账号|帐/ },
	{ word: '严重程度', not: /严重级别/ },
];

/** English and Chinese texts of the catalog, the manifest, Explain and the walkthrough. */
function translations(): (readonly [english: string, chinese: string])[] {
	const english = textsIn('package.nls.json');
	return [
		...Object.entries({ ...catalogOf(), ...textsIn(reasonsPath) }),
		...Object.entries(textsIn('package.nls.zh-cn.json')).map(([key, text]) => [english[key] ?? '', text] as const),
		...globSync('media/**/*.nls.zh-cn.md').map(page => [read(page.replace('.nls.zh-cn', '')), read(page)] as const),
	];
}

describe('The Chinese texts', () => {
	it('have one word for each term', () => {
		const wrong = translations().flatMap(([english, chinese]) =>
			glossary
				.filter(({ not, of }) => not.test(chinese) && (of?.test(english) ?? true))
				.map(({ word, not }) => `${word} instead of ${not.exec(chinese)?.[0]}: ${chinese}`),
		);
		assert.deepEqual(wrong, []);
	});

	it(`say why each check matters, in ${reasonsPath}`, async () => {
		const reasons = await Promise.all(checks.map(async ({ id }) => (await commentsOf(id)).why));
		const chinese = textsIn(reasonsPath);
		const missing = reasons.filter(why => !/\p{Script=Han}/u.test(chinese[why] ?? ''));
		const unused = Object.keys(chinese).filter(why => !reasons.includes(why));
		assert.deepEqual({ missing, unused }, { missing: [], unused: [] });
	});
});
