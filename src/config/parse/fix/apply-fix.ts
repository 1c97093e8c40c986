import { isScalar } from 'yaml';
import type { YamlPath } from '../../../model/finding.ts';
import type { Fix, FixEdit, PlainScalar, TextEdit } from '../../../model/fix.ts';
import { keepsBranches } from '../embedded/directives.ts';
import { keepsHost } from '../embedded/keeps-host.ts';
import { parseTemplate } from '../embedded/parse-template.ts';
import { isJson } from '../yaml/as-kubernetes.ts';
import type { ManifestDocument } from '../document.ts';
import type { ParsedFile } from '../parse.ts';
import { shiftBy } from '../pieces.ts';
import { parseWithPlaceholders } from '../placeholders.ts';
import { listPieces, type FilePiece } from '../yaml/file-pieces.ts';
import type { YamlValue } from '../yaml/yaml-value.ts';
import { deleteField } from './delete.ts';
import { writtenField, flowStyle, insert } from './insert.ts';
import { insertItem } from './insert-item.ts';
import { keepingLineEnds } from './line-ends.ts';
import { commentsInLines, editsInLines } from './lines.ts';
import { take } from './move.ts';
import { insertDash, insertSeparator, removeDash, repairStrayLines } from './punctuation.ts';
import { replaceValue } from './replace.ts';
import { reshape } from './reshape.ts';
import { insertSpace, replaceTabs } from './spaces.ts';
import { afterColon, applyEdits, commentsOf, isFlow, scalarText, styleAt, eolOf, lineEnd } from './written.ts';

export { applyEdits };

/** Converts a fix to text edits; undefined if the file is not valid YAML, or the result would lose a comment or be invalid. */
export function editsOf(fix: Fix, file: ParsedFile): readonly TextEdit[] | undefined {
	const [first] = fix.edits;
	if (first?.kind === 'repairLines') {
		const edits = repairSyntax(first, file);
		return edits.length > 0 ? edits : undefined;
	}
	if (file.configs[0]?.kind.startsWith('containerd')) {
		return first?.kind === 'rename' && fix.edits.length === 1 ? renameInToml(first, file) : undefined;
	}
	// Also for its valid documents: their Kubernetes version can be in the invalid one.
	if (file.problems.some(({ kind }) => kind === 'invalid')) {
		return undefined;
	}
	const edits: TextEdit[] = [];
	for (const edit of fix.edits) {
		const document = documentIn(file, edit.document);
		const own = document && editOf(edit, document, file);
		if (!own) {
			return undefined;
		}
		edits.push(...own.filter(each => !edits.some(other => isSame(each, other))));
	}
	const sorted = edits.toSorted((a, b) => a.start - b.start || a.end - b.end);
	const isLines = file.documents.some(({ fields }) => fields);
	if (!isDisjoint(sorted)) {
		return undefined;
	}
	const { text } = file.source;
	const result = keepingLineEnds(sorted, text);
	const after = applyEdits(text, result);
	const isKept = file.embedded ? keepsHost(text, after, isSafe) : (isLines ? isSafeInLines : isSafe)(text, after);
	return isKept && keepsTemplates(file, result) ? result : undefined;
}

function repairSyntax(
	{ document, stray }: Extract<FixEdit, { kind: 'repairLines' }>,
	file: ParsedFile,
): readonly TextEdit[] {
	const { path, text } = file.source;
	if (stray === 'colon') {
		return insertSpace(documentIn(file, document)?.syntax[0], text);
	}
	// The other lines of a script are not YAML.
	if (file.embedded) {
		return [];
	}
	return stray === 'tab' ? replaceTabs(text) : repairStrayLines(stray, /\.json$/i.test(path), text);
}

/** The key that is marked can be a dotted one, or the header of a table. */
function renameInToml(
	{ document, path, to }: Extract<FixEdit, { kind: 'rename' }>,
	file: ParsedFile,
): readonly TextEdit[] | undefined {
	const key = documentIn(file, document)?.find(path, 'key');
	const name = String(path.at(-1));
	const at = key ? file.source.text.slice(key.start, key.end).lastIndexOf(name) : -1;
	return key?.isExact && at >= 0 ? [{ start: key.start + at, end: key.start + at + name.length, text: to }] : undefined;
}

function keepsTemplates({ source, configs, embedded }: ParsedFile, edits: readonly TextEdit[]): boolean {
	const texts = configs.some(({ withBranches }) => withBranches) ? (embedded ?? [{ start: 0, text: source.text }]) : [];
	return texts.every(({ start, text }) =>
		keepsBranches(
			text,
			edits.map(edit => ({ ...edit, ...shiftBy(-start)(edit) })),
		),
	);
}

/** Two aliases of one node lead to the same edit. */
function isSame(a: TextEdit, b: TextEdit): boolean {
	return a.start === b.start && a.end === b.end && a.text === b.text;
}

function isDisjoint(edits: readonly TextEdit[]): boolean {
	return edits.every((edit, index) => index === 0 || (edits[index - 1]?.end ?? 0) <= edit.start);
}

function isSafe(before: string, after: string): boolean {
	return (
		after !== before &&
		errorsIn(after) <= errorsIn(before) &&
		leadingPlaceholders(before) === leadingPlaceholders(after) &&
		(!isJson(before) || isJson(after)) &&
		commentsOf(before).sort().join('\n') === commentsOf(after).sort().join('\n')
	);
}

function isSafeInLines(before: string, after: string): boolean {
	return after !== before && commentsInLines(before).join('\n') === commentsInLines(after).join('\n');
}

/** The number of documents that are not valid YAML. */
function errorsIn(text: string): number {
	const isValid = (piece: FilePiece): boolean =>
		(piece.form === 'template' ? parseTemplate : parseWithPlaceholders)(piece.text)?.every(
			({ errors }) => errors.length === 0,
		) === true;
	return listPieces(text).filter(piece => !isValid(piece)).length;
}

/** A placeholder at the start of a line can stand for fields or items, which no node contains. */
function leadingPlaceholders(text: string): string | undefined {
	return text
		.match(/^[ \t]*(?:\$\{|\{[{%]).*/gm)
		?.map(line => line.trim())
		.join('\n');
}

function documentIn(file: ParsedFile, id: string): ManifestDocument | undefined {
	return file.documents.find(document => document.id === id);
}

function editOf(edit: FixEdit, document: ManifestDocument, file: ParsedFile): readonly TextEdit[] | undefined {
	const { text } = file.source;
	const { root, fields } = document;
	if (fields) {
		return editsInLines(edit, fields, text);
	}
	if (edit.kind === 'deleteDocument') {
		return deleteDocument(document, text);
	}
	if (edit.kind === 'moveBelowSeparator') {
		return moveBelowSeparator(text);
	}
	// Directives in the value of another document are not visible in the file.
	const hasHiddenBranches = root?.source.isEmbedded && root.source.hasBranches;
	if (!root || (hasHiddenBranches && !['rename', 'set'].includes(edit.kind))) {
		return undefined;
	}
	switch (edit.kind) {
		case 'rename':
			return rename(fieldAt(root, edit.path, edit.occurrence), edit.to, text);
		case 'set':
			return setValue(root, edit.path, edit.value, text);
		case 'insert':
			return insert(root, edit.path, writtenField(edit.key, edit.value), text);
		case 'insertItem':
			return insertItem(root, edit.path, edit.value, text);
		case 'delete':
			return deleteField(root, edit.path, edit.occurrence, text);
		case 'move':
			return move(edit, root, file);
		case 'reshape':
			return reshape(root.at(...edit.path), edit.to, text);
		case 'replace':
			return replaceValue(root, edit.path, edit.value, text);
		case 'insertDash':
			return insertDash(root, edit.path, edit.entry, text);
		case 'removeDash':
			return removeDash(root, edit.path, text);
		case 'insertSeparator':
			return insertSeparator(root, text);
		case 'repairLines':
			return undefined;
	}
}

function move(
	{ document, path, into, to, key, following = 0 }: Extract<FixEdit, { kind: 'move' }>,
	root: YamlValue,
	file: ParsedFile,
): readonly TextEdit[] | undefined {
	const { text } = file.source;
	const taken = take(root, { path, key, following, kept: into === document ? to : [] }, text);
	if (!taken) {
		return undefined;
	}
	if (typeof into === 'string') {
		const target = documentIn(file, into)?.root;
		const put = target && insert(target, to, taken.field, text);
		return put && [...taken.edits, ...put];
	}
	const lines = to.reduceRight<readonly string[]>(
		(inner, name) => [`${scalarText(String(name))}:`, ...inner.map(line => (line === '' ? line : `  ${line}`))],
		taken.field.lines,
	);
	// Only the end of the file itself can get a new document, not embedded text.
	const put =
		!root.source.isEmbedded && appendDocument([`apiVersion: ${into.apiVersion}`, `kind: ${into.kind}`, ...lines], text);
	return put ? [...taken.edits, ...put] : undefined;
}

function isFlowAt(root: YamlValue, path: YamlPath): boolean {
	const value = root.at(...path);
	return value !== undefined && isFlow(value);
}

function fieldAt(root: YamlValue, path: YamlPath, occurrence?: number): YamlValue | undefined {
	const last = path.at(-1);
	return typeof last === 'string' && occurrence !== undefined
		? root.at(...path.slice(0, -1))?.get(last, occurrence)
		: root.at(...path);
}

function rename(field: YamlValue | undefined, to: string, text: string): readonly TextEdit[] | undefined {
	if (!field?.hasKey) {
		return undefined;
	}
	const range = field.keyRange();
	return [{ ...range, text: scalarText(to, styleAt(text, range)) }];
}

function setValue(root: YamlValue, path: YamlPath, value: PlainScalar, text: string): readonly TextEdit[] | undefined {
	const field = root.at(...path);
	// The edit does not say which of duplicate keys it means.
	const isRepeated = path.some(
		(step, depth) => typeof step === 'string' && root.at(...path.slice(0, depth))?.get(step, 1),
	);
	if (!field || isRepeated || !isScalar(field.node) || /^[|>]/.test(text.slice(field.range().start))) {
		return undefined;
	}
	const range = field.range();
	if (range.start < range.end) {
		// A number that replaces a string loses its quotes; a string keeps them.
		const written = typeof value === 'string' ? styleAt(text, range) : 'PLAIN';
		const isInFlow = path.some((_step, depth) => isFlowAt(root, path.slice(0, depth)));
		const style = written === 'PLAIN' && isInFlow ? flowStyle(value) : written;
		return [{ ...range, text: scalarText(value, style) }];
	}
	return field.hasKey
		? [{ start: afterColon(text, field), end: afterColon(text, field), text: ` ${scalarText(value)}` }]
		: undefined;
}

/** Deletes the separator, which merges the document with its neighbor. */
function deleteDocument(document: ManifestDocument, text: string): readonly TextEdit[] | undefined {
	const { start } = document.find([], 'key');
	const separators = [...text.matchAll(/^---[ \t]*(?:\r?\n|$)/gm)];
	const before = separators.findLast(each => each.index < start);
	const after = separators.find(each => each.index > start);
	const own = separators.find(each => each.index === start);
	const isFirst = !before || text.slice(0, before.index).trim() === '';
	const separator = own ?? (isFirst ? after : before);
	return separator && [{ start: separator.index, end: separator.index + separator[0].length, text: '' }];
}

/** Undefined if the file starts with more than comments, such as a directive. */
function moveBelowSeparator(text: string): readonly TextEdit[] | undefined {
	const [all, comments, separator] = /^((?:[ \t]*(?:#.*)?\r?\n)+)(---[ \t]*(?:#.*)?\r?\n)/.exec(text) ?? [];
	return all === undefined ? undefined : [{ start: 0, end: all.length, text: `${separator}${comments}` }];
}

/** Adds a document at the end of a file; not possible in JSON. */
function appendDocument(lines: readonly string[], text: string): readonly TextEdit[] | undefined {
	const eol = eolOf(text);
	const isJson = /^\s*[{[]/.test(text) && !/^---/m.test(text);
	const end = lineEnd(text, text.trimEnd().length);
	const isClosed = /^\.\.\.[ \t]*$/m.test(text.slice(0, end));
	const separator = /^---[ \t]*$/m.test(text.slice(0, end).split(/\r?\n/).at(-1) ?? '') ? [] : ['---'];
	return isJson || isClosed ? undefined : [{ start: end, end, text: ['', ...separator, ...lines].join(eol) }];
}
