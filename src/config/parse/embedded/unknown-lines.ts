import { markedName } from '../../../base/placeholder.ts';
import type { ParsedFile } from '../manifest-set.ts';
import type { Range } from '../source.ts';
import { isWithin } from './directives.ts';
import type { EmbeddedText } from './embedded-texts.ts';

/** Not the directives of a patch, such as `$patch`, and not a Markdown fence. */
const variable = String.raw`\$(?!patch\b|retainKeys|setElementOrder|deleteFromPrimitiveList)[\w{($]|\x60(?!\x60\x60)|\{\{|<%=|__\w+__|${markedName.source}`;
/** Conditions, loops and comments of templates. They choose among lines that are known. */
const control = String.raw`\{\{-?\s*(?:if|else|end|range|with|define|\/\*|\$\w+ *:?=)|\{%(?![-+]?\s*include)|%\{|<%(?!=)|#@`;
/** Expressions that make several lines of a value. */
const writesLines = String.raw`\b(?:n?indent|toYaml|to_(?:nice_)?yaml|yamlencode)\b|\\n`;

const inserted = new RegExp(
	String.raw`^[ \t]*(?!${control})(?:${variable}|\{%[-+]?\s*include)|^[^#\n]{0,200}?(?:\{\{|\$[{(])[^{}\n]{0,300}?(?:${writesLines})|\$\{\w+:?[-+=][^{}\n]{0,300}\n`,
	'm',
);
const chosen = new RegExp(String.raw`^[ \t]*(?:${control})`, 'm');

/** The YAML that a program reads as one file, or a part of it. */
export interface YamlText {
	readonly text: string;
	readonly toFile: (range: Range) => Range;
	/** Set if it is inside a file of another language. */
	readonly embedded?: EmbeddedText;
}

/** The text around a document: the file, the text that is embedded in it, or the value of a field. */
export function findYamlText({ source, documents, embedded = [] }: ParsedFile, id: string): YamlText | undefined {
	const root = documents.find(document => document.id === id)?.root;
	if (!root) {
		return undefined;
	}
	const around = embedded.find(each => isWithin(each, root.source.toFile({ start: 0, end: 0 }).start));
	if (root.source.isEmbedded) {
		return { text: root.source.text, toFile: root.source.toFile, ...(around && { embedded: around }) };
	}
	const by = around?.start ?? 0;
	const toFile = ({ start, end }: Range): Range => ({ start: start + by, end: end + by });
	return { text: around?.text ?? source.text, toFile, ...(around && { embedded: around }) };
}

/** The offset in the file of the first placeholder that can stand for whole fields or items. */
export function findInsertedLines({ text, toFile, embedded }: YamlText, file: string): number | undefined {
	const index = inserted.exec(text)?.index ?? (embedded && findLongVariable(text, file));
	return index === undefined ? undefined : toFile({ start: index, end: index }).start;
}

/** The offset in the file of the first condition or loop. */
export function findChosenLines({ text, toFile }: YamlText): number | undefined {
	const index = chosen.exec(text)?.index;
	return index === undefined ? undefined : toFile({ start: index, end: index }).start;
}

/** A variable to which the script gives several lines can continue a value with further fields. */
function findLongVariable(text: string, script: string): number | undefined {
	const long =
		/\b(\w{1,100})\+?=(?:"[^"\n]{0,500}(?:\n|\\n)|'[^'\n]{0,500}\n|\S{0,200}\$'[^'\n]{0,500}\\n|"?\$\(cat <<)/g;
	const names = new Set([...script.matchAll(long)].map(([, name]) => name));
	return [...text.matchAll(/\$\{?(\w+)/g)].find(([, name]) => names.has(name))?.index;
}
