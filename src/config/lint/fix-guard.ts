import { t } from '../../base/localize.ts';
import type { ConfigDocument, ConfigNode } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import type { Fix, FixEdit, TextEdit } from '../../model/fix.ts';
import { targetsOf } from '../analysis/config-check.ts';
import { fieldAt, includeBranches, rootOf } from '../analysis/config-tree.ts';
import type { LaterUse } from '../parse/embedded/later-use.ts';
import { findChosenLines, findInsertedLines, findYamlText, type YamlText } from '../parse/embedded/unknown-lines.ts';
import { configDocumentsOf, editsOf, type ParsedFile } from '../parse/index.ts';
import { positionIn } from '../parse/location.ts';
import { isOlder } from '../schema/kubeadm-migration.ts';
import type { ChangeContext } from './added-errors.ts';
import { whyNotReadable } from './reading-release.ts';
import { whyApiUnread } from './unread-api.ts';

export type GuardedEdits = { readonly edits: readonly TextEdit[] } | { readonly refusal: string };

/**
 * The edits of a fix, or why its result is not certain; undefined if it cannot be written. Every fix and migration gets its
 * edits here: `--fix`, `--migrate`, Fix All, the lightbulb and the buttons of pages.
 */
export function guardedEdits(
	fix: Fix,
	file: ParsedFile,
	context: Pick<ChangeContext, 'targets' | 'others'>,
): GuardedEdits | undefined {
	for (const edit of fix.edits) {
		const document = file.configs.find(({ id }) => id === edit.document);
		const refusal = document && whyUncertain(edit, document, file, context);
		if (refusal !== undefined) {
			return { refusal };
		}
	}
	const edits = editsOf(fix, file);
	return edits ? { edits } : refuseMigration(fix, file);
}

/** A marker asks for a migration, so the user must learn why it is not offered. Undefined for other fixes. */
function refuseMigration({ title, edits }: Fix, file: ParsedFile): GuardedEdits | undefined {
	const isMigration = edits.some(edit =>
		file.configs.some(each => each.id === edit.document && findNewApi(edit, each)),
	);
	const edit = isMigration ? (edits.find(each => !editsOf({ title, edits: [each] }, file)) ?? edits[0]) : undefined;
	if (!edit) {
		return undefined;
	}
	const line = findLine(edit.document, 'path' in edit ? edit.path : [], file);
	return { refusal: t('This file cannot be migrated without losing content in line {0}. Change it by hand.', line) };
}

export function findLine(document: string, path: YamlPath, { source, documents }: ParsedFile): number {
	return positionIn(source, documents.find(({ id }) => id === document)?.find(path, 'key').start ?? 0).line;
}

/**
 * Whether a fix may be applied without a person who reads it. A script that Quorum does not see can work on the result, so
 * a file keeps its structure, and an embedded text also its lines. If a script is known to work on it, no setting changes.
 */
export function isSafeUnattended({ edits }: Fix, file: ParsedFile): boolean {
	return edits.every(edit => {
		if (edit.kind === 'moveBelowSeparator') {
			return true;
		}
		if (reshaping.includes(edit.kind) || file.source.editedBy !== undefined) {
			return false;
		}
		const isInLine = edit.kind === 'rename' || edit.kind === 'set';
		return !file.embedded || (isInLine && !findYamlText(file, edit.document)?.embedded?.laterUse);
	});
}

/** Edits after which other lines, or a program that edits the text, no longer find the structure that they expect. */
const reshaping: readonly FixEdit['kind'][] = [
	'reshape',
	'move',
	'replace',
	'insertDash',
	'removeDash',
	'insertSeparator',
	'deleteDocument',
];

function whyUncertain(
	edit: FixEdit,
	document: ConfigDocument,
	file: ParsedFile,
	{ targets, others = [] }: Pick<ChangeContext, 'targets' | 'others'>,
): string | undefined {
	const yaml = findYamlText(file, document.id);
	if (!yaml) {
		return undefined;
	}
	const laterUse = yaml.embedded?.laterUse;
	const newApi = findNewApi(edit, document);
	if (laterUse && (newApi !== undefined || reshaping.includes(edit.kind) || isKeyUsed(edit, file))) {
		return describeLaterUse(laterUse, file);
	}
	const { editedBy } = file.source;
	if (editedBy !== undefined && newApi !== undefined) {
		return t(
			'{0} edits this file, and may not match it after the change. Change both by hand, or leave that script out with --exclude and correct it afterward.',
			editedBy,
		);
	}
	if (newApi !== undefined) {
		const bundle = file.configs.filter(each => each.bundle === document.bundle);
		const documents = configDocumentsOf({ files: [file, ...others] });
		return (
			whyIncomplete(yaml, bundle, file) ??
			whyApiUnread(file, yaml.toFile({ start: 0, end: yaml.text.length })) ??
			whyNotReadable(newApi, bundle, file, targetsOf(document, documents, targets))
		);
	}
	return reshaping.includes(edit.kind) && 'path' in edit ? whyValueOpen(edit.path, document, yaml, file) : undefined;
}

/** The API version to which an edit migrates a document of kubeadm. */
function findNewApi(edit: FixEdit, { apiVersion }: ConfigDocument): string | undefined {
	const isOfApi = edit.kind === 'set' && edit.path.length === 1 && edit.path[0] === 'apiVersion';
	return isOfApi && typeof edit.value === 'string' && isOlder(apiVersion, edit.value) ? edit.value : undefined;
}

/** Whether the script around a text names a key that the edit takes away, as in the pattern of `sed`. */
function isKeyUsed(edit: FixEdit, { source, embedded = [] }: ParsedFile): boolean {
	const key = edit.kind === 'rename' || edit.kind === 'delete' ? edit.path.at(-1) : undefined;
	const around = [...embedded, undefined].map((text, index) =>
		source.text.slice(embedded[index - 1]?.end, text?.start),
	);
	return typeof key === 'string' && around.some(part => part.includes(key));
}

/** A new API version applies to all lines of all documents, also to those that are not known. */
function whyIncomplete(yaml: YamlText, bundle: readonly ConfigDocument[], file: ParsedFile): string | undefined {
	const offset = findInsertedLines(yaml, file.source.text) ?? findChosenLines(yaml);
	if (offset !== undefined) {
		return describeUnknownLines(offset, file);
	}
	const open = bundle.find(
		({ kind, root, withBranches, isUnfinished }) =>
			kind.startsWith('kubeadm/') && (withBranches !== undefined || isUnfinished === true || hasOpenMap(root)),
	);
	const start = file.documents.find(({ id }) => id === open?.id)?.find(['apiVersion'], 'key').start;
	return start === undefined
		? undefined
		: t(
				'The document in line {0} gets further fields that are not known, and they would keep the old format. Change it by hand.',
				positionIn(file.source, start).line,
			);
}

/** Lines that a placeholder adds to a value would keep their form and their place. */
function whyValueOpen(
	path: readonly (string | number)[],
	document: ConfigDocument,
	yaml: YamlText,
	file: ParsedFile,
): string | undefined {
	const node = fieldAt(rootOf(includeBranches(document)), ...path)?.node;
	const range = file.documents
		.find(({ id }) => id === document.id)
		?.root?.at(...path)
		?.keyRange();
	if (!node || !range || !hasPlaceholder(node)) {
		return undefined;
	}
	const offset = findInsertedLines(yaml, file.source.text) ?? (hasOpenMap(node) ? range.start : undefined);
	return offset === undefined ? undefined : describeUnknownLines(offset, file);
}

function hasOpenMap(node: ConfigNode): boolean {
	if (node.kind === 'map') {
		return node.isOpen === true || node.entries.some(({ value }) => hasOpenMap(value));
	}
	return node.kind === 'list' && node.items.some(hasOpenMap);
}

/** Also true for directives of a patch, such as `$patch`. */
export function hasPlaceholder(node: ConfigNode): boolean {
	switch (node.kind) {
		case 'map':
			return (
				node.isOpen === true || node.entries.some(({ key, value }) => key.startsWith('$') || hasPlaceholder(value))
			);
		case 'list':
			return node.items.some(hasPlaceholder);
		case 'scalar':
			return node.opaque === true;
	}
}

function describeUnknownLines(offset: number, { source }: ParsedFile): string {
	return t(
		'The text that line {0} inserts is not known yet, and would keep the old format. Change both by hand.',
		positionIn(source, offset).line,
	);
}

function describeLaterUse({ kind, offset }: LaterUse, { source }: ParsedFile): string {
	const { line } = positionIn(source, offset);
	switch (kind) {
		case 'appends':
			return t(
				'Line {0} joins this configuration with more text, which would keep the old format. Change both by hand.',
				line,
			);
		case 'edits':
			return t('Line {0} edits this configuration, and may not match it after the change. Change both by hand.', line);
		case 'unknown':
			return t('Line {0} may change this configuration, or pass it to something that does. Change it by hand.', line);
	}
}
