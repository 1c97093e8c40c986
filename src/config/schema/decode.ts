import { entriesOf, fieldAt, itemSites, rootOf, type Site } from '../analysis/config-tree.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import { plainInt } from '../analysis/go-scalar.ts';
import { parseQuantity } from '../../base/formats/kubernetes-quantity.ts';
import { fieldShape, isArgumentsShape, isListShape, isOpenApi } from './config-fields.ts';
import type { FieldShape, FieldShapes } from './field-shape.ts';
import { memoize } from '../../base/memoize.ts';

/** A difference between a document and its type, as the strict decoder of Kubernetes reports it. */
export type Mismatch =
	| { readonly kind: 'unknown'; readonly site: Site; readonly name: string; readonly known: FieldShapes }
	| { readonly kind: 'type'; readonly site: Site; readonly expected: string }
	| { readonly kind: 'arguments'; readonly site: Site; readonly expected: 'map' | 'list' };

/** Cached: several rules need the mismatches of each document. */
const decodeOnce = memoize((_document: ConfigDocument, root: Site, shape: FieldShape) => [...decode(root, shape)]);

export function mismatchesOf(root: Site, shape: FieldShape): readonly Mismatch[] {
	return decodeOnce(root.document, root, shape);
}

/** Placeholders and empty fields match every type. Only the last of duplicate keys is used. */
export function* decode(site: Site, shape: FieldShape, outer: FieldShapes = {}): Generator<Mismatch> {
	const { node } = site;
	if (shape === 'any' || (node.kind === 'scalar' && (node.opaque || node.type === 'null'))) {
		return;
	}
	if (typeof shape === 'string') {
		if (node.kind !== 'scalar' || !fits(node.type, node.text, shape)) {
			yield { kind: 'type', site, expected: shape };
		}
	} else if (isListShape(shape)) {
		yield* decodeList(site, shape, outer);
	} else {
		yield* decodeMap(site, shape, outer);
	}
}

function* decodeList(site: Site, shape: readonly [FieldShape], outer: FieldShapes): Generator<Mismatch> {
	if (site.node.kind === 'list') {
		for (const item of itemSites(site)) {
			yield* decode(item, shape[0]);
		}
	} else if (
		site.node.kind === 'map' &&
		isArgumentsShape(shape) &&
		!isOneArgument(site) &&
		!site.document.kind.startsWith('kubelet/')
	) {
		yield* takesArgumentMap(site)
			? decodeMap(site, { '*': 'string' }, outer)
			: [{ kind: 'arguments', site, expected: 'list' } as const];
	} else {
		yield { kind: 'type', site, expected: 'list' };
	}
}

/** kind converts the arguments of a patch without an API version to a list. Source: its pkg/internal/patch. */
function takesArgumentMap({ document, path }: Site): boolean {
	const isKindPatch = document.isPart === true && !fieldAt(rootOf(document), 'apiVersion');
	return /[eE]xtraArgs$/.test(String(path.at(-1))) && (isKindPatch || isOpenApi(document.apiVersion));
}

/** `name` and `value` without the dash before them. */
function isOneArgument(site: Site): boolean {
	return [...new Set(entriesOf(site).map(({ key }) => key))].sort().join() === 'name,value';
}

function* decodeMap(site: Site, shape: FieldShapes, outer: FieldShapes): Generator<Mismatch> {
	if (site.node.kind !== 'map') {
		// In kubeadm documents, a map of strings contains arguments.
		const isList =
			site.node.kind === 'list' && isArgumentsShape(shape) && !/^kube(?:let|proxy)/.test(site.document.kind);
		yield isList ? { kind: 'arguments', site, expected: 'map' } : { kind: 'type', site, expected: 'map' };
		return;
	}
	const entries = entriesOf(site);
	for (const [index, entry] of entries.entries()) {
		const inner = fieldShape(shape, entry.key);
		if (inner === undefined || isIndentedTooFar(entry, shape, outer)) {
			yield { kind: 'unknown', site: entry, name: entry.key, known: shape };
		} else if (entries.findLastIndex(other => other.key === entry.key) === index) {
			yield* decode(entry, inner, shape);
		}
	}
}

/** A section or list of the outer map among scalars with free names, such as arguments or feature gates. */
function isIndentedTooFar(
	{ key, node }: Site & { readonly key: string },
	shape: FieldShapes,
	outer: FieldShapes,
): boolean {
	const isFree = typeof shape['*'] === 'string' && shape['*'] !== 'any' && !Object.hasOwn(shape, key);
	const isSection = isFree && Object.hasOwn(outer, key) && typeof outer[key] !== 'string';
	return isSection && (node.kind !== 'scalar' || node.type === 'null');
}

const integers: Readonly<Record<string, number>> = { uint32: 2 ** 32, int32: 2 ** 31, int64: 2 ** 63, int: 2 ** 63 };

/** Whether Go's JSON decoder accepts a scalar for a type. Other rules check the content of strings. */
function fits(written: string, text: string, expected: string): boolean {
	const bound = integers[expected];
	if (bound !== undefined) {
		// 6443.0 becomes an integer in the conversion to JSON.
		const value = written === 'int' ? plainInt(text) : written === 'float' ? Number(text) : NaN;
		const least = expected.startsWith('u') ? 0 : -bound;
		return Number.isInteger(value) && value >= least && value < bound;
	}
	switch (expected) {
		case 'bool':
			return written === 'bool';
		case 'float64':
			return written === 'int' || written === 'float';
		case 'DurationOrNumber':
			return written === 'string' || written === 'int';
		case 'Quantity':
			return written !== 'bool' && parseQuantity(text) !== undefined;
		default:
			return written === 'string';
	}
}
