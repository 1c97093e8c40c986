import { parseAllDocuments } from 'yaml';
import { Random } from '../../fuzz/random.ts';

export interface Mistake {
	readonly how: string;
	/** From 1. */
	readonly line: number;
	readonly text: string;
}

type Change = (lines: readonly string[], at: number, below: (bound: number) => number) => readonly string[] | undefined;

const field = /^( *(?:- )?)([\w.-]+):(?: ([^#]*[^#\s]))?(.*)$/;

/** Changes one line, or deletes it. */
function inLine(change: (line: string, below: (bound: number) => number) => string | undefined): Change {
	return (lines, at, below) => {
		const changed = change(lines[at] ?? '', below);
		return changed === undefined || changed === lines[at] ? undefined : lines.with(at, changed);
	};
}

function withValue(change: (value: string) => string | undefined): Change {
	return inLine(line => {
		const [, lead, key = '', value, rest] = field.exec(line) ?? [];
		const changed = value === undefined || /^(?:apiVersion|kind)$/.test(key) ? undefined : change(value);
		return changed === undefined ? undefined : `${lead}${key}: ${changed}${rest}`;
	});
}

/** Moves a field by two columns, with or without the lines that belong to it. */
function indent(by: 2 | -2, isWhole: boolean): Change {
	return (lines, at) => {
		const [, lead] = field.exec(lines[at] ?? '') ?? [];
		if (lead === undefined || lead.includes('-') || lead.length + by < 0) {
			return undefined;
		}
		const isInside = new RegExp(`^ {${lead.length}}[ -] `);
		const next = lines.findIndex((line, index) => index > at && !(isWhole && isInside.test(line)));
		const shift = (line: string) => (by > 0 ? `  ${line}` : line.slice(2));
		return lines.map((line, index) => (index >= at && index < next ? shift(line) : line));
	};
}

const changes: Readonly<Record<string, Change>> = {
	'misspelled key': inLine((line, below) =>
		line.replace(/^( *(?:- )?)([\w.-]{4,})(?=:(?: |$))/, (_all, lead: string, key: string) => {
			const at = 1 + below(key.length - 2);
			const typos = [key.slice(0, at) + key.slice(at + 1), key.slice(0, at + 1) + key.slice(at), `${key}s`];
			return lead + typos[below(typos.length)];
		}),
	),
	'key in lower case': inLine(line => line.replace(/^ *(?:- )?\w+(?=:(?: |$))/, key => key.toLowerCase())),
	'line to the right': indent(2, false),
	'line to the left': indent(-2, false),
	'section to the right': indent(2, true),
	'section to the left': indent(-2, true),
	'no separator': (lines, at) => (lines[at] === '---' ? lines.toSpliced(at, 1) : undefined),
	'no dash': inLine(line => line.replace(/^( *)- /, '$1  ')),
	'extra dash': inLine(line => line.replace(/^( *)  (?=(?:value|mountPath|readOnly|effect|dataDir):)/, '$1- ')),
	'no colon': inLine(line => line.replace(/^( *(?:- )?[\w.-]+):(?= |$)/, '$1')),
	'no quotes': withValue(value => /^"(\d+)"$/.exec(value)?.[1]),
	'needless quotes': withValue(value => (/^(?:\d+|true|false)$/.test(value) ? `"${value}"` : undefined)),
	'list for a value': withValue(value => (value === '{}' ? undefined : `[${value}]`)),
	'repeated line': (lines, at) =>
		/^ *[\w.-]+: \w/.test(lines[at] ?? '') ? lines.toSpliced(at, 0, lines[at] ?? '') : undefined,
};

function toData(text: string): string {
	return JSON.stringify(
		parseAllDocuments(text, { logLevel: 'error' }).map(document => [document.errors.length, document.toJS()]),
	);
}

/** Each kind of mistake in each line where it is possible. The seed selects the typing errors. */
export function makeMistakes(text: string, seed: number): Mistake[] {
	const lines = text.split('\n');
	const random = new Random(seed);
	const below = (bound: number) => random.below(bound);
	const all = Object.entries(changes).flatMap(([how, change]) =>
		lines.flatMap((_line, at) => {
			const changed = change(lines, at, below);
			return changed ? [{ how, line: at + 1, text: changed.join('\n') }] : [];
		}),
	);
	// The only field of a section can have any indentation.
	const isHarmless = ({ how, text: changed }: Mistake) => how.endsWith('right') && toData(changed) === toData(text);
	return [...new Map(all.map(mistake => [mistake.text, mistake])).values()].filter(mistake => !isHarmless(mistake));
}
