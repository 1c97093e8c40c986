import * as v from 'valibot';
import { isMap, isScalar, isSeq, type Scalar, type YAMLMap } from 'yaml';
import { ExpectedError } from '../../base/errors.ts';
import type { TextEdit } from '../../model/fix.ts';
import { parseYaml } from './limits.ts';
import { programOf } from '../../base/shell/shell-words.ts';
import { flagsInContainer, readCommandLine, type ContainerVariable } from './command-line.ts';
import { applyEdits } from './fix/apply-fix.ts';
import { readPlainYaml } from './yaml/plain-yaml.ts';
import { variableOfFlag, type Flags } from '../../model/flags.ts';

/** New flags: a value, `true` for a flag without a value, `undefined` to remove it. */
export type FlagChanges = Readonly<Record<string, string | true | undefined>>;

/**
 * Changes flags in the static pod manifest of etcd, and keeps all other bytes, including comments, quotes and order. The
 * variables of these flags are removed, because etcd does not start with both. Undefined if the command is not a list of words
 * that starts with etcd, or if the result would not have exactly these changes.
 */
export function withEtcdFlags(text: string, changes: FlagChanges): string | undefined {
	const container = findEtcdContainer(text);
	if (!container) {
		return undefined;
	}
	const edits = Object.entries(changes).flatMap(([flag, value]) => [
		...editsOf(text, container.words, flag, value),
		...container.env.filter(item => item.get('name') === variableOfFlag(flag)).map(item => removal(text, item)),
	]);
	const edited = applyEdits(
		text,
		edits.toSorted((a, b) => a.start - b.start),
	);
	// Unlike YAML, JSON allows no comma after the last item.
	const after = text.trimStart().startsWith('{') ? edited.replace(/("(?:\\.|[^"\\])*")|,(?=\s*\])/g, '$1') : edited;
	return isExpected(text, after, changes) ? after : undefined;
}

/** From the command and the variables of the container. */
export function etcdFlagsOf(text: string): Flags | undefined {
	const container = findEtcdContainer(text);
	const env = container && readVariables(text, container.index);
	return container && env && flagsInContainer('etcd', container.words.slice(1).map(textOf), env);
}

type Located<T> = T & { readonly range: [number, number, number] };
type Word = Located<Scalar>;

interface EtcdContainer {
	readonly index: number;
	/** Command and arguments. */
	readonly words: readonly [Word, ...Word[]];
	readonly env: readonly Located<YAMLMap>[];
}

function findEtcdContainer(text: string): EtcdContainer | undefined {
	const [document, ...others] = parseYaml(text);
	const isPod = others.length === 0 && document?.errors.length === 0;
	const containers = isPod ? document.getIn(['spec', 'containers']) : undefined;
	for (const [index, container] of (isSeq(containers) ? containers.items : []).entries()) {
		const listAt = (key: string): unknown[] => {
			const list = isMap(container) ? container.get(key) : undefined;
			return isSeq(list) ? list.items : [];
		};
		const items = ['command', 'args'].flatMap(listAt);
		const words = items.filter((item): item is Word => isScalar(item) && Boolean(item.range));
		const [program, ...others] = words;
		if (program && words.length === items.length && programOf(textOf(program)) === 'etcd') {
			const env = listAt('env').filter((item): item is Located<YAMLMap> => isMap(item) && Boolean(item.range));
			return { index, words: [program, ...others], env };
		}
	}
	return undefined;
}

const variable = v.object({ name: v.string(), value: v.optional(v.unknown()) });
const pod = v.object({ spec: v.object({ containers: v.array(v.object({ env: v.nullish(v.array(variable), []) })) }) });

/** Also those behind an alias; undefined if they are invalid. */
function readVariables(text: string, index: number): readonly ContainerVariable[] | undefined {
	try {
		const parsed = v.safeParse(pod, readPlainYaml(text));
		return parsed.success ? parsed.output.spec.containers[index]?.env : undefined;
	} catch (error) {
		if (error instanceof ExpectedError) {
			return undefined;
		}
		throw error;
	}
}

function textOf({ value, source }: Scalar): string {
	return typeof value === 'string' ? value : (source ?? String(value));
}

function editsOf(
	text: string,
	[program, ...words]: readonly [Word, ...Word[]],
	flag: string,
	value: string | true | undefined,
): TextEdit[] {
	const own = readCommandLine('etcd', words.map(textOf)).flags.filter(each => each.flag === flag);
	const kept = value === undefined ? undefined : own.at(-1);
	const added = value === undefined || kept ? [] : [addition(text, program, wordOf(flag, value))];
	const changed = own.flatMap(each => {
		const [first, ...apart] = words.slice(each.index, each.index + (each.isApart ? 2 : 1));
		if (!first) {
			return [];
		}
		const isKept = each === kept && value !== undefined;
		const [start, end] = first.range;
		const edit = isKept ? { start, end, text: written(wordOf(flag, value), first) } : removal(text, first);
		return [edit, ...apart.map(word => removal(text, word))];
	});
	return [...added, ...changed];
}

function wordOf(flag: string, value: string | true): string {
	return value === true ? `--${flag}` : `--${flag}=${value}`;
}

/** Keeps the existing quotes. */
function written(word: string, { type }: Scalar): string {
	if (type === 'QUOTE_SINGLE') {
		return `'${word.replaceAll("'", "''")}'`;
	}
	return type === 'QUOTE_DOUBLE' || /: | #|[{}[\],&*!|>'"%@`]/.test(word) ? JSON.stringify(word) : word;
}

/** Removes the whole lines of a list item in block style, or the item and its comma in flow style. */
function removal(text: string, word: Located<Scalar | YAMLMap>): TextEdit {
	const lineStart = text.lastIndexOf('\n', word.range[0] - 1) + 1;
	if (/^\s*-\s+$/.test(text.slice(lineStart, word.range[0]))) {
		const lineEnd = text.indexOf('\n', text.slice(0, word.range[1]).trimEnd().length);
		return { start: lineStart, end: lineEnd < 0 ? text.length : lineEnd + 1, text: '' };
	}
	const [comma = ''] = /^\s*,[^\S\n]*/.exec(text.slice(word.range[1])) ?? [];
	return { start: word.range[0], end: word.range[1] + comma.length, text: '' };
}

function addition(text: string, program: Word, word: string): TextEdit {
	const [from, end] = program.range;
	const before = text.slice(text.lastIndexOf('\n', from - 1) + 1, from);
	if (/^\s*-\s+$/.test(before)) {
		const lineEnd = text.indexOf('\n', end);
		const at = lineEnd < 0 ? text.length : lineEnd + 1;
		const line = `${before}${written(word, program)}\n`;
		return { start: at, end: at, text: lineEnd < 0 ? `\n${line}` : line };
	}
	return { start: end, end, text: `, ${written(word, program)}` };
}

function isExpected(before: string, after: string, changes: FlagChanges): boolean {
	const flags = etcdFlagsOf(after);
	const expected = { ...etcdFlagsOf(before), ...changes };
	return (
		flags !== undefined &&
		Object.entries(expected).every(([flag, value]) => flags[flag] === (value === true ? 'true' : value))
	);
}
