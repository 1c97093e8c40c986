import type { Range } from '../source.ts';
import { endOfLine, startOfLine } from '../yaml/yaml-spans.ts';

/** A part of a file that its language sets apart. Enclosures can contain each other. */
export interface Enclosure extends Range {
	/** `string`: an argument of `echo`. `block`: a text in YAML. `map`: the fields of a variable in YAML. */
	readonly form: 'here-document' | 'string' | 'fence' | 'block' | 'map';
	/** The line that opens it. */
	readonly opener: string;
}

/** An enclosure is searched this far from a line in it. */
const maxLines = 2000;
/** The end of each one is searched. */
const maxOpeners = 10;

/** A comment or a directive of a template, which can have any indentation. */
export const freeLine = /^\s*(?:$|#|\{[{%#]|[%$]\{|<%)/;

/** The innermost enclosure of an offset. */
export function findEnclosure(text: string, offset: number): Enclosure | undefined {
	let start = startOfLine(text, offset);
	const column = offset - start;
	let openers = 0;
	for (let count = 0; count < maxLines; count++) {
		const opener = text.slice(start, endOfLine(text, start));
		const found = readString(text, start, opener) ?? readBetweenMarks(text, start, opener);
		if (found && found.start <= offset && offset < found.end) {
			return { ...found, opener };
		}
		if (!freeLine.test(opener) && opener.search(/\S/) < column) {
			const indented = count === 0 ? undefined : readIndented(text, start, opener, column);
			return indented && { ...indented, opener };
		}
		openers += Number(/<<|```|~~~/.test(opener));
		if (start === 0 || openers > maxOpeners) {
			break;
		}
		start = startOfLine(text, start - 1);
	}
	return undefined;
}

type Body = Omit<Enclosure, 'opener'>;

/** A here-document of a shell, of Terraform or of Ruby, or a code block of Markdown. */
function readBetweenMarks(text: string, at: number, opener: string): Body | undefined {
	const word = /^\s*#/.test(opener) ? undefined : /(?<!<)<<[-~]?[ \t]*\\?["']?([A-Za-z_][\w-]*)/.exec(opener)?.[1];
	const mark = word ?? /^\s*(`{3,}|~{3,}(?!~))[^`]*$/.exec(opener)?.[1];
	if (mark === undefined) {
		return undefined;
	}
	const start = at + opener.length + 1;
	// The quote of a surrounding `sh -c` can follow the mark.
	const end = findLine(text, start, line => line.trim().replace(/["')]$/, '') === mark);
	return end === undefined ? undefined : { form: word === undefined ? 'fence' : 'here-document', start, end };
}

function readString(text: string, at: number, opener: string): Body | undefined {
	const [lead, quote] = /^.{0,200}?\b(?:echo(?: -[en]+)?|printf) +(["'])/.exec(opener) ?? [];
	if (lead === undefined || quote === undefined) {
		return undefined;
	}
	const isUnbalanced = (line: string): boolean => line.replaceAll('\\"', '').split(quote).length % 2 === 0;
	const last = isUnbalanced(opener) ? findLine(text, at + opener.length + 1, isUnbalanced) : undefined;
	if (last === undefined) {
		return undefined;
	}
	const line = text.slice(last, endOfLine(text, last));
	const redirected = line.search(/["'] *[>|]/);
	return {
		form: 'string',
		start: at + lead.length,
		end: last + (redirected < 0 ? line.lastIndexOf(quote) : redirected),
	};
}

function readIndented(text: string, at: number, opener: string, column: number): Body | undefined {
	const [header, bar] = /[:-](?: +[&!]\w+)?( +\|[-+\d]{0,2})?(?: +#.*)?$/.exec(opener.trimEnd()) ?? [];
	if (header === undefined) {
		return undefined;
	}
	const start = at + opener.length + 1;
	const end = findLine(text, start, line => !freeLine.test(line) && line.search(/\S/) < column);
	return { form: bar === undefined ? 'map' : 'block', start, end: end ?? text.length };
}

/** The start of the first line that fits. */
function findLine(text: string, from: number, fits: (line: string) => boolean): number | undefined {
	for (let at = from, count = 0; at < text.length && count < maxLines; at = endOfLine(text, at) + 1, count++) {
		if (fits(text.slice(at, endOfLine(text, at)))) {
			return at;
		}
	}
	return undefined;
}
