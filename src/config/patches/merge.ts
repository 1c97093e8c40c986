import { applyPatch, type Operation } from 'rfc6902';
import { t } from '../../base/localize.ts';
import { isObject } from '../../base/shapes.ts';

/** The field by which a strategic patch matches the items of a list in a pod. It replaces all other lists. */
const mergeKeys: ReadonlyMap<string, string> = new Map([
	['containers', 'name'],
	['initContainers', 'name'],
	['volumes', 'name'],
	['env', 'name'],
	['imagePullSecrets', 'name'],
	['volumeMounts', 'mountPath'],
	['volumeDevices', 'devicePath'],
	['ports', 'containerPort'],
	['hostAliases', 'ip'],
]);

/** kubeadm cannot apply a patch. The message says why. */
export class PatchError extends Error {}

/** A merge patch of RFC 7386. A strategic one also merges some lists, and has the directive `$patch`. */
export function mergePatch(base: unknown, patch: unknown, isStrategic: boolean): unknown {
	if (!isObject(patch)) {
		return patch;
	}
	const directive = isStrategic ? patch['$patch'] : undefined;
	const merged = new Map(Object.entries(isObject(base) && directive === undefined ? base : {}));
	for (const [key, value] of Object.entries(directive === 'delete' ? {} : patch)) {
		const old = merged.get(key);
		const mergeKey = isStrategic ? mergeKeys.get(key) : undefined;
		if (value === null || key === '$patch') {
			merged.delete(key);
		} else if (mergeKey !== undefined && Array.isArray(old) && Array.isArray(value)) {
			merged.set(key, mergeItems(old, value, key, mergeKey));
		} else if (mergeKey !== undefined && Array.isArray(value)) {
			merged.set(
				key,
				value.filter(item => !isObject(item) || item['$patch'] === undefined),
			);
		} else {
			merged.set(key, mergePatch(old, value, isStrategic));
		}
	}
	return Object.fromEntries(merged);
}

/** In the order of the patch. Another item goes before the first of these that was behind it. Source: `mergeSortedSlice` of Kubernetes. */
function mergeItems(base: readonly unknown[], patch: readonly unknown[], list: string, key: string): unknown[] {
	const read = (item: unknown, field: string): unknown => (isObject(item) ? item[field] : undefined);
	const items = patch.filter(item => read(item, '$patch') === undefined);
	if (patch.some(item => read(item, '$patch') === 'replace')) {
		return items;
	}
	if (patch.some(item => read(item, key) === undefined)) {
		throw new PatchError(t('Each item of "{0}" needs "{1}".', list, key));
	}
	const findIn = (others: readonly unknown[], item: unknown): unknown =>
		others.find(each => read(each, key) === read(item, key));
	const kept = base.filter(item => read(findIn(patch, item), '$patch') !== 'delete');
	const others = kept.filter(item => !findIn(items, item));
	const merged = items.flatMap(item => {
		const old = findIn(kept, item);
		const earlier = others.filter(other => kept.indexOf(other) < kept.indexOf(old));
		return [...others.splice(0, earlier.length), old ? mergePatch(old, item, true) : item];
	});
	return [...merged, ...others];
}

/** One operation of RFC 6902. */
export function applyOperation(base: unknown, operation: unknown): unknown {
	if (!isOperation(operation)) {
		throw new PatchError(t('An operation needs a valid "op", and a "path" that starts with "/".'));
	}
	// The library of kubeadm also replaces a field that is missing.
	const isField = operation.op === 'replace' && !/\/(?:\d+|-)$/.test(operation.path);
	const result: unknown = JSON.parse(JSON.stringify(base));
	const [error] = applyPatch(result, [isField ? { ...operation, op: 'add' } : operation]);
	if (error) {
		throw new PatchError(t('"{0}" fails at {1}.', operation.op, operation.path));
	}
	return result;
}

function isOperation(value: unknown): value is Operation {
	const { op, path, from } = isObject(value) ? value : {};
	const isPointer = (text: unknown): boolean => typeof text === 'string' && text.startsWith('/');
	const hasSource = (op === 'move' || op === 'copy') && isPointer(from);
	return isPointer(path) && (hasSource || ['add', 'remove', 'replace', 'test'].includes(String(op)));
}
