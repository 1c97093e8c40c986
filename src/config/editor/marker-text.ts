/** A marker is plain text, so a command is in quotes, unless it has quotes of its own. Text that is quoted already stays. */
export function withoutCodeMarks(text: string): string {
	return text.replace(/"[^"\n]*"|(?<![\w=(])`([^`\n]+)`/g, (all, code: string | undefined) =>
		code === undefined ? all : code.includes('"') ? code : `"${code}"`,
	);
}
