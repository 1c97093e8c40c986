import { isFailureWord, isOrdinaryWord, startsReason } from './ordinary-words.ts';

export type Span = readonly [start: number, end: number];

export function endOf(sticky: RegExp, text: string, at: number): number | undefined {
	sticky.lastIndex = at;
	return sticky.test(text) ? sticky.lastIndex : undefined;
}

const harmless =
	/etcdserver:|no such file|permission denied|(?:PASSWORD\(\\{0,7}')?\(removed|(?:true|false|null|nil|simple|<[\w -]{1,40}>|\$\{?[A-Z_]{1,80}\}?)(?![^\s"'\\,}])|jwt,|\{[\s"\\}]/y;
const scheme = /\[?(?:(?:Bearer|Basic|Token|Negotiate|NTLM|ApiKey|Digest) {1,8})?/iy;
const word = /(?:[^\s"'\\,;&]|\\(?![\\"'])|[,;&](?![\s"'\\]|[\w-]{1,40}[=:]|$))+/y;
/** SQL can have a letter before its quote. */
const openingQuote = /(?:[ENb](?=\\{0,7}'[^\s,]))?(\\{0,7})["']/y;
/** As Go prints them. */
const bytes = /(?<=\[)\d{1,3}(?: \d{1,3})+/y;

/** A word, or what is between quotes. */
export function valueAt(text: string, at: number): Span | undefined {
	const start = endOf(scheme, text, at) ?? at;
	openingQuote.lastIndex = start;
	const quote = openingQuote.exec(text);
	const inner = start + (quote?.[0].length ?? 0);
	if (endOf(harmless, text, inner) !== undefined) {
		return undefined;
	}
	return quote
		? [inner, closingQuote(text, inner, quote[1]?.length ?? 0)]
		: [start, endOf(bytes, text, start) ?? endOf(word, text, start) ?? start];
}

export function isQuoted(text: string, [start]: Span): boolean {
	return /["']/.test(text.charAt(start - 1));
}

/** Each level of escaping doubles the backslashes and adds one to a quote. A truncated value ends with its line. */
export function closingQuote(text: string, start: number, escapes: number): number {
	let backslashes = 0;
	let at = start;
	for (; at < text.length && text[at] !== '\n'; at++) {
		if (text[at] === text[start - 1] && backslashes % (2 * escapes + 2) <= escapes) {
			if (text[at] !== "'" || text[at + 1] !== "'") {
				return at - Math.min(backslashes, escapes);
			}
			// YAML and SQL double a single quote.
			at++;
		}
		backslashes = text[at] === '\\' ? backslashes + 1 : 0;
	}
	return at;
}

/** Not a flag, the next pair, a remark in brackets or an operator of a shell. */
const nextWord = / (?![-([{<>|&#]|[\w.-]{1,80}(?:=[^\s=]|:[^\s]))([^\s"'\\,;&]+)/y;
const maxWords = 24;

/** A password without quotes can have spaces. It ends before the next pair, or where the sentence goes on. */
export function withFurtherWords(text: string, span: Span): Span {
	if (isQuoted(text, span)) {
		return span;
	}
	const isAfterColon = text.startsWith(': ', span[0] - 2);
	let end = span[1];
	for (let count = 0; count < maxWords && !/[:.)\]}]/.test(text.charAt(end - 1)); count++) {
		nextWord.lastIndex = end;
		const [, next] = nextWord.exec(text) ?? [];
		const bare = next?.replace(/[:.)\]}]$/, '') ?? '';
		const isName =
			next?.endsWith(':') === true &&
			(/^(?:user|host|port|db|database|err|name|url)/i.test(next) ||
				(isAfterColon && !startsReason(text, nextWord.lastIndex + 1)));
		if (next === undefined || isName || isFailureWord(bare) || (count === 0 && isOrdinaryWord(bare))) {
			break;
		}
		end = nextWord.lastIndex;
	}
	// The colon begins the reason of an error.
	return [span[0], end > span[0] + 1 && text.startsWith(': ', end - 1) ? end - 1 : end];
}

/** Replaces the span that `find` returns for each match of a global pattern. The search goes on after that span. */
export function replaceSpans(
	text: string,
	pattern: RegExp,
	find: (end: number, match: RegExpExecArray) => Span | undefined,
	mask: string,
): string {
	let result = '';
	let done = 0;
	pattern.lastIndex = 0;
	for (let match = pattern.exec(text); match; match = pattern.exec(text)) {
		const span = find(pattern.lastIndex, match);
		if (span && span[0] < span[1]) {
			result += text.slice(done, span[0]) + mask;
			done = pattern.lastIndex = span[1];
		}
	}
	return result + text.slice(done);
}
