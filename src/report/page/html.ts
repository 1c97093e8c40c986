/** Escaped markup. Only `html` creates it. */
export interface Html {
	readonly html: string;
}

type Value = Html | string | number | undefined | readonly Html[];

/** Creates markup from a template: texts and numbers are escaped, `undefined` is omitted, and line breaks become spaces. */
export function html(strings: TemplateStringsArray, ...values: readonly Value[]): Html {
	return { html: strings.map((text, index) => text.replace(/\s+/g, ' ') + markupOf(values[index])).join('') };
}

function markupOf(value: Value): string {
	if (value === undefined) {
		return '';
	}
	if (typeof value === 'string' || typeof value === 'number') {
		return escaped(String(value));
	}
	return 'html' in value ? value.html : value.map(each => each.html).join('');
}

/** Also safe in quoted attributes. HTML forbids control characters, and bidirectional ones could reorder a line. */
function escaped(text: string): string {
	return text
		.replace(/[&<>"']/g, character => `&#${character.charCodeAt(0)};`)
		.replace(/[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u200e\u200f\u202a-\u202e\u2066-\u2069]/g, '�');
}

const commandOrFlag = /`([^`]+)`|(?<![\w-])--\w(?:[\w=,:/.-]*\w)?/g;

/** Shows commands in backticks, and flags, as code. `after` follows each command that has arguments. */
export function prose(text: string, after?: Html): Html {
	const markup = (flag: string, command?: string): string =>
		codeOf(command ?? flag) + (after && /^[a-z][\w-]* /.test(command ?? '') ? after.html : '');
	return { html: escaped(text).replace(commandOrFlag, markup) };
}

/** A break inside a flag makes it hard to read, but long commands need one. */
function codeOf(markup: string): string {
	return `<code${markup.length > 32 ? ' class="long"' : ''}>${markup}</code>`;
}

/** A browser would break a line after the dashes of a flag. */
export function keepFlagsWhole(command: string): Html {
	return { html: escaped(command).replace(/(?<=\s)--?[a-z][\w-]{0,30}/g, '<span class="flag">$&</span>') };
}
