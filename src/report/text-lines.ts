import { widthOf } from '../base/text-table.ts';
import type { Finding } from '../model/finding.ts';

export const width = 100;

/** Wraps a text at `width` columns; `indent` starts each line except the first. */
export function wrapped(text: string, indent = ''): string[] {
	// The indent keeps a line of a message from looking like one of the report.
	return text.split(/\r?\n/).flatMap((line, index) => wrappedLine(index === 0 ? line : `${indent}  ${line}`, indent));
}

function wrappedLine(text: string, indent: string): string[] {
	const lines: string[] = [];
	for (const word of text.split(/(?<=\S) /)) {
		const last = lines.at(-1);
		if (last !== undefined && widthOf(last) + 1 + widthOf(word) <= width) {
			lines[lines.length - 1] = `${last} ${word}`;
		} else {
			lines.push(last === undefined ? word : indent + word.trimStart());
		}
	}
	return lines;
}

export function formatLocation({ file, line, column }: NonNullable<Finding['location']>): string {
	return `${file}:${line}:${column}`;
}
