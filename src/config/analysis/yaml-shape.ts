/** A key, an item, a separator, a directive or a bracket of JSON. */
const yamlLine = /^(?:["']?[\w./+-]+["']?[ \t]*:(?:\s|$)|-(?:\s|$)|---|\.\.\.|%YAML|[[\]{}])/;
/** A code block of Markdown, or a here-document of a script. */
const quotation = /^(?:```|~~~)|<<-?[ \t]*["']?\w/;
/** One line that is being typed, and one mistake. */
const maxOtherLines = 2;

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
		if ((isFirst && !isHalfTyped) || quotation.test(content) || ++others > maxOtherLines) {
			return false;
		}
	}
	return margin !== undefined;
}

/** A key, also with a forgotten space after the colon. */
const keyLine = /^["']?[\w./+-]+["']?[ \t]*:(?!\/\/)/;
/** A command with an option, or an option that continues one. */
const commandLine = /^(?:[\w./$-]+[ \t]+){0,4}--?[a-z]/;

/** False if a text has more commands and prose than lines of YAML. The lines of a value or of a mistake are neither. */
export function isMostlyYaml(text: string): boolean {
	const lines = text.split('\n', 10_000).filter(line => !/^\s*(?:#|$)/.test(line));
	const keys = lines.map(line => line.trimStart()).filter(line => yamlLine.test(line) || keyLine.test(line));
	const others = lines.filter(
		line =>
			/^[\w$./]/.test(line) &&
			!keyLine.test(line) &&
			(commandLine.test(line) || line.trim().split(/\s+/, 3).length > 2),
	);
	return others.length <= keys.length;
}
