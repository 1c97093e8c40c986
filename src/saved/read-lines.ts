import { shownLines } from '../logs/copied-text.ts';
import { looksLikeOutput } from './evidence/read-output.ts';
import { looksLikeObjects, readObjects } from './objects/read-objects.ts';
import type { Origin, Saved } from './saved.ts';
import { logsInOutput, wholeText } from './text/read-texts.ts';
import { readTranscript } from './text/read-transcript.ts';

/** How a line of YAML or JSON begins. */
const ofObjects = /^(?:\s|$|[-{}\]]|\[\s*(?:$|[{\]])|(?!error)[a-z]\w*:(?:\s|$))/;

/** Reads a text by its content. */
export function readLines(
	lines: readonly string[],
	origin: Origin,
	hint: { readonly command?: string; readonly node?: string },
): Partial<Saved> {
	const head = lines.slice(0, 200).join('\n');
	if (looksLikeObjects(head) && lines.every(line => ofObjects.test(line))) {
		const read = readObjects(lines.join('\n'), origin, hint);
		// A configuration has the form of an object, too.
		return hasClusterData(read) ? read : { ...read, wholeTexts: [wholeText(lines, origin)] };
	}
	const read = readTranscript(lines, origin, hint);
	if (hasClusterData(read) || !looksLikeOutput(head)) {
		return read;
	}
	const text = wholeText(lines, origin);
	return {
		outputs: [{ ...text, node: hint.node, command: hint.command }],
		logs: logsInOutput(shownLines(lines), origin, hint.command),
		wholeTexts: [text],
	};
}

/** Whether there is more than logs and configuration, which are judged without a cluster. */
export function hasClusterData({ objects = [], listings = [], outputs = [] }: Partial<Saved>): boolean {
	return objects.length + listings.length + outputs.length > 0;
}
