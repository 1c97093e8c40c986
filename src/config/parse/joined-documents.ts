import { isMap, isScalar, YAMLMap, type Pair } from 'yaml';
import { shapeOf } from '../schema/config-fields.ts';
import { keyText } from './config-node.ts';

/**
 * Splits the top-level map of a document where a `---` was forgotten, so that each half is judged as the document that it
 * was meant to be. Returns other contents as they are.
 */
export function splitJoinedDocuments(contents: unknown): unknown[] {
	if (!isMap(contents) || contents.flow || contents.items.filter(pair => keyText(pair) === 'kind').length < 2) {
		return [contents];
	}
	const pairs = contents.items;
	const starts = [0];
	for (let start = findNextStart(pairs, 0); start !== undefined; start = findNextStart(pairs, start)) {
		starts.push(start);
	}
	return starts.length === 1 ? [contents] : starts.map((start, index) => toMap(pairs.slice(start, starts[index + 1])));
}

/** The keys of a document are searched this far. The largest kind has about 130. */
const maxKeys = 400;

/** The index of the first key of the document after the one that starts at `from`. */
function findNextStart(all: readonly Pair[], from: number): number | undefined {
	const pairs = all.slice(from, from + maxKeys);
	const keys = pairs.map(keyText);
	const indexesOf = (name: string): number[] => keys.flatMap((key, index) => (key === name ? [index] : []));
	const [kind = 0, nextKind] = indexesOf('kind');
	const [version = 0, nextVersion] = indexesOf('apiVersion');
	if (nextKind === undefined) {
		return undefined;
	}
	const textAt = (index: number): string => {
		const value = pairs[index]?.value;
		return isScalar(value) ? String(value.value) : '';
	};
	const isOtherObject = textAt(kind) !== textAt(nextKind) || indexesOf('metadata').length > 1;
	const [earliest, latest] = [Math.max(kind, version) + 1, Math.min(nextKind, nextVersion ?? nextKind)];
	// A repeated line is a duplicate key.
	if (!isOtherObject || earliest > latest || (nextVersion === undefined && earliest === latest)) {
		return undefined;
	}
	// kubeadm prints fields in alphabetical order: `apiServer` comes before the `apiVersion` of its document.
	const first = shapeOf(textAt(version), textAt(kind)) ?? {};
	const second = shapeOf(textAt(nextVersion ?? version), textAt(nextKind)) ?? {};
	const isOfSecond = (key: string): boolean => Object.hasOwn(second, key) && !Object.hasOwn(first, key);
	return from + Math.max(earliest, keys.slice(0, latest).findLastIndex(key => !isOfSecond(key)) + 1);
}

function toMap(pairs: Pair[]): YAMLMap {
	const map = new YAMLMap();
	const [first, last] = [pairs[0]?.key, pairs.at(-1)?.value ?? pairs.at(-1)?.key].map(
		node => (node as { readonly range?: readonly number[] } | null | undefined)?.range,
	);
	map.items = pairs;
	map.range = [first?.[0] ?? 0, last?.[1] ?? 0, last?.[2] ?? 0];
	return map;
}
