import { visit } from 'jsonc-parser';
import type { Range } from './source.ts';

/** The items of a `List` as kubectl prints it, in YAML or JSON. Undefined if the text must be parsed as a whole. */
export function listItemsOf(text: string): Range[] | undefined {
	const items = /^\s*\{/.test(text) ? jsonItemsOf(text) : yamlItemsOf(text);
	return items?.length ? items : undefined;
}

/** Each range begins with the line of its dash. */
function yamlItemsOf(text: string): Range[] | undefined {
	const head = /^items:[ \t]*\r?\n(?=( *)- )/m.exec(text);
	// An item can refer to an anchor in another one.
	if (!head || !/^kind: *["']?\w*List\b/m.test(text) || /[:-] +&\w/.test(text)) {
		return undefined;
	}
	const from = head.index + head[0].length;
	const [indent = ''] = head.slice(1);
	const rest = text.slice(from);
	const length = rest.search(/^(?:apiVersion|kind|metadata):/m);
	const end = length < 0 ? text.length : from + length;
	// The lines around the items are not parsed, so they must be known.
	const around = (text.slice(0, head.index) + text.slice(end)).split('\n');
	if (
		!around.every(line =>
			/^(?:---|#.*|(?:apiVersion|kind|metadata| +\w+):(?: (?:""|\{\}|[\w/]+|"\w+"))?)?\s*$/.test(line),
		)
	) {
		return undefined;
	}
	const starts = [...text.slice(from, end).matchAll(new RegExp(`^${indent}- `, 'gm'))].map(({ index }) => from + index);
	return starts.map((start, at) => ({ start, end: starts[at + 1] ?? end }));
}

function jsonItemsOf(text: string): Range[] | undefined {
	const items: Range[] = [];
	let [depth, start, key, isList, isValid] = [0, 0, '', false, true];
	visit(
		text,
		{
			onObjectBegin(offset) {
				start = ++depth === 2 ? offset : start;
			},
			onObjectEnd(offset) {
				if (depth-- === 2 && key === 'items') {
					items.push({ start, end: offset + 1 });
				}
			},
			onObjectProperty(name) {
				key = depth === 1 ? name : key;
			},
			onLiteralValue(value) {
				isList ||= depth === 1 && key === 'kind' && String(value).endsWith('List');
			},
			onError() {
				isValid = false;
			},
		},
		{ disallowComments: true },
	);
	return isList && isValid ? items : undefined;
}
