import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { applyEdits, editsOf, parseFile } from '../../config/parse/index.ts';
import type { YamlPath } from '../../model/finding.ts';
import type { FixEdit } from '../../model/fix.ts';
import type { SettingChange } from './setting-change.ts';
import { isSame, readSettings, type Setting, type Settings } from './settings.ts';

/** A real file. `name` is for messages. */
export interface SettingsFile {
	readonly name: string;
	readonly component: string;
	readonly text: string;
}

const document = 'settings.yaml';

/**
 * The text with the changes, in its own style and with its comments. A new item goes below the one that is above it in `wanted`.
 * Throws `ExpectedError` unless the result has exactly these changes.
 */
export function writeSettings(file: SettingsFile, changes: readonly SettingChange[], wanted: Settings): string {
	// A list that has lost its last item is gone, so the additions come first.
	const ordered = changes.toSorted((a, b) => Number(a.to === undefined) - Number(b.to === undefined));
	let { text } = file;
	for (const { key, to } of ordered) {
		const before = readSettings(text, file.component);
		text = applyInOrder(text, listEdits(key, to, before, wanted));
		const after = readSettings(text, file.component);
		const others = [...before.keys(), ...after.keys()].filter(each => each !== key);
		if (!isSame(after.get(key), to) || others.some(each => !isSame(before.get(each), after.get(each)))) {
			throw new ExpectedError(
				t('Quorum cannot change {0} in {1} as that file is written. Change it there first.', key, file.name),
			);
		}
	}
	return text;
}

/** It leaves out an edit that is not possible. */
function applyInOrder(text: string, edits: readonly FixEdit[]): string {
	let result = text;
	for (const edit of edits) {
		const file = parseFile({ path: document, text: result, isWanted: true });
		result = applyEdits(result, editsOf({ title: '', edits: [edit] }, file) ?? []);
	}
	return result;
}

function listEdits(key: string, to: Setting | undefined, real: Settings, wanted: Settings): FixEdit[] {
	const present = real.get(key)?.places.map(({ path }) => path) ?? [];
	const [first, second] = to?.places ?? [];
	const [last] = present.toReversed();
	if (!to || !first) {
		return listDeletions(key, present, real);
	}
	if (last && present.length === 1 && !second) {
		const { written: value } = first;
		const isScalar = typeof value !== 'object';
		return [isScalar ? { kind: 'set', document, path: last, value } : { kind: 'replace', document, path: last, value }];
	}
	const path = inRealFile(first.path, real);
	if (typeof path.at(-1) === 'string') {
		return [insertField(path, first.written)];
	}
	const values = to.places.map(({ written }) => written);
	const above = last ?? findItemAbove(to, path.slice(0, -1), real, wanted);
	if (!above) {
		return [insertField(path.slice(0, -1), values)];
	}
	return [
		...values.toReversed().map((value): FixEdit => ({ kind: 'insertItem', document, path: above, value })),
		...present.toReversed().map((each): FixEdit => ({ kind: 'delete', document, path: each })),
	];
}

function insertField(path: YamlPath, value: Setting['value']): FixEdit {
	return { kind: 'insert', document, path: path.slice(0, -1), key: String(path.at(-1)), value };
}

function listDeletions(key: string, paths: readonly YamlPath[], real: Settings): FixEdit[] {
	const [first = []] = paths;
	const list = first.slice(0, -1);
	const isOnlyItem = typeof first.at(-1) === 'number' && listItems(list, real).every(item => item.key === key);
	return (isOnlyItem ? [list] : paths.toReversed()).map(path => ({ kind: 'delete', document, path }));
}

/** A patch can have put another container first. */
function inRealFile(path: YamlPath, real: Settings): YamlPath {
	const index = real.get('name')?.places[0]?.path[2];
	return path[1] === 'containers' && index !== undefined ? path.with(2, index) : path;
}

function listItems(list: YamlPath, settings: Settings): { readonly key: string; readonly path: YamlPath }[] {
	const all = [...settings.values()].flatMap(({ key, places }) => places.map(({ path }) => ({ key, path })));
	return all
		.filter(({ path }) => path.slice(0, -1).join() === list.join())
		.toSorted((a, b) => Number(a.path.at(-1)) - Number(b.path.at(-1)));
}

/** Undefined if the real file has no such list. */
function findItemAbove({ key }: Setting, list: YamlPath, real: Settings, wanted: Settings): YamlPath | undefined {
	const items = listItems(list, real);
	const keys = [...wanted.keys()];
	const above = keys.slice(0, keys.indexOf(key)).findLast(each => items.some(item => item.key === each));
	return (items.findLast(item => item.key === above) ?? items.at(-1))?.path;
}
