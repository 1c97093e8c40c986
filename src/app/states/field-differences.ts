import { isDeepStrictEqual } from 'node:util';
import { t } from '../../base/localize.ts';
import { isMasked } from '../../base/masks.ts';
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
	// A recording hides more than a kept state does.
	const isUnknown = before !== undefined && after !== undefined && [before, after].some(isHidden);
	return isUnknown ? [] : [{ path, label, before, after }];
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
export function toFieldChange({ label, before, after }: Omit<FieldDifference, 'path'>): FieldChange {
	const [old, present] = [splitValue(before), splitValue(after)];
	const isLong = old.length > 3 || present.length > 3 || [...old, ...present].some(part => part.length > 40);
	const lacking = [old.filter(part => !present.includes(part)), present.filter(part => !old.includes(part))] as const;
	const [left, right] = isLong && lacking.some(({ length }) => length > 0) ? lacking : [old, present];
	const show = (parts: readonly string[]): string => wholeMessage(parts.join(', '), maxValueLength);
	return {
		field: label,
		...(left.length > 0 && { before: show(left) }),
		...(right.length > 0 && { after: show(right) }),
	};
}

function splitValue(value: Json | undefined): string[] {
	if (typeof value === 'string' && value.includes('\n')) {
		return value.split('\n').flatMap(line => (line.trim() === '' ? [] : showValue(line.trim())));
	}
	return value === undefined ? [] : Array.isArray(value) ? value.map(showValue) : [showValue(value)];
}

function showValue(value: Json): string {
	if (Array.isArray(value)) {
		return `[${value.map(showValue).join(', ')}]`;
	}
	if (typeof value === 'object') {
		const entries = jsonEntriesOf(value).map(([key, each]) => `${key}: ${showValue(each)}`);
		return `{${entries.join(', ')}}`;
	}
	return value === '' ? '""' : String(value).replace(/\(removed(?: \d+)?\)|__removed__/g, () => t('(hidden)'));
}
