import { maxItems, type Piece, type SplitDocument } from './piece.ts';

/** The lines from one key at the start of a line to the next. Without a key: the lines before the first one. */
interface Block {
	readonly key: string | undefined;
	readonly start: number;
	end: number;
}

/**
 * Finds the documents of a text and the items of lists, by their indentation. So no parser sees more than one object, and a
 * damaged object does not cost the others. A key that comes again starts a document: kubectl prints no `---`.
 */
export function* splitYaml(text: string): Generator<SplitDocument> {
	let blocks: Block[] = [{ key: undefined, start: 0, end: 0 }];
	const keys = new Set<string | undefined>();
	for (const { 0: line, index } of text.matchAll(/^(?!- |-\r?$)[^\s#].{0,80}/gm)) {
		const key = /^([a-z][\w.-]*):(?: |$)/.exec(line)?.[1];
		const last = blocks.at(-1);
		if (last) {
			last.end = index;
		}
		if (key === undefined || key === 'error' || keys.has(key) || (key === 'apiVersion' && isList(blocks))) {
			yield* toDocuments(text, blocks);
			blocks = [];
			keys.clear();
		}
		const start = key === undefined ? text.indexOf('\n', index) + 1 || text.length : index;
		blocks.push({ key, start, end: start });
		keys.add(key);
	}
	const last = blocks.at(-1);
	if (last) {
		last.end = text.length;
	}
	yield* toDocuments(text, blocks);
}

function isList(blocks: readonly Block[]): boolean {
	return blocks.some(({ key }) => key === 'items') || (blocks[0]?.key === undefined && blocks.length > 2);
}

function* toDocuments(text: string, blocks: readonly Block[]): Generator<SplitDocument> {
	const textOf = ({ start, end }: Block): string => text.slice(start, end);
	const keyed = blocks.filter(({ key }) => key !== undefined);
	const lead = blocks.find(block => block.key === undefined && /^ {0,99}[^\s#]/m.test(textOf(block)));
	const list = blocks.find(({ key }) => key === 'items') ?? lead;
	const [first, last] = [list === lead && lead ? lead : keyed[0], blocks.at(-1)];
	if (!first || !last) {
		return;
	}
	if (!list) {
		const rest = { start: first.start, text: text.slice(first.start, last.end) };
		yield { format: 'yaml', rest, items: undefined, isCut: false };
		return;
	}
	const others = keyed.filter(block => block !== list);
	const items = splitItems(text, list);
	// kubectl sorts the keys, so `kind` follows the items.
	const isEndCut = list === last && others.every(({ key }) => key !== 'kind') && (list !== lead || isIndented(lead));
	const isStartCut = list === lead && (isIndented(lead) || others.length > 0);
	const rest = { start: first.start, text: others.map(textOf).join('') };
	const whole = isEndCut && !isEndWhole(items, others) ? items.slice(0, -1) : items;
	yield { format: 'yaml', rest, items: whole, isCut: isStartCut || whole !== items };

	function isIndented(block: Block): boolean {
		return !textOf(block).trimStart().startsWith('- ') || !/^- /m.test(textOf(block).slice(0, 200));
	}
}

/** A list that has nothing but `items` does not show whether it is cut. */
function isEndWhole(items: readonly Piece[], others: readonly Block[]): boolean {
	return items.length === 0 || (others.length === 0 && /^ {2,6}status:/m.test(items.at(-1)?.text ?? ''));
}

/** Each item is a map whose dash is replaced by a space. Its text is a copy, so the list does not hold it. */
function splitItems(text: string, { key, start, end }: Block): Piece[] {
	const own = text.slice(start, end);
	const indent = key === undefined ? '' : (/^( {0,8})- /m.exec(own)?.[1] ?? '');
	const starts: number[] = [];
	for (const { index } of own.matchAll(new RegExp(`^${indent}- `, 'gm'))) {
		// It is refused also if its last item is dropped as cut.
		if (starts.push(index) > maxItems + 1) {
			break;
		}
	}
	return starts.map((at, index) => ({
		start: start + at,
		get text() {
			return `${indent} ${own.slice(at + indent.length + 1, starts[index + 1])}`;
		},
	}));
}
