import { memoize } from '../../../base/memoize.ts';
import { isAlias, isMap, isNode, isScalar, isSeq, type Pair, type YAMLMap } from 'yaml';
import type { Anchors } from '../anchors.ts';
import { decodedOffsets } from './decoded-offsets.ts';
import type { Range } from '../source.ts';

/** The parsed text, and how its offsets map to the file. They differ for YAML in a string. */
export interface YamlSource {
	readonly text: string;
	readonly anchors: Anchors;
	readonly toFile: (range: Range) => Range;
	/** Whether the text is the value of a field in another document. */
	readonly isEmbedded: boolean;
	/** Whether it is a template with conditions or loops. */
	readonly hasBranches?: boolean;
}

/** Maximum depth for finding the first scalar of a node. */
const firstScalarDepth = 8;

/**
 * A node with its position in the file. Reads like Kubernetes: aliases and merge keys are resolved, and the last of
 * duplicate keys is used. Missing values are `undefined`; never throws.
 */
export class YamlValue {
	readonly #source: YamlSource;
	readonly #node: unknown;
	readonly #key: unknown;

	constructor(source: YamlSource, node: unknown, key?: unknown) {
		this.#source = source;
		this.#node = source.anchors.follow(node);
		this.#key = key;
	}

	/** For files in this folder that need the YAML node. */
	get node(): unknown {
		return this.#node;
	}

	get key(): unknown {
		return this.#key;
	}

	get source(): YamlSource {
		return this.#source;
	}

	/** The value of a key; `occurrence` selects one of several duplicate keys. */
	get(key: string, occurrence = -1): YamlValue | undefined {
		const pair = isMap(this.#node) ? this.#pairs(this.#node, key).at(occurrence) : undefined;
		return pair && new YamlValue(this.#source, pair.value, pair.key);
	}

	at(...path: readonly (string | number)[]): YamlValue | undefined {
		return path.reduce<YamlValue | undefined>((value, step) => value?.step(step), this);
	}

	/** The deepest existing value on `path`. */
	deepest(...path: readonly (string | number)[]): YamlValue {
		const next = path[0] === undefined ? undefined : this.step(path[0]);
		return next?.deepest(...path.slice(1)) ?? this;
	}

	step(step: string | number): YamlValue | undefined {
		if (typeof step === 'string' || !isSeq(this.#node)) {
			return this.get(String(step));
		}
		return step in this.#node.items ? new YamlValue(this.#source, this.#node.items[step]) : undefined;
	}

	/** The items of a list; empty for other nodes. */
	items(): YamlValue[] {
		return isSeq(this.#node) ? this.#node.items.map(item => new YamlValue(this.#source, item)) : [];
	}

	/** The keys of a map with their values, without merged ones; empty for other nodes. */
	entries(): (readonly [key: string, value: YamlValue])[] {
		return isMap(this.#node)
			? this.#node.items.map(pair => [keyText(pair), new YamlValue(this.#source, pair.value, pair.key)] as const)
			: [];
	}

	get isList(): boolean {
		return isSeq(this.#node);
	}

	/** A scalar as written: `8589934592` and `0x10` are not converted. */
	text(): string | undefined {
		const node = this.#node;
		if (!isScalar(node) || node.value === null) {
			return undefined;
		}
		return typeof node.value === 'string' ? node.value : (node.source ?? String(node.value));
	}

	/** Range of a scalar with its quotes; for a map or list, that of its first scalar, so that no block is marked. */
	range(): Range {
		return this.#source.toFile(this.#innerRange());
	}

	/** Key and value if both are on one line, otherwise the key. */
	entryRange(): Range {
		return this.hasKey ? this.#source.toFile(this.#innerEntryRange()) : this.range();
	}

	keyRange(): Range {
		return this.hasKey ? this.#source.toFile(ownRange(this.#key) ?? this.#innerRange()) : this.range();
	}

	get hasKey(): boolean {
		return ownRange(this.#key) !== undefined;
	}

	/** For a string that contains other text: converts offsets in its value to offsets in the file. */
	innerToFile(): (range: Range) => Range {
		const whole = this.#innerRange();
		const offsets = isScalar(this.#node) ? decodedOffsets(this.#node, this.#source.text) : undefined;
		return ({ start, end }) => this.#source.toFile(offsets ? { start: offsets(start), end: offsets(end) } : whole);
	}

	#innerRange(): Range {
		return (
			(isScalar(this.#node) ? ownRange(this.#node) : undefined) ?? firstScalar(this.#node, firstScalarDepth) ?? noRange
		);
	}

	#innerEntryRange(): Range {
		const key = ownRange(this.#key) ?? noRange;
		const value = isScalar(this.#node) ? ownRange(this.#node) : undefined;
		const isOneLine = value && value.start >= key.end && !/[\r\n]/.test(this.#source.text.slice(key.start, value.end));
		return isOneLine ? { start: key.start, end: value.end } : key;
	}

	/** The pairs with a key: own ones take precedence over merged ones. */
	#pairs(map: YAMLMap, key: string, seen?: Set<unknown>): readonly Pair[] {
		const own = pairsWith(map, key);
		const merges = own.length > 0 || seen?.has(map) ? [] : pairsWith(map, '<<');
		if (merges.length === 0) {
			return own;
		}
		const merged = merges.flatMap(pair => this.#mergedMaps(pair.value));
		(seen ??= new Set()).add(map);
		for (const each of merged) {
			const found = this.#pairs(each, key, seen);
			if (found.length > 0) {
				return found;
			}
		}
		return [];
	}

	#mergedMaps(value: unknown): YAMLMap[] {
		const node = this.#source.anchors.follow(value);
		const all: readonly unknown[] = isSeq(node) ? node.items : [node];
		return all.map(each => this.#source.anchors.follow(each)).filter(isMap);
	}
}

/** Cached: checks look up each key of a map. */
const pairsByKey = memoize((map: YAMLMap) => Map.groupBy(map.items, keyText));

/** For the usual small maps, a search is faster than an index. */
function pairsWith(map: YAMLMap, key: string): readonly Pair[] {
	return map.items.length < 16 ? map.items.filter(pair => keyText(pair) === key) : (pairsByKey(map).get(key) ?? []);
}

const noRange: Range = { start: 0, end: 0 };

function keyText({ key }: Pair): string {
	return isScalar(key) ? String(key.value) : String(key);
}

function ownRange(node: unknown): Range | undefined {
	return isNode(node) && node.range ? { start: node.range[0], end: node.range[1] } : undefined;
}

function firstScalar(node: unknown, depth: number): Range | undefined {
	if (isScalar(node) || isAlias(node)) {
		return ownRange(node);
	}
	const first = isMap(node) ? (node.items[0]?.key ?? undefined) : isSeq(node) ? node.items[0] : undefined;
	const own = ownRange(node);
	const inside = depth > 0 && first !== undefined ? firstScalar(first, depth - 1) : undefined;
	return inside ?? (own && { start: own.start, end: own.start });
}
