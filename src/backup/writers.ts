import { fieldOf, itemsOf, jsonEntriesOf, textOf, type Json, type KubeObject } from '../model/kubernetes.ts';

export interface Writers {
	/** Programs such as kubectl-edit or argocd-controller; empty if unknown. User names are not stored. */
	readonly managers: readonly string[];
	/** RFC 3339 time of the write, if the API server recorded it in the object. */
	readonly writtenAt: string | undefined;
}

export const unknownWriters: Writers = { managers: [], writtenAt: undefined };

/** Entries that the API server makes up. */
const madeUp = ['', 'before-first-apply', 'ancient-changes'];

/** The writer of the first version of an object. */
export function creatorsOf(object: KubeObject): Writers {
	const entries = entriesOf(object);
	// A copy of another object can bring older entries.
	const newest = newestTime(entries);
	return writersIn(entries.filter(entry => textOf(entry, 'time') === newest));
}

/**
 * Who made `after` from `before`. The API server records only writes that add or change a field, so the writer of a removal or a
 * deletion is unknown.
 */
export function writersOfChange(before: KubeObject, after: KubeObject): Writers {
	const times = new Map(entriesOf(before).map(entry => [identityOf(entry), textOf(entry, 'time') ?? '']));
	const entries = entriesOf(after);
	const renewed = entries.filter(entry => {
		const time = times.get(identityOf(entry));
		return time === undefined || (textOf(entry, 'time') ?? '') > time;
	});
	// Times are whole seconds, and a scale has none. But only the writer owns a value that has just changed.
	return writersIn(
		renewed.length > 0 ? renewed : entries.filter(entry => ownsChange(fieldOf(entry, 'fieldsV1'), before, after)),
	);
}

/** The object was written at this time or later. */
export function lastRecordedWrite(object: KubeObject): string | undefined {
	return newestTime(entriesOf(object));
}

function entriesOf(object: KubeObject): readonly Json[] {
	return itemsOf(object, 'metadata', 'managedFields').filter(entry => !madeUp.includes(textOf(entry, 'manager') ?? ''));
}

function identityOf(entry: Json): string {
	return JSON.stringify(['manager', 'operation', 'apiVersion', 'subresource'].map(name => textOf(entry, name)));
}

function newestTime(entries: readonly Json[]): string | undefined {
	return entries
		.flatMap(entry => textOf(entry, 'time') ?? [])
		.sort()
		.at(-1);
}

function writersIn(entries: readonly Json[]): Writers {
	const managers = new Set(entries.flatMap(entry => textOf(entry, 'manager') ?? []));
	return { managers: [...managers], writtenAt: newestTime(entries) };
}

type Value = Json | KubeObject | undefined;

/** Whether a set of managed fields contains a scalar with a new value. Owning a map or list says nothing about its contents. */
function ownsChange(fields: Json | undefined, before: Value, after: Value): boolean {
	if (typeof after !== 'object') {
		return after !== undefined && after !== before;
	}
	return jsonEntriesOf(fields).some(([step, inner]) => ownsChange(inner, childOf(before, step), childOf(after, step)));
}

/** A step is `f:` and the name of a field, or `k:` and the keys of an item of a list. */
function childOf(value: Value, step: string): Json | undefined {
	if (step.startsWith('f:')) {
		return fieldOf(value, step.slice(2));
	}
	const keys = step.startsWith('k:') ? keysIn(step.slice(2)) : [];
	return keys.length > 0
		? itemsOf(value).find(item => keys.every(([name, wanted]) => fieldOf(item, name) === wanted))
		: undefined;
}

function keysIn(text: string): readonly (readonly [string, Json])[] {
	try {
		return jsonEntriesOf(JSON.parse(text));
	} catch (error) {
		if (error instanceof SyntaxError) {
			return [];
		}
		throw error;
	}
}
