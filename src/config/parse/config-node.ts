import { isMap, isScalar, isSeq, type Node, type Pair, type Scalar } from 'yaml';
import type { ConfigEntry, ConfigNode, ConfigScalar } from '../../model/facts.ts';
import { plainScalarType } from '../analysis/go-scalar.ts';
import { isPlaceholder } from '../../base/placeholder.ts';
import { isConditional } from './embedded/parse-template.ts';
import { isOpenCollection } from './placeholders.ts';
import type { YamlSource } from './yaml/yaml-value.ts';

/** Aliases of aliases can expand to billions of nodes; no valid configuration has more than this. */
const maxNodes = 100_000;
const deepest = 100;

const opaque: ConfigScalar = { kind: 'scalar', type: 'string', text: '', opaque: true };
const nothing: ConfigScalar = { kind: 'scalar', type: 'null', text: '' };

/** Converts a YAML node to data, with the order of the file and duplicate keys. What a template can leave out is unknown, unless `withBranches`. */
export function configNodeOf(source: YamlSource, root: unknown, withBranches = false): ConfigNode {
	const isLeftOut = (node: unknown): boolean => source.hasBranches === true && !withBranches && isConditional(node);
	let left = maxNodes;
	const build = (written: unknown, depth: number): ConfigNode => {
		const node = source.anchors.follow(written);
		left -= 1;
		if (left < 0 || depth > deepest || isGap(node, source.text)) {
			return opaque;
		}
		if (isScalar(node)) {
			return isLeftOut(node) ? opaque : scalarOf(node);
		}
		if (isSeq(node)) {
			const items = node.items.map(item => (isLeftOut(item) ? opaque : build(item, depth + 1)));
			return { kind: 'list', items: isOpenCollection(node) ? [...items, opaque] : items };
		}
		if (!isMap(node)) {
			return nothing;
		}
		const pairs = withBranches ? [...new Map(node.items.map(pair => [keyText(pair), pair])).values()] : node.items;
		const known = pairs.filter(({ key }) => !isUnknownKey(key, source.text) && !isLeftOut(key));
		if (known.length === 0 && isLeftOut(pairs[0]?.key)) {
			return opaque;
		}
		const isOpen = known.length < node.items.length || isOpenCollection(node);
		return { kind: 'map', entries: withVariableName(entriesOf(known, depth)), ...(isOpen && { isOpen }) };
	};
	const entriesOf = (pairs: readonly Pair[], depth: number): ConfigEntry[] => {
		const isMerge = (pair: Pair) => keyText(pair) === '<<';
		const own = pairs
			.filter(pair => !isMerge(pair))
			.map(pair => ({ key: keyText(pair), value: build(pair.value, depth + 1) }));
		if (own.length === pairs.length) {
			return own;
		}
		const merged = pairs.filter(isMerge).flatMap(pair => mergedEntries(build(pair.value, depth + 1)));
		const fresh = merged.filter(
			(entry, index) =>
				!own.some(({ key }) => key === entry.key) && merged.findIndex(({ key }) => key === entry.key) === index,
		);
		const isMerged = ({ key }: ConfigEntry) => merged.some(entry => entry.key === key);
		return [...own.map(entry => (isMerged(entry) ? { ...entry, overrides: true as const } : entry)), ...fresh];
	};
	return build(root, 0);
}

/** In `{name: NODE_NAME, value: …}`, the name in capitals is a variable, not a placeholder. */
function withVariableName(entries: readonly ConfigEntry[]): readonly ConfigEntry[] {
	const isVariable = entries.some(({ key }) => key === 'value' || key === 'valueFrom');
	return entries.map(entry => {
		const { key, value } = entry;
		return isVariable && key === 'name' && value.kind === 'scalar' && value.opaque && /^\w+$/.test(value.text)
			? { ...entry, value: { kind: 'scalar', type: value.type, text: value.text } }
			: entry;
	});
}

function mergedEntries(node: ConfigNode): readonly ConfigEntry[] {
	return node.kind === 'map' ? node.entries : node.kind === 'list' ? node.items.flatMap(mergedEntries) : [];
}

function scalarOf(node: Scalar): ConfigScalar {
	const isPlain = node.type === undefined || node.type === 'PLAIN';
	const text = isPlain ? (node.source ?? String(node.value ?? '')) : String(node.value ?? '');
	const isTyped = typed.has(node.tag ?? '') || (isPlain && node.tag !== 'tag:yaml.org,2002:str');
	const type = isTyped ? plainScalarType(text) : 'string';
	return {
		kind: 'scalar',
		type,
		text,
		...((isPlaceholder(text) || node.tag === 'tag:yaml.org,2002:binary') && { opaque: true as const }),
	};
}

/** `!!int "5"` is a number, with or without quotes. */
const typed = new Set(['int', 'float', 'bool', 'null'].map(name => `tag:yaml.org,2002:${name}`));

/** YAML reads `{{ name }}` without quotes as a map in a map, but it is a template value. */
function isGap(node: unknown, text: string): boolean {
	const start = (isMap(node) || isSeq(node)) && (node as Node).range?.[0];
	return typeof start === 'number' && text.startsWith('{{', start);
}

function isUnknownKey(key: unknown, text: string): boolean {
	return isScalar(key) ? typeof key.value === 'string' && /\$\{|\{\{/.test(key.value) : isGap(key, text);
}

export function keyText({ key }: Pair): string {
	return isScalar(key) ? (typeof key.value === 'string' ? key.value : (key.source ?? String(key.value))) : String(key);
}
