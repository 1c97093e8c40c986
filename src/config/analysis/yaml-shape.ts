/** A key, an item, a separator, a directive or a bracket of JSON. */
const yamlLine = /^(?:["']?[\w./+-]+["']?[ \t]*:(?:\s|$)|-(?:\s|$)|---|\.\.\.|%YAML|[[\]{}])/;
/** A code block of Markdown, or a here-document of a script. */
const quotation = /^(?:```|~~~)|<<-?[ \t]*["']?\w/;
/** One line that is being typed, and one mistake. */
const mostOtherLines = 2;

/**
 * Whether a text as a whole has the form of YAML or JSON, unlike a note, script or program that only quotes some. For most
 * other texts, it reads only up to the first line that is not a comment.
 */
export function isYamlShaped(lines: Iterable<string>): boolean {
	let margin: number | undefined;
	let others = 0;
	for (const line of lines) {
		const content = line.trimStart();
		const indent = line.length - content.length;
		if (content === '' || content.startsWith('#') || indent > (margin ?? indent)) {
			continue;
		}
		const isFirst = margin === undefined;
		margin = indent;
		if (yamlLine.test(content)) {
			continue;
		}
		const isHalfTyped = /^[\w.-]+\s*$/.test(content);
		if ((isFirst && !isHalfTyped) || quotation.test(content) || ++others > mostOtherLines) {
			return false;
		}
	}
	return margin !== undefined;
}
