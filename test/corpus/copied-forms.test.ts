import assert from 'node:assert/strict';
import { explainCopied } from '../../src/app/explain-text.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { explain } from '../../src/engine/explain.ts';
import { unquotedLines } from '../../src/logs/copied-text.ts';
import { makeRecords } from '../../src/logs/records/make-records.ts';
import { caseTexts } from '../support/case-texts.ts';
import { now } from '../support/facts.ts';

type Form = (lines: readonly string[]) => string[];

const cut =
	(width: number): Form =>
	lines =>
		lines.flatMap(line => line.match(new RegExp(`.{1,${width}}`, 'g')) ?? ['']);
const atWords =
	(width: number): Form =>
	lines =>
		lines
			.flatMap(line => line.match(new RegExp(`.{1,${width}}(?: |$)|\\S{1,${width}}`, 'g')) ?? [''])
			.map(line => line.trimEnd());
const retry =
	'E1112 09:14:10.521988    2149 dns.go:153] "Nameserver limits exceeded" err="some nameservers have been omitted"';
const retryAfter = (line: string) => retry.replace(/\d{4} \S+/, /\b[IWEF](\d{4} \S+)/.exec(line)?.[1] ?? '$&');

const forms: Readonly<Record<string, Form>> = {
	'wrapped at 80': cut(80),
	'wrapped at 120': cut(120),
	'wrapped at words': atWords(120),
	quoted: lines => ['> ```console', ...lines.map(line => `> ${line}`), '> ```'],
	indented: lines => lines.map(line => `    ${line}\r`),
	'in a JSON string': lines => [JSON.stringify({ stderr: lines.join('\n') })],
	colored: lines => lines.map(line => `\u001b[0;1;31m${line.replace(' ', '\u001b[0m ')}\u001b[K`),
	'in Chinese': lines => lines.map(line => line.replace(/^[A-Z][a-z]{2} (?=[ \d]\d \d\d:)/, '11月 ')),
	'in French': lines => lines.map(line => line.replace(/^[A-Z][a-z]{2} (?=[ \d]\d \d\d:)/, 'déc. ')),
	'among retries': lines => [...Array<string>(30).fill(retry), ...lines.flatMap(line => [line, retryAfter(line)])],
};

/** Without the name of the program, which added lines can change. */
async function causeOf(lines: readonly string[], name: string): Promise<string | undefined> {
	const report = await explainCopied(lines.join('\n'), name, { settings: defaultSettings, targets: {}, now });
	const [first] = explain(report).causes;
	return first && `${first.cause}: ${first.title.replace(/^.*?: /, '')}`;
}

// Some cases are already wrapped or colored.
const texts = caseTexts.map(each => ({
	...each,
	lines: makeRecords(unquotedLines(each.lines)).map(({ text }) => text),
}));

describe('the cause in a copied text', () => {
	let causes: (string | undefined)[] = [];
	before(async () => {
		causes = await Promise.all(texts.map(({ lines, file }) => causeOf(lines, file)));
		assert.ok(causes.filter(Boolean).length >= 25);
	});

	for (const [title, form] of Object.entries(forms)) {
		it(`is the same ${title}`, async () => {
			const found = await Promise.all(texts.map(({ lines, file }) => causeOf(form(lines), file)));
			const changed = texts.flatMap(({ name }, index) => {
				const cause = found[index];
				// Only among the lines of a component is a bare "Error:" its end.
				const isNowAnEnd =
					title === 'among retries' && name === 'runtime-refuses-capability' && cause?.startsWith('log/process-ended');
				// Only logs are unpacked from a string, not tables.
				const isTable = title === 'in a JSON string' && /^(?:kubernetes|host)\//.test(causes[index] ?? '');
				return cause === causes[index] || isNowAnEnd || isTable ? [] : [`${name}: ${causes[index]} → ${cause}`];
			});
			assert.deepEqual(changed, []);
		});
	}
});
