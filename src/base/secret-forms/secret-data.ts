import { closingQuote, endOf, replaceSpans, valueAt } from './value-span.ts';

/** Go prints any bytes like this, and nobody reads them in an error. */
const goBytes = /(\[\](?:byte|uint8) ?\{)\s{0,80}(?:0x[\da-f]{1,2}|\d{1,3})(?:, ?(?:0x[\da-f]{1,2}|\d{1,3}))*,?/g;

/** The field in JSON, Python or Go, up to its first key. */
const mapStart =
	/\b(string_?)?data\\{0,7}["']?[:=] ?(?:map\[string\](?:\[\]byte|\[\]uint8|string|interface ?\{\})\{|(map\[)|\{)/gi;
const key = /,?(?:\s|\\{1,8}n){0,80}\\{0,7}["']?[\w.-]{1,253}\\{0,7}["']?: ?/y;
const quote = /b?(\\{0,7})["']/y;
/** Bytes, or a text up to the next key. */
const unquoted = {
	inBraces: /\[\](?:byte|uint8)\{[^}\n]*\}?|\[[\d ]*\]?|(?:(?!,[\w.-]{1,253}: |,?\})[^\n])*/y,
	inBrackets: /\[[\d ]*\]?|(?:(?! [\w.-]{1,253}:|\](?:[\s\]}",\\]|$))[^\n])*/y,
};
const patchedValue =
	/\/(string)?data\/[^\s"'\\]{1,300}(?=[\s"'\\])\\{0,7}["']?,? ?\\{0,7}["']?value\\{0,7}["']?: ?|\bvalue\\{0,7}"?: ?(?=[^\s{}]{1,2000}, ?\\{0,7}"path\\{0,7}": ?\\{0,7}"\/(string)?data\/)/gi;

/** The field in YAML, with its indentation. */
export const dataHeader = /^( {0,80}(?:- )?)(?:data|(stringData)):[ \t]*\r?$/m;

/**
 * Replaces the values of a Secret that a text quotes as JSON, YAML, a patch or a value of Go. Its keys stay. If the text does
 * not say that it is about a Secret, only encoded values are replaced.
 */
export function withoutQuotedData(text: string, mask: string): string {
	const rest = text.includes('[]') ? text.replace(goBytes, (_, start: string) => start + mask) : text;
	if (!/data/i.test(rest)) {
		return rest;
	}
	const isAboutSecret = /secrets?\b/i.test(rest);
	const patched = replaceSpans(
		rest,
		patchedValue,
		(at, [, before, after]) => {
			const span = valueAt(rest, at);
			return span && (isAboutSecret || (before ?? after) !== undefined || isEncoded(rest.slice(...span)))
				? span
				: undefined;
		},
		mask,
	);
	return withoutYamlData(withoutMapData(patched, isAboutSecret, mask), mask);
}

/** Bytes, or a text in base64. */
function isEncoded(value: string): boolean {
	if (/^\[[\d ]+\]?$/.test(value)) {
		return true;
	}
	const isBase64 = value.length >= 8 && value.length % 4 === 0 && /^[A-Za-z\d+/]+={0,2}$/.test(value);
	return isBase64 && /^[\s -~]+$/.test(atob(value));
}

function withoutMapData(text: string, isAboutSecret: boolean, mask: string): string {
	let result = '';
	let done = 0;
	let read = 0;
	for (const { 0: start, 1: isText, 2: inBrackets, index } of text.matchAll(mapStart)) {
		let at = index < read ? undefined : endOf(key, text, index + start.length);
		while (at !== undefined) {
			const { from, to, next } = readValue(text, at, inBrackets === undefined ? 'inBraces' : 'inBrackets');
			const value = text.slice(from, to);
			const isGone = value.includes(mask) || /^(?:|null|<nil>|None)$/.test(value);
			if (!isGone && (isAboutSecret || isText !== undefined || isEncoded(value))) {
				result += text.slice(done, from) + mask;
				done = to;
			}
			read = next;
			at = endOf(key, text, next);
		}
	}
	return result + text.slice(done);
}

function readValue(text: string, at: number, form: keyof typeof unquoted): { from: number; to: number; next: number } {
	quote.lastIndex = at;
	const [opening, escapes = ''] = quote.exec(text) ?? [];
	if (opening === undefined) {
		// A number or an object in JSON is no value of a Secret.
		const isOfJson = /["']: ?$/.test(text.slice(at - 3, at)) && text[at] !== '[';
		const to = isOfJson ? at : (endOf(unquoted[form], text, at) ?? at);
		return { from: at, to, next: isOfJson ? (endOf(/\w*/y, text, at) ?? at) : to };
	}
	const to = closingQuote(text, at + opening.length, escapes.length);
	return { from: at + opening.length, to, next: to + escapes.length + 1 };
}

function withoutYamlData(text: string, mask: string): string {
	if (!dataHeader.test(text)) {
		return text;
	}
	const isSecret = /^[ -]{0,80}kind: Secret\r?$/m.test(text);
	let block: { readonly indent: number; readonly isSecret: boolean; keys?: number } | undefined;
	const clean = (line: string): string => {
		const indent = line.search(/\S/);
		if (!block || (indent !== -1 && indent <= block.indent)) {
			const [, before, isText] = dataHeader.exec(line) ?? [];
			block = before === undefined ? undefined : { indent: before.length, isSecret: isSecret || isText !== undefined };
			return line;
		}
		if (indent === -1) {
			return line;
		}
		block.keys ??= indent;
		const start =
			indent === block.keys ? (endOf(/["']?[\w.-]{1,253}["']?:(?: +|\r?$)/y, line, indent) ?? indent) : indent;
		const value = line.slice(start).trimEnd();
		const isHidden = block.isSecret ? !/^(?:[|>][+-]?)?$/.test(value) : isEncoded(value);
		return isHidden ? line.slice(0, start) + mask + line.slice(start + value.length) : line;
	};
	return text.split('\n').map(clean).join('\n');
}
