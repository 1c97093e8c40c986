import { eolOf, lineEnd, lineStart } from '../../../config/parse/fix/written.ts';
import { parseToml, type Toml } from '../../../config/parse/toml.ts';
import type { ConfigNode } from '../../../model/facts.ts';
import { lineAt, toScalar, type FileSetting } from './file-setting.ts';

/** The strings, numbers and switches that have a line of their own. */
export function readTomlSettings(text: string): FileSetting[] {
	const toml = parseToml(text);
	const read = (node: ConfigNode, path: readonly string[]): FileSetting[] => {
		if (node.kind === 'map') {
			return node.entries.flatMap(({ key, value }) => read(value, [...path, key]));
		}
		return node.kind === 'scalar' ? readPair(node.text, path, toml, text) : [];
	};
	return read(toml.root, []);
}

function readPair(value: string, path: readonly string[], toml: Toml, text: string): FileSetting[] {
	const name = path.at(-1) ?? '';
	const [keyRange, valueRange] = [toml.find(path, 'key'), toml.find(path, 'value')];
	const [start, end] = [lineStart(text, keyRange.start), lineEnd(text, valueRange.end)];
	const indent = text.slice(start, keyRange.start);
	if (indent.trim() !== '' || text.slice(keyRange.start, keyRange.end) !== name) {
		return [];
	}
	const comment = text.slice(valueRange.end, end).trim();
	const next = text.indexOf('\n', end) + 1 || text.length;
	return [
		{
			key: path.join('.'),
			name,
			value,
			line: lineAt(text, start),
			form: 'field',
			rename: to => [{ start: keyRange.start, end: keyRange.end, text: to }],
			set: to => [{ start: valueRange.start, end: valueRange.end, text: writeValue(to) }],
			remove: () => [comment === '' ? { start, end: next, text: '' } : { start, end, text: indent + comment }],
			addAfter: (other, to) => [{ start: end, end, text: `${eolOf(text)}${indent}${other} = ${writeValue(to)}` }],
		},
	];
}

function writeValue(value: string): string {
	return JSON.stringify(toScalar(value));
}
