import { isDeepStrictEqual } from 'node:util';
import { t } from '../../base/localize.ts';
import { isMasked, showMasksAsHidden } from '../../base/masks.ts';
import { isObject } from '../../base/shapes.ts';
import { wholeMessage } from '../../base/whole-message.ts';
import type { YamlPath } from '../../model/finding.ts';
import { fieldOf, itemsOf, jsonEntriesOf, textOf, type Json } from '../../model/kubernetes.ts';
import type { FieldChange } from '../../model/shapes/lead-shape.ts';

/** A field with its two values. A missing one is not set. */
export interface FieldDifference {
	readonly path: YamlPath;
	/** The path for people, with the names of items in place of their numbers. */
	readonly label: string;
	readonly before: Json | undefined;
	readonly after: Json | undefined;
}

/** With its words, such as "port 80 → 81". */
export interface DescribedField extends FieldChange {
	readonly text: string;
}

const maxValueLength = 120;

/** The innermost fields that differ. A list is one field, unless its items are maps and still have their places. */
export function listFieldDifferences(
	before: Json | undefined,
	after: Json | undefined,
	path: YamlPath = [],
	label = '',
): FieldDifference[] {
	if (isDeepStrictEqual(before, after) || (isEmpty(before) && isEmpty(after))) {
		return [];
	}
	const below = (step: string | number, name: string): FieldDifference[] =>
		listFieldDifferences(fieldOf(before, step), fieldOf(after, step), [...path, step], name);
	if (isObject(before) && isObject(after)) {
		const keys = [...new Set([...Object.keys(before), ...Object.keys(after)])];
		return keys.flatMap(key => below(key, label === '' ? key : `${label}.${key}`));
	}
	if (haveSameItems(itemsOf(before), itemsOf(after))) {
		return itemsOf(after).flatMap((item, index) => below(index, `${label}[${textOf(item, 'name') ?? index}]`));
	}
	return mayBeEqual(before, after) ? [] : [{ path, label, before, after }];
}

/** A recording hides more than a kept state or a bundle does, also in the items of a list. */
function mayBeEqual(a: Json | undefined, b: Json | undefined): boolean {
	if (a === undefined || b === undefined) {
		return a === b;
	}
	if (typeof a !== 'object' || typeof b !== 'object') {
		return a === b || isHidden(a) || isHidden(b);
	}
	return Object.keys({ ...a, ...b }).every(key => mayBeEqual(fieldOf(a, key), fieldOf(b, key)));
}

/** A snapshot has empty values for fields that an API server leaves out. */
function isEmpty(value: Json | undefined): boolean {
	return value === undefined || value === '' || (typeof value === 'object' && Object.keys(value).length === 0);
}

function isHidden(value: Json): boolean {
	return typeof value === 'string' && !value.includes('\n') && isMasked(value);
}

function haveSameItems(before: readonly Json[], after: readonly Json[]): boolean {
	const isSame = (item: Json, index: number): boolean =>
		isObject(item) && isObject(after[index]) && textOf(item, 'name') === textOf(after[index], 'name');
	return before.length > 0 && before.length === after.length && before.every(isSame);
}

/** Of two lists or texts, only the items or lines that the other one lacks. */
export function toFieldChange({ label, before, after }: Omit<FieldDifference, 'path'>): DescribedField {
	const [old, present] = [splitValue(before), splitValue(after)];
	const isLong = old.length > 3 || present.length > 3 || [...old, ...present].some(part => showValue(part).length > 40);
	const lacking = [listLacking(old, present), listLacking(present, old)] as const;
	const [left, right] = isLong && lacking.some(({ length }) => length > 0) ? lacking : [old, present];
	const show = (parts: readonly Json[]): string => wholeMessage(parts.map(showValue).join(', '), maxValueLength);
	const change = {
		field: label,
		...(left.length > 0 && { before: show(left) }),
		...(right.length > 0 && { after: show(right) }),
	};
	return { ...change, text: describeField(change, [before, after].some(hasParts)) };
}

function hasParts(value: Json | undefined): boolean {
	return Array.isArray(value) || (typeof value === 'string' && value.includes('\n'));
}

function describeField({ field, before, after }: FieldChange, isList: boolean): string {
	if (after === undefined) {
		return isList ? t('removed {0} from {1}', before ?? '', field) : t('removed {0} (was {1})', field, before ?? '');
	}
	if (before === undefined) {
		return isList ? t('added {0} to {1}', after, field) : t('set {0} to {1}', field, after);
	}
	return `${field} ${before} → ${after}`;
}

/** The order of the keys in an item does not count, because each source has its own. */
export function listLacking(items: readonly Json[], others: readonly Json[]): Json[] {
	const isOther = (item: Json): boolean =>
		typeof item === 'object' ? others.some(other => isDeepStrictEqual(item, other)) : others.includes(item);
	return items.filter(item => !isOther(item));
}

function splitValue(value: Json | undefined): readonly Json[] {
	if (typeof value === 'string' && value.includes('\n')) {
		return value.split('\n').flatMap(line => line.trim() || []);
	}
	return value === undefined ? [] : Array.isArray(value) ? value : [value];
}

function showValue(value: Json): string {
	if (Array.isArray(value)) {
		return `[${value.map(showValue).join(', ')}]`;
	}
	if (typeof value === 'object') {
		const entries = jsonEntriesOf(value).map(([key, each]) => `${key}: ${showValue(each)}`);
		return `{${entries.join(', ')}}`;
	}
	return value === '' ? '""' : showMasksAsHidden(String(value));
}
