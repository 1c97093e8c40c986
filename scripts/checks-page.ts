import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { factsOf, type Check } from '../src/engine/check.ts';
import { setTranslations } from '../src/base/localize.ts';
import { fileOfCheck } from './check-files.ts';
import { configExamples } from './examples.ts';
import { catalogOf } from './words.ts';
import { describeRemedy } from '../src/engine/remedy.ts';

/** The comments above the checks in Chinese. They are not in the catalog, which VS Code reads at each activation. */
export const reasonsPath = 'scripts/check-reasons.zh-cn.json';

const labels = {
	introduction: [
		'# Checks',
		'Generated from the checks by `npm run generate`. The result of a check is passed, failed, not applicable, or unknown; the last two include the reason.',
		'Change severities and parameters with the settings `quorum.severity` and `quorum.parameters`. The comment `# quorum-ignore: ID` suppresses a finding on its line or the next one.',
	].join('\n\n'),
	stop: '.',
	remedy: '*What to do:*',
	severity: '*Severity:*',
	facts: '*Facts:*',
	source: '*Source:*',
	parameters: '| parameter | default | unit | description | source |',
	bad: '*Bad:*',
	good: '*Good:*',
};

interface Language {
	readonly labels: typeof labels;
	readonly texts: Readonly<Record<string, string>>;
	say(text: string): string;
}

export const english: Language = { labels, texts: {}, say: text => text };

export function chinese(): Language {
	const texts: Record<string, string> = { ...catalogOf(), ...JSON.parse(readFileSync(reasonsPath, 'utf8')) };
	return {
		labels: {
			introduction: [
				'# 检查',
				'检查的结果为通过、失败、不适用或未知；后两者会附上原因。',
				'可通过设置 `quorum.severity` 和 `quorum.parameters` 更改严重程度和参数。注释 `# quorum-ignore: ID` 可抑制所在行或下一行的发现。',
			].join('\n\n'),
			stop: '。',
			remedy: '*处理方法：*',
			severity: '*严重程度：*',
			facts: '*所用数据：*',
			source: '*来源：*',
			parameters: '| 参数 | 默认值 | 单位 | 说明 | 来源 |',
			bad: '*错误示例：*',
			good: '*正确示例：*',
		},
		texts,
		say: text => texts[text] ?? text,
	};
}

/** A remedy can be composed, so it translates itself. */
function remedyIn({ texts }: Language, check: Check): string {
	setTranslations(texts);
	try {
		return describeRemedy(check);
	} finally {
		setTranslations({});
	}
}

/** The documentation of all checks, which Explain opens. */
export async function checksPage(checks: readonly Check[], language: Language): Promise<string> {
	const sections = await Promise.all(checks.map(check => sectionOf(check, language)));
	return `${[language.labels.introduction, ...sections].join('\n\n')}\n`;
}

async function sectionOf(check: Check, language: Language): Promise<string> {
	const { labels, say } = language;
	const { why, sources } = await commentsOf(check.id);
	const params = Object.entries(check.params).map(
		([name, { unit, default: value, description, source }]) =>
			`| \`${check.id}.${name}\` | ${value} | ${unit} | ${say(description)} | ${say(source)} |`,
	);
	const about = [
		`${labels.severity} ${say(check.severity)}${labels.stop}`,
		`${labels.facts} ${factsOf(check).join(', ')}${labels.stop}`,
		...sources.map(source => `${labels.source} ${source}`),
	];
	return [
		`## ${check.id}`,
		`**${say(check.title)}${labels.stop}** ${say(why)}`,
		`${labels.remedy} ${remedyIn(language, check)}`,
		about.join(' '),
		...(params.length > 0 ? [[labels.parameters, '|---|---|---|---|---|', ...params].join('\n')] : []),
		...exampleOf(check.id, language),
	].join('\n\n');
}

const examples = configExamples();

/** The examples of a configuration rule. Other checks have none. */
function exampleOf(id: string, { labels }: Language): string[] {
	const [, name] = /^config\/(.+)$/.exec(id) ?? [];
	if (name === undefined) {
		return [];
	}
	const example = examples.get(name);
	if (!example) {
		throw new Error(`${id} has no example: write test/fixtures/config-examples/${name}.yaml.`);
	}
	const fenced = (text: string) => `\`\`\`${example.language}\n${text.trimEnd()}\n\`\`\``;
	return [labels.bad, fenced(example.bad), labels.good, fenced(example.good)];
}

/** The comment above a check explains why it matters. A line `// Source:` contains its source. */
export async function commentsOf(id: string): Promise<{ readonly why: string; readonly sources: string[] }> {
	const source = await readFile(fileOfCheck(id), 'utf8');
	// A check is the default export of its file, or a row in a table.
	const start = String.raw`export default|\{\s*id: '${id}'`;
	const [, above] = new RegExp(String.raw`/\*\*((?:(?!\*/)[\s\S])*)\*/\s*(?:${start})`).exec(source) ?? [];
	if (above === undefined) {
		throw new Error(`${fileOfCheck(id)} has no comment above the check that says why it matters.`);
	}
	const sources = [...source.matchAll(/\/\/ Source: (.*(?:\n\s*\/\/ (?!Source:).*)*)/g)];
	return {
		why: oneLine(above, /^\s*\*?/gm),
		sources: sources.map(([, text]) => oneLine(text ?? '', /^\s*\/\//gm)),
	};
}

function oneLine(text: string, lead: RegExp): string {
	return text.replace(lead, ' ').replace(/\s+/g, ' ').trim();
}
