import { isAlias, isMap, isSeq, parseAllDocuments, type Document, type DocumentOptions, type ParseOptions } from 'yaml';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { anchorsOf } from './anchors.ts';

/** Deeper than any manifest. Parsing time grows with the square of the depth. */
const maxDepth = 500;
const maxAliases = 5000;
/** Maximum number of nodes that aliases expand to. A few hundred bytes can expand to billions. */
const maxAliasedNodes = 10_000;

/** Parses YAML with positions. Throws `ExpectedError` for a text for which the YAML library would need minutes. */
export function parseYaml(text: string, more: ParseOptions & DocumentOptions = {}): readonly Document[] {
	if (flowDepth(text) > maxDepth || /(?:[-?:][ \t]+){500}/.test(text)) {
		throw new ExpectedError(t('The YAML is nested deeper than {0} levels.', maxDepth));
	}
	if ((text.match(/[\s,[:]\*\w/g)?.length ?? 0) > maxAliases) {
		throw new ExpectedError(t('The YAML has more than {0} aliases.', maxAliases));
	}
	// Duplicate keys are valid in Kubernetes, which uses the last one.
	const options = { uniqueKeys: false, strict: false, prettyErrors: false, logLevel: 'silent' } as const;
	const parsed = parseAllDocuments(text, { ...options, ...more });
	const documents = Array.isArray(parsed) ? parsed : [];
	if (
		text.includes('*') &&
		text.includes('&') &&
		documents.some(document => aliasedNodes(document) > maxAliasedNodes)
	) {
		throw new ExpectedError(t('The YAML aliases stand for more than {0} values.', maxAliasedNodes));
	}
	return documents;
}

/** Also counts brackets in strings, which are balanced or few. */
function flowDepth(text: string): number {
	let depth = 0;
	let most = 0;
	for (const [bracket] of text.matchAll(/[[\]{}]/g)) {
		depth = Math.max(0, depth + (bracket === '[' || bracket === '{' ? 1 : -1));
		most = Math.max(most, depth);
	}
	return most;
}

/** Number of nodes that all aliases expand to, without visiting any node twice. */
function aliasedNodes(document: Document): number {
	const anchors = anchorsOf(document);
	const sizes = new Map<unknown, number>();
	let aliased = 0;
	const sizeOf = (node: unknown): number => {
		if (isAlias(node)) {
			const size = sizeOf(anchors.follow(node));
			aliased += size;
			return size;
		}
		const known = sizes.get(node);
		if (known !== undefined || !(isMap(node) || isSeq(node))) {
			return known ?? 1;
		}
		const inner = isMap(node) ? node.items.map(({ value }) => value) : node.items;
		const size = inner.reduce<number>((sum, each) => sum + sizeOf(each), 1);
		sizes.set(node, size);
		return size;
	};
	sizeOf(document.contents);
	return aliased;
}
