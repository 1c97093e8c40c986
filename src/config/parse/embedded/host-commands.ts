import { memoize } from '../../../base/memoize.ts';
import type { Range } from '../source.ts';

/** A command of a script, or a line of another language. */
export interface HostCommand extends Range {
	/** Each variable is written as `$NAME`, or as its value if the file gives it exactly one. */
	readonly text: string;
}

/** A file around its embedded texts. */
export interface Host {
	/** With spaces in place of the embedded texts. */
	readonly text: string;
	/** Without comments, and without the assignments that were resolved. */
	readonly commands: readonly HostCommand[];
}

/** Up to a line end, `;`, `&&` or `||` outside of quotes. */
const command =
	/(?:"[^"\n]{0,2000}"|'[^'\n]{0,2000}'|\\\r?\n|(?<![:-] )\|\r?\n|[^;&|\n]|(?<!\|)\|(?!\|)|(?<!&)&(?!&)){1,4000}/g;
const assignment = /^\s*(?:(?:export|local|readonly|declare)(?: +-\w+)? +)?(\w+)(\+?)=(.*)$/s;
/** Variables can be made of other variables. */
const maxDepth = 4;

export function readHost(file: string, texts: readonly Range[]): Host {
	const parts = texts.map(
		({ start, end }, index) => file.slice(texts[index - 1]?.end, start) + file.slice(start, end).replace(/./g, ' '),
	);
	const text = parts.join('') + file.slice(texts.at(-1)?.end);
	const withoutComments = text.replace(/^[ \t]*#.*|[ \t]#[^"'\n]*$/gm, comment => ' '.repeat(comment.length));
	const written = [...withoutComments.matchAll(command)]
		.filter(([all]) => all.trim() !== '')
		.map(({ 0: all, index }) => ({ start: index, end: index + all.length, text: withPlainVariables(all) }));
	const values = readValues(written);
	const commands = written
		.filter(each => !values.has(assignment.exec(each.text)?.[1] ?? ''))
		.map(each => ({ ...each, text: expand(each.text, values) }));
	return { text, commands };
}

/** The variables of shells, Terraform, Jinja and Go in one form, and the command in one line. */
function withPlainVariables(text: string): string {
	return text
		.replace(/\$?\$\{([\w.]+)[^{}]{0,200}\}|\{\{-? *\.?([\w.]+)[^{}]{0,200}\}\}/g, '$$$1$2')
		.replace(/\\?\r?\n|\r/g, ' ');
}

function readValues(commands: readonly HostCommand[]): Map<string, string> {
	const assignments = commands.flatMap(({ text }) => {
		const [, name, plus, value = ''] = assignment.exec(text) ?? [];
		return name === undefined ? [] : [{ name, isAdded: plus === '+', value: value.trim() }];
	});
	const values = new Map<string, string>();
	for (const [name, [first, second]] of Map.groupBy(assignments, each => each.name)) {
		if (!first || second || first.isAdded) {
			continue;
		}
		const value = first.value.replace(/^(["'])(.*)\1$/, '$2');
		if (/^\$\(mktemp\b[^()]*\)$/.test(value)) {
			values.set(name, `temporary-${name}`);
		} else if (/^[^\s"'`()<>]{1,300}$/.test(value)) {
			values.set(name, value);
		}
	}
	return values;
}

function expand(text: string, values: ReadonlyMap<string, string>, depth = 0): string {
	const expanded = text.replace(/\$(\w+)/g, (all, name: string) => values.get(name) ?? all);
	return expanded === text || depth >= maxDepth || expanded.length > 8000
		? expanded
		: expand(expanded, values, depth + 1);
}

/** A line with a field of YAML or Terraform. */
export interface FieldLine extends Range {
	readonly text: string;
	readonly column: number;
	readonly startsItem: boolean;
}

const fieldLinesOf = memoize(({ text }: Host): FieldLine[] =>
	[...text.matchAll(/^([ \t]*)(- +)?(.*)/gm)]
		.filter(([, , , rest = '']) => /[:={}]/.test(rest) && !/^(?:#|\{[{%#]|%\{)/.test(rest))
		.map(({ 0: all, 1: indent = '', 2: dash = '', index }) => ({
			start: index,
			end: index + all.length,
			text: all,
			column: indent.length + dash.length,
			startsItem: dash !== '',
		})),
);

/** How many lines are searched for the fields of one entry, in each direction. */
const maxEntryLines = 100;

/** The fields beside the one at `offset`, with the line that opens them, such as `copy:`. */
export function listSiblings(host: Host, offset: number): FieldLine[] {
	const lines = fieldLinesOf(host);
	const at = lines.findLastIndex(({ start }) => start <= offset);
	const column = lines[at]?.column ?? 0;
	const isBorder = (line: FieldLine): boolean => line.column < column || (line.column === column && line.startsItem);
	const before = lines.slice(Math.max(0, at - maxEntryLines), at + 1);
	const after = lines.slice(at + 1, at + maxEntryLines);
	const next = after.findIndex(isBorder);
	return [
		...before.slice(Math.max(0, before.findLastIndex(isBorder))),
		...after.slice(0, next < 0 ? undefined : next),
	].filter(line => line.column <= column);
}
