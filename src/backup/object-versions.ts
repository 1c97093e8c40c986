import { fieldOf, textOf, type Json, type KubeObject } from '../model/kubernetes.ts';
import { sourceOfChange, type ChangeSource, type KeptHistory } from '../storage/format/kept-history.ts';
import { isUnreadable, storedObject } from './stored-object.ts';
import { creatorsOf, lastRecordedWrite, unknownWriters, writersOfChange, type Writers } from './writers.ts';

export interface FieldChange {
	/** `spec.containers[web].image` */
	readonly path: string;
	/** Undefined if the field was added. */
	readonly before: string | undefined;
	/** Undefined if the field was removed. */
	readonly after: string | undefined;
}

export interface ObjectVersion extends Writers {
	readonly revision: number;
	readonly source: ChangeSource;
	/** `known` is the oldest version in the file, if it is not the first one. */
	readonly what: 'created' | 'known' | 'changed' | 'deleted' | 'unreadable';
	readonly changes: readonly FieldChange[];
}

/** The versions of an object that the history has, oldest first, each compared with the one before. */
export function* objectVersions(history: KeptHistory, key: string): Generator<ObjectVersion> {
	let before: KubeObject | undefined;
	for (const change of history.changesWithFreed(key).toReversed()) {
		const { main: revision, isTombstone } = change;
		const source = sourceOfChange(change);
		const pair = isTombstone ? undefined : history.read(key, change);
		const object = pair && storedObject(pair);
		if (isTombstone || object === undefined || isUnreadable(object)) {
			yield { revision, source, what: isTombstone ? 'deleted' : 'unreadable', ...unknownWriters, changes: [] };
			before = undefined;
			continue;
		}
		const what = pair?.createRevision === revision ? 'created' : before ? 'changed' : 'known';
		yield {
			revision,
			source,
			what,
			...writersOf(what, before, object),
			changes: before && what === 'changed' ? changedFields(before, object) : [],
		};
		before = object;
	}
}

function writersOf(what: ObjectVersion['what'], before: KubeObject | undefined, object: KubeObject): Writers {
	if (what === 'created') {
		return creatorsOf(object);
	}
	return before ? writersOfChange(before, object) : { managers: [], writtenAt: lastRecordedWrite(object) };
}

/** Different in every version. */
const ignored = /^metadata\.(managedFields|resourceVersion|generation)\b/;

/** For a Secret, only the names of the changed fields. */
export function changedFields(before: KubeObject, after: KubeObject): FieldChange[] {
	const [old, now] = [new Map(leavesOf(before, '')), new Map(leavesOf(after, ''))];
	const hidesValue = (path: string) => after.kind === 'Secret' && !/^(type|metadata\.(name|labels))\b/.test(path);
	const shown = (path: string, value: string | undefined) =>
		value !== undefined && hidesValue(path) ? '(hidden)' : value;
	return [...new Set([...old.keys(), ...now.keys()])]
		.filter(path => old.get(path) !== now.get(path) && !ignored.test(path))
		.map(path => ({ path, before: shown(path, old.get(path)), after: shown(path, now.get(path)) }));
}

function* leavesOf(value: Json | KubeObject | null | undefined, path: string): Generator<[path: string, text: string]> {
	if (typeof value !== 'object' || value === null) {
		yield [path, String(value)];
	} else if (Array.isArray(value)) {
		const names = value.map((item: Json, index) => textOf(item, 'name') ?? textOf(item, 'type') ?? String(index));
		const isNamed = new Set(names).size === names.length;
		for (const [index, item] of value.entries()) {
			yield* leavesOf(item, `${path}[${isNamed ? names[index] : index}]`);
		}
	} else {
		for (const name of Object.keys(value)) {
			yield* leavesOf(fieldOf(value, name), path === '' ? name : `${path}.${name}`);
		}
	}
}
