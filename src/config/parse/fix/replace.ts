import { isAlias, isMap } from 'yaml';
import type { YamlPath } from '../../../model/finding.ts';
import type { PlainValue, TextEdit } from '../../../model/fix.ts';
import type { YamlValue } from '../yaml/yaml-value.ts';
import { flowText, writtenField } from './insert.ts';
import { afterColon, commentsOf, endOf, eolOf, isFlow, lineEnd, lineStart, whole } from './written.ts';

/** Replaces the value of a field or an item with one of any type. Its comments move to the end of the key's line. */
export function replaceValue(
	root: YamlValue,
	path: YamlPath,
	value: PlainValue,
	text: string,
): readonly TextEdit[] | undefined {
	const field = root.at(...path);
	const parent = root.at(...path.slice(0, -1));
	// The value of an alias is written somewhere else.
	const isAliased =
		isMap(parent?.node) && parent.node.items.some(pair => pair.key === field?.key && isAlias(pair.value));
	if (!field || !parent || isAliased) {
		return undefined;
	}
	if (!field.hasKey) {
		return replaceItem(field, isFlow(parent) || isFlow(field), value, text);
	}
	const key = field.keyRange().start;
	const start = afterColon(text, field);
	if (isFlow(parent)) {
		const written = text[key] === '"' ? JSON.stringify(value) : flowText(value);
		return [{ start, end: endOf(field, text), text: ` ${written}` }];
	}
	const end = lineEnd(text, endOf(field, text));
	const indent = eolOf(text) + ' '.repeat(key - lineStart(text, key));
	const [head = '', ...items] = writtenField('key', value).lines;
	const [first, ...comments] = commentsOf(text.slice(key, end));
	const lines = [head.slice('key:'.length) + (first === undefined ? '' : ` ${first}`), ...comments, ...items];
	return [{ start, end, text: lines.join(indent) }];
}

function replaceItem(item: YamlValue, isInFlow: boolean, value: PlainValue, text: string): readonly TextEdit[] {
	const range = whole(item, text);
	const indent = eolOf(text) + ' '.repeat(range.start - lineStart(text, range.start));
	const isBlock = !isInFlow && typeof value === 'object' && !Array.isArray(value);
	const lines = isBlock
		? Object.entries(value).flatMap(([key, inner]) => writtenField(key, inner).lines)
		: [flowText(value)];
	return [{ ...range, text: lines.join(indent) }];
}
