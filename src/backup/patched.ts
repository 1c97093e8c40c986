import { isObject } from '../base/shapes.ts';

type Fields = Readonly<Record<string, unknown>>;

/**
 * The result of a JSON merge patch (RFC 7386), or of a strategic merge patch as kubectl creates it. kubectl sends the order of
 * each list that must be merged, and this order names the merge key, so no schema is needed. Sets no defaults.
 */
export function patched(original: unknown, patch: unknown): unknown {
	if (!isObject(patch)) {
		return patch;
	}
	const retained = patch['$retainKeys'];
	const before = isObject(original) && patch['$patch'] !== 'replace' ? Object.entries(original) : [];
	const fields = new Map(before.filter(([name]) => !Array.isArray(retained) || retained.includes(name)));
	const names = Object.keys(patch).map(name => name.replace(/^\$(setElementOrder|deleteFromPrimitiveList)\//, ''));
	for (const name of new Set(names.filter(each => each !== '$patch' && each !== '$retainKeys'))) {
		if (patch[name] === null) {
			fields.delete(name);
		} else {
			fields.set(name, mergedList(listOf(fields.get(name)), patch, name) ?? patched(fields.get(name), patch[name]));
		}
	}
	return Object.fromEntries(fields);
}

/** Undefined if the patch does not merge this field as a list. */
function mergedList(original: readonly unknown[], patch: Fields, name: string): unknown[] | undefined {
	const order = listOf(patch[`$setElementOrder/${name}`]);
	const changes = listOf(patch[name]);
	const removed = [
		...changes.filter(item => isObject(item) && item['$patch'] === 'delete'),
		...listOf(patch[`$deleteFromPrimitiveList/${name}`]),
	];
	const example = order[0] ?? removed[0];
	if (example === undefined) {
		return undefined;
	}
	const mergeKey = isObject(example) ? Object.keys(example).find(key => key !== '$patch') : undefined;
	const idOf = (item: unknown) => (mergeKey !== undefined && isObject(item) ? item[mergeKey] : item);
	// Items can share their key, such as a port for TCP and UDP. The API server also changes only the first one.
	const items = Map.groupBy(original, idOf);
	for (const change of changes) {
		const [first, ...others] = items.get(idOf(change)) ?? [];
		items.set(idOf(change), [patched(first, change), ...others]);
	}
	removed.forEach(item => items.delete(idOf(item)));
	return [...new Set([...order.map(idOf), ...items.keys()])].flatMap(id => items.get(id) ?? []);
}

function listOf(value: unknown): readonly unknown[] {
	return Array.isArray(value) ? value : [];
}
