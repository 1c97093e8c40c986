import { readdirSync, readFileSync } from 'node:fs';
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

export interface Slip {
	readonly file: string;
	readonly name: string;
	/** From 1. */
	readonly line: number;
	readonly text: string;
}

/** The valid YAML and JSON files of every kind that has rules, without those with placeholders for a program. */
export function validFiles(): [name: string, text: string][] {
	const folder = new URL('../fixtures/config-silent/', import.meta.url);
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
