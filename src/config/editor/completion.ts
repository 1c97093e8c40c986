import type { Surroundings } from '../analysis/config-check.ts';
import { entriesOf } from '../analysis/config-tree.ts';
import type { Targets } from '../../model/facts.ts';
import type { YamlPath } from '../../model/finding.ts';
import { isContainerd, isEnvironment, isUnit } from '../analysis/relevance.ts';
import { t } from '../../base/localize.ts';
import type { SourceFile } from '../parse/source.ts';
import { isArgumentsShape, isListShape, kindsOf, knownApiVersions, shapeAt } from '../schema/config-fields.ts';
import type { FieldShape, FieldShapes } from '../schema/field-shape.ts';
import { shapeOfDocument } from '../schema/document-shape.ts';
import { describeField } from '../schema/describe.ts';
import { kubeadmApis, kubeadmGates } from '../schema/kubernetes-versions.ts';
import { factsOfField } from '../schema/setting-facts.ts';
import { kubernetesOf } from '../schema/targets.ts';
import { completeArguments } from './complete-arguments.ts';
import { configKeys, completeFlagValue, listedFlags, variableNames, words } from './complete-flags.ts';
import { completionsInLines } from './complete-lines.ts';
import { kubernetesVersionsAt } from './complete-versions.ts';
import { cursorIn, type Cursor } from './cursor.ts';
import { typeWords } from './hover.ts';
import { keepingTyped } from './keep-typed.ts';
import { componentAt, surroundingsOf } from './meaning.ts';
import { skeletonsAt } from './skeletons.ts';
import { type Completion, type Completions, valueCompletion, valueCompletions } from './completion-item.ts';
import { completionsInToml } from './complete-toml.ts';

/**
 * Completions at an offset, by kind and version of the document; undefined for unknown documents. `isUnasked`: a key such
 * as a space opens the list.
 */
export function completionsAt(
	source: SourceFile,
	offset: number,
	targets: Targets,
	isUnasked = false,
): Completions | undefined {
	const found = candidatesAt(source, offset, targets);
	return found && keepingTyped(found, source.text, offset, isUnasked);
}

/** All that fits the place of the cursor, whatever is typed there. */
function candidatesAt(source: SourceFile, offset: number, targets: Targets): Completions | undefined {
	if (isContainerd(source.text, source.path)) {
		return completionsInToml(source, offset);
	}
	if (isUnit(source.text) || isEnvironment(source.text)) {
		return completionsInLines(source.text, offset, targets);
	}
	const skeletons = skeletonsAt(source.text, offset, targets);
	if (skeletons) {
		return skeletons;
	}
	const head = headCompletions(source.text, offset);
	// In a nested map, a field can have the same name as `apiVersion` or `kind`.
	if (head && !head.isNested) {
		return head;
	}
	const own = fieldCompletions(source, offset, targets);
	return own && own.items.length > 0 ? own : (head ?? own);
}

function fieldCompletions(source: SourceFile, offset: number, targets: Targets): Completions | undefined {
	const cursor = cursorIn(source, offset);
	return cursor && itemsAt(cursor, surroundingsOf(cursor.site.document, cursor.file.configs, targets));
}

function itemsAt(cursor: Cursor, around: Surroundings): Completions | undefined {
	const { role, range } = cursor;
	const flags =
		words(cursor, around) ??
		listedFlags(cursor, around) ??
		(role === 'value' ? (variableNames(cursor, around) ?? completeFlagValue(cursor, around)) : undefined);
	if (flags) {
		return flags;
	}
	const versions = role === 'value' ? kubernetesVersionsAt(cursor, around.targets) : undefined;
	if (versions) {
		return { range, items: versions };
	}
	return completeStructure(cursor, around);
}

/** The fields of the document, and the arguments of its components. */
function completeStructure(cursor: Cursor, around: Surroundings): Completions | undefined {
	const { site, role, range } = cursor;
	const { document, path } = site;
	const component = componentAt(role === 'key' ? path : path.slice(0, -2));
	const shape = shapeAt(shapeOfDocument(document), path);
	if (
		component !== undefined &&
		(role === 'key' ? shape === undefined || isArgumentsShape(shape) : path.at(-1) === 'name')
	) {
		return completeArguments(cursor, component, around);
	}
	if (document.kind === 'etcd-config' && role === 'key') {
		return { range, items: configKeys(cursor, around), areOfFields: true };
	}
	const ofFields = fieldItems(cursor, shape, around);
	const ofItem = role === 'key' && isItem(path) && entriesOf(site).length === 0 && componentAt(path.slice(0, -1));
	if (ofItem && ofFields) {
		return { range, items: [...ofFields.items, ...completeArguments(cursor, ofItem, around).items] };
	}
	return ofFields && { ...ofFields, areOfFields: !ofFields.items.some(({ isProposal }) => isProposal) };
}

function fieldItems(cursor: Cursor, shape: FieldShape | undefined, around: Surroundings): Completions | undefined {
	const { site, role, range } = cursor;
	if (shape === undefined) {
		return undefined;
	}
	if (typeof shape === 'string') {
		return { range, items: valuesOf(cursor, shape) };
	}
	if (role === 'value' || isListShape(shape)) {
		return undefined;
	}
	const isGates = site.path.at(-1) === 'featureGates' && site.document.kind.startsWith('kubeadm/');
	return { range, items: isGates ? gates(around) : fields(cursor, shape) };
}

function valuesOf({ site: { document, path } }: Cursor, shape: FieldShape): Completion[] {
	const { values = [], default: usual } = factsOfField(document.kind, document.apiVersion, path);
	return valueCompletions(shape === 'bool' ? ['true', 'false'] : values, usual);
}

/** Fields that the map does not contain yet. */
function fields({ site, column, range, file }: Cursor, shape: FieldShapes): Completion[] {
	const isQuoted = /["']/.test(file.source.text[range.start - 1] ?? '');
	const isJson = /^\s*[[{]/.test(file.source.text);
	const present = new Set(entriesOf(site).map(({ key }) => key));
	const { document, path } = site;
	return Object.entries(shape)
		.filter(([name]) => name !== '*' && !present.has(name))
		.map(([name, inner]) => {
			const described = describeField(document.kind, document.apiVersion, [...path, name]);
			const facts = factsOfField(document.kind, document.apiVersion, [...path, name]);
			return {
				label: name,
				kind: 'field' as const,
				insert: isQuoted ? name : isJson ? `"${name}": ` : name + opening(inner, column),
				detail: typeof inner === 'string' ? typeWords(inner) : '',
				...(described && { documentation: t(described.description) }),
				asksForMore: inner === 'bool' || facts.values !== undefined || typeof inner !== 'string',
			};
		});
}

/** Text after a key, up to the position where the user continues. */
function opening(shape: FieldShape, column: number | undefined): string {
	if (typeof shape === 'string' || column === undefined) {
		return ': ';
	}
	const indent = ' '.repeat(column + 2);
	return isListShape(shape) ? `:\n${indent}- ` : `:\n${indent}`;
}

/** Feature gates of kubeadm in the Kubernetes version of the file. */
function gates({ bundle, targets }: Surroundings): Completion[] {
	const { minor } = kubernetesOf(bundle, targets).version;
	return Object.entries(kubeadmGates)
		.filter(([, [since, until]]) => since <= minor && (until === undefined || minor < until))
		.map(([name]) => ({
			label: name,
			kind: 'field',
			insert: `${name}: `,
			detail: typeWords('bool'),
			asksForMore: true,
		}));
}

/** Completes `apiVersion` and `kind` by line, because they determine the kind of the document. */
function headCompletions(text: string, offset: number): (Completions & { readonly isNested: boolean }) | undefined {
	const lineStart = text.lastIndexOf('\n', offset - 1) + 1;
	const [, indent, key, typed = ''] =
		/^(\s*)(apiVersion|kind):\s+["']?([\w./-]*)$/.exec(text.slice(lineStart, offset)) ?? [];
	if (key === undefined) {
		return undefined;
	}
	const rest = /^[\w./-]*/.exec(text.slice(offset))?.[0] ?? '';
	const range = { start: offset - typed.length, end: offset + rest.length };
	const isNested = indent !== '';
	if (key === 'apiVersion') {
		return { range, isNested, items: knownApiVersions.map(apiVersionOf) };
	}
	const items = kindsOf(versionNear(text, lineStart, indent ?? '')).map(kind => valueCompletion(kind, false));
	return items.length > 0 ? { range, isNested, items } : undefined;
}

function apiVersionOf(version: string): Completion {
	const api = kubeadmApis[version];
	return {
		...valueCompletion(version, false),
		detail: kindsOf(version).join(', '),
		...(api?.deprecated !== undefined && { isDeprecated: true }),
	};
}

/** The `apiVersion` next to a line, at the same indentation. */
function versionNear(text: string, lineStart: number, indent: string): string {
	const start = text.lastIndexOf('\n---', lineStart - 1) + 1;
	const end = text.indexOf('\n---', lineStart);
	const own = text.slice(start, end === -1 ? text.length : end);
	const pattern = new RegExp(`^${indent}apiVersion:\\s+["']?([\\w./-]+)`, 'm');
	return pattern.exec(own)?.[1] ?? '';
}

/** Whether the path is an item in a list of strings. */
export function isItem(path: YamlPath): boolean {
	return typeof path.at(-1) === 'number';
}
