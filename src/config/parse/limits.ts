import {
	Composer,
	isAlias,
	isMap,
	isSeq,
	Lexer,
	parseAllDocuments,
	Parser,
	type CST,
	type Document,
	type DocumentOptions,
	type ParseOptions,
} from 'yaml';
import { ExpectedError } from '../../base/errors.ts';
import { t } from '../../base/localize.ts';
import { anchorsOf } from './anchors.ts';

/** Deeper than any manifest. Parsing time grows with the square of the depth. */
const maxDepth = 500;
const maxAliases = 5000;
/** Maximum number of nodes that aliases expand to. A few hundred bytes can expand to billions. */
const maxAliasedNodes = 10_000;
/** Bounds the memory. A kubeconfig has about 100 tokens for each context. */
const maxTokens = 3_000_000;
/** Duplicate keys are valid in Kubernetes, which uses the last one. */
const options = { uniqueKeys: false, strict: false, prettyErrors: false, logLevel: 'silent' } as const;

/** Parses YAML with positions. Throws `ExpectedError` for a text for which the YAML library would need minutes. */
export function parseYaml(text: string, more: ParseOptions & DocumentOptions = {}): readonly Document[] {
	checkText(text);
	const parsed = parseAllDocuments(text, { ...options, ...more });
	const documents = Array.isArray(parsed) ? parsed : [];
	checkAliases(text, documents);
	return documents;
}

/** `parseYaml` for the first document of a large text in YAML 1.1, in short steps. `onPart` sees each node once. */
export function* parseYamlInSteps(
	text: string,
	onPart?: (part: Document) => void,
): Generator<void, Document | undefined> {
	checkText(text);
	const tokens = yield* tokensOf(text);
	const compose = (source: readonly CST.Token[]): Document | undefined => {
		const [part] = new Composer({ ...options, version: '1.1' }).compose(source, true);
		if (part) {
			onPart?.(part);
		}
		return part;
	};
	// The library composes a document in one step, so the items of the top-level lists are composed apart.
	const lists = detachListItems(tokens);
	const document = compose(tokens);
	if (!document) {
		return undefined;
	}
	for (const { value } of isMap(document.contents) ? document.contents.items : []) {
		const list = isSeq(value) && lists.get(value.range?.[0]);
		if (!list) {
			continue;
		}
		for (const item of list.items) {
			const offset = item.start[0]?.offset ?? item.value?.offset ?? list.offset;
			const part = compose([{ type: 'document', offset, start: [], value: { ...list, offset, items: [item] } }]);
			if (isSeq(part?.contents) && value.range && part.contents.range) {
				value.items.push(...part.contents.items);
				value.range = [list.offset, part.contents.range[1], part.contents.range[2]];
			}
			document.errors.push(...(part?.errors.slice(0, 1) ?? []));
			yield;
		}
	}
	document.errors.sort((a, b) => a.pos[0] - b.pos[0]);
	checkAliases(text, [document]);
	return document;
}

/** Leaves only the first item in each top-level list. Returns the others, by the offset of their list. */
function detachListItems(tokens: readonly CST.Token[]): Map<number | undefined, CST.BlockSequence> {
	const root = tokens.find(token => token.type === 'document')?.value;
	const lists = new Map<number | undefined, CST.BlockSequence>();
	for (const { value } of root?.type === 'block-map' ? root.items : []) {
		if (value?.type === 'block-seq') {
			lists.set(value.offset, { ...value, items: value.items.splice(1) });
		}
	}
	return lists;
}

function* tokensOf(text: string): Generator<void, CST.Token[]> {
	const parser = new Parser();
	const tokens: CST.Token[] = [];
	let count = 0;
	for (const lexeme of new Lexer().lex(text)) {
		if (++count > maxTokens) {
			throw new ExpectedError(t('The YAML has more than {0} tokens.', maxTokens));
		}
		tokens.push(...parser.next(lexeme));
		if (tokens.at(-1)?.type === 'error') {
			break;
		}
		yield;
	}
	return [...tokens, ...parser.end()];
}

function checkText(text: string): void {
	if (flowDepth(text) + blockDepth(text) > maxDepth || /(?:[-?:][ \t]+){500}/.test(text)) {
		throw new ExpectedError(t('The YAML is nested deeper than {0} levels.', maxDepth));
	}
	if ((text.match(/[\s,[:]\*\w/g)?.length ?? 0) > maxAliases) {
		throw new ExpectedError(t('The YAML has more than {0} aliases.', maxAliases));
	}
}

function checkAliases(text: string, documents: readonly Document[]): void {
	if (
		text.includes('*') &&
		text.includes('&') &&
		documents.some(document => aliasedNodes(document) > maxAliasedNodes)
	) {
		throw new ExpectedError(t('The YAML aliases stand for more than {0} values.', maxAliasedNodes));
	}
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

/** Each deeper indentation is a level, and so is each dash at the start of a line. Also counts the lines of a block of text. */
function blockDepth(text: string): number {
	const columns: number[] = [];
	let most = 0;
	for (const [, indent = '', dashes = ''] of text.matchAll(/^( *)(?=[^\s#])((?:[-?:] +){0,500})/gm)) {
		// A list can have the indentation of its key.
		const column = indent.length + (dashes === '' ? 0 : 0.5);
		while ((columns.at(-1) ?? -1) >= column) {
			columns.pop();
		}
		columns.push(column);
		for (const { 0: dash, index } of dashes.matchAll(/\S +/g)) {
			columns.push(indent.length + index + dash.length);
		}
		most = Math.max(most, columns.length);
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
