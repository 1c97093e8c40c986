import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { lint } from '../../src/config/lint/lint.ts';
import { defaultSettings } from '../../src/engine/check.ts';
import { findingsOf } from '../../src/engine/diagnose.ts';

/** Mistakes of a person who edits one line. */
export const slips: Record<string, (line: string) => string> = {
	'tab for the indentation': line => line.replace(/^ */, '\t'),
	'tab after the indentation': line => line.replace(/^ +/, '$&\t'),
	'tab after a dash': line => line.replace(/^( *-) /, '$1\t'),
	'tab after a colon': line => line.replace(': ', ':\t'),
	'tab at the end': line => `${line}\t`,
	'one space more': line => ` ${line}`,
	'two spaces more': line => `  ${line}`,
	'one space less': line => line.replace(/^ /, ''),
	'two spaces less': line => line.replace(/^ {2}/, ''),
	'no indentation': line => line.trimStart(),
	'open double quote': line => line.replace(/(: |- (?!.*: ))(?=[^\s"])/, '$1"'),
	'open single quote': line => line.replace(/(: |- (?!.*: ))(?=[^\s'])/, "$1'"),
	'no closing quote': line => line.replace(/["'](?=[^"']*$)/, ''),
	'no opening quote': line => line.replace(/["']/, ''),
	'no colon': line => line.replace(/:(?= |$)/, ''),
	'equals sign for a colon': line => line.replace(/: /, '='),
	'colon in a value': line => line.replace(/: \w.*/, '$&: x'),
	'no space after a colon': line => line.replace(': ', ':'),
	'no space after a dash': line => line.replace(/^( *-) /, '$1'),
	'no dash': line => line.replace(/^( *)- /, '$1'),
	'space for a dash': line => line.replace(/^( *)- /, '$1  '),
	'stray dash': line => line.replace(/^ *(?=\w)/, '$&- '),
	'stray opening bracket': line => line.replace(/(: |- )(?=\S)/, '$1['),
	'stray opening brace': line => line.replace(/(: |- )(?=\S)/, '$1{'),
	'stray closing bracket': line => `${line}]`,
	'no closing bracket': line => line.replace(/[\]}](?=[^\]}]*$)/, ''),
	'no comma': line => line.replace(/,(?= |$)/, ''),
	'stray comma': line => `${line},`,
	'comment without a space': line => `${line}# note`,
	'reserved character': line => line.replace(/(: |- )(?=\w)/, '$1@'),
	'non-breaking space in the indentation': line => line.replace(/^ /, '\u00a0'),
	'non-breaking space after a colon': line => line.replace(': ', ':\u00a0'),
	'non-breaking space after a dash': line => line.replace(/^( *-) /, '$1\u00a0'),
};

const folder = new URL('../fixtures/config-silent/', import.meta.url);

export interface Slip {
	readonly file: string;
	readonly name: string;
	/** From 1. */
	readonly line: number;
	readonly text: string;
}

/** The valid YAML and JSON files of every kind that has rules, without those with placeholders for a program. */
export function validFiles(): [name: string, text: string][] {
	return readdirSync(folder)
		.filter(name => /\.(?:ya?ml|json)$/.test(name))
		.map((name): [string, string] => [name, readFileSync(new URL(name, folder), 'utf8')])
		.filter(([name]) => !/^(?:table-of-etcd-flags|kubeadm-placeholders)\./.test(name));
}

/** Each slip in each line to which it applies. */
export function slipsIn(file: string, text: string): Slip[] {
	const lines = text.split('\n');
	return lines.flatMap((line, index) =>
		Object.entries(slips)
			.filter(([, slip]) => slip(line) !== line)
			.map(([name, slip]) => ({ file, name, line: index + 1, text: lines.with(index, slip(line)).join('\n') })),
	);
}

export function findingsIn({ file, text }: Pick<Slip, 'file' | 'text'>) {
	return findingsOf(lint([{ path: file, text }], { settings: defaultSettings, targets: {}, now: 0 }).report);
}

/** Slips in all valid files, the same in each run. */
export async function someSlips(count: number, isWanted: (slip: Slip) => boolean = () => true): Promise<Slip[]> {
	const all = validFiles().flatMap(([file, text]) => slipsIn(file, text));
	const indexes = await fc.sample(fc.noBias(fc.nat(all.length - 1)), { seed: 24, numRuns: all.length });
	const chosen: Slip[] = [];
	for (const slip of [...new Set(indexes)].flatMap(index => all[index] ?? [])) {
		if (chosen.length < count && isWanted(slip)) {
			chosen.push(slip);
		}
	}
	return chosen;
}

/** Whether the line is in the text of a block scalar, which can be a script or embedded YAML with its own errors. */
export function isInBlock({ file, line }: Slip): boolean {
	const lines = readFileSync(new URL(file, folder), 'utf8').split('\n');
	return lines.some((each, index) => /[|>]-?$/.test(each) && index + 1 < line && line <= endOfNested(lines, index));
}

/** The number of the last line that is nested in the one with this index, or in the item that it starts. */
function endOfNested(lines: readonly string[], index: number): number {
	const column = lines[index]?.search(/\S/) ?? 0;
	const isKey = /^ *[^ -]/.test(lines[index] ?? '');
	const isOutside = (each: string) => /\S/.test(each) && each.search(isKey ? /[^ -]|--/ : /\S/) <= column;
	const next = lines.findIndex((each, at) => at > index && isOutside(each));
	return next < 0 ? lines.length : next;
}

/**
 * Asserts one error for each slip and no new finding. The error is in the line of the slip for 85 % of them. Others only
 * give a valid structure of another shape, which a later line contradicts.
 */
export function assertReported(refused: readonly Slip[]): void {
	const before = new Map(
		validFiles().map(([file, text]) => [file, findingsIn({ file, text }).map(({ check }) => check)]),
	);
	const distances = refused.map(slip => {
		const about = `${slip.name} in ${slip.file}:${slip.line}`;
		const found = findingsIn(slip).filter(({ check }) => !before.get(slip.file)?.includes(check));
		assert.deepEqual(
			new Set(found.map(({ check, severity }) => `${severity} ${check}`)),
			new Set(['error config/yaml-invalid']),
			about,
		);
		return Math.abs((found[0]?.location?.line ?? Infinity) - slip.line);
	});
	const share = (most: number) => distances.filter(distance => distance <= most).length / distances.length;
	assert.ok(share(0) >= 0.85 && share(1) >= 0.97, `in the line: ${share(0)}, next to it: ${share(1)}`);
}

/** The slips that Kubernetes refuses in any file. A test compares this with the real parser. */
export function isSurelyRefused(slip: Slip): boolean {
	const lines = slip.text.split('\n');
	const [above = '', line = ''] = [lines[slip.line - 2], lines[slip.line - 1]];
	const isField = /^\s*\w[\w.-]*:? ?\W?[\w./-]*$/.test(line) && !slip.file.endsWith('.json');
	const follows = /^ *\w[\w.-]*: [\w./-]+$/.test(above);
	const refused: Record<string, boolean> = {
		'tab for the indentation': true,
		'open double quote': true,
		'open single quote': true,
		'stray opening bracket': true,
		'reserved character': true,
		'one space more': follows,
		'no colon': follows,
		'no space after a colon': follows,
		'non-breaking space after a colon': follows,
	};
	return isField && refused[slip.name] === true && !isInBlock(slip);
}

/** Where the YAML library and the parser of Kubernetes can disagree. A test compares both lists with the real parser. */
export const verdicts = {
	accepted: [
		'a: [\n  b,\n  c\n]',
		'a:\n  b: {\nc: d, # note\ne: [\n f]}',
		'a:\n  b: "one\ntwo\n# three\n"',
		"a:\n- 'one\ntwo'\n- 'it''s\nthree'",
		'a: [\n\tb,\n\tc\n]',
		'a: "x\n\ty"',
		'a: "it\\\'s"',
		'a: [x,#c\n y]',
		'a: "x"#c',
		'a:\n|\n x',
		'a:\tb',
		'a: b\n \t\nc: d',
		'a: b\n \t# note\nc: d',
		'a: |\n  x\n  \ty',
		'a: |2\n  \tx',
		'a: [http://x:1, "x?y"]',
		'a: {"x":[1]}',
		'a: "\\\\/"',
		'a: b\n---#note\nc: d',
		'a: b\rc: d',
		'a: &x {b: c}\nd: {<<: [*x]}',
	],
	refused: [
		'a:\n-\tb',
		'a:\n \tb',
		'a: b\n\t\nc: d',
		'a: b\n\t# note\nc: d',
		'a: "b"\n \t\nc: d',
		'a: |\n  \tx',
		'a: [\n\tb\n\t]',
		'a: "\\/"',
		'a: "\\ud83d\\ude00"',
		'a: [http://x/?y]',
		'a: [::1]',
		'a: [!x]',
		'a: {x:[1]}',
		'a: {b\n  c: d}',
		'a: {b: c}: d',
		'a: {{b: c}',
		'a: &x.y b',
		'a: *x',
		'a:\n  <<: b',
		'a:\n  : b',
		'a: "x\n---\ny"',
		'a: "x\nb: "y"',
		'a: \ufffe',
		'a:\n- |\n# note\n  x\nb: c',
	],
};
