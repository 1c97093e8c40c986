import { hasNewSecret, hideSecrets, type NodeFile } from '../../../host/mask/placeholders.ts';
import type { NodeDraft } from './draft-store.ts';

/** `unsaved`: the user's changes are not on the node. `outdated`: the user has none, and the node has another text. */
export type DraftState = 'current' | 'unsaved' | 'outdated';

export function stateOf({ text, base, onNode }: NodeDraft, isDirty: boolean): DraftState {
	if (!isDirty && text === onNode) {
		return 'current';
	}
	return !isDirty && text === base ? 'outdated' : 'unsaved';
}

/** The draft after its file was read. The text stays as it is. */
export function withReading(draft: NodeDraft, real: string, readAt: number): NodeDraft {
	const onNode = hideSecrets(draft, real);
	const isWritten = onNode === draft.text || onNode === hideSecrets(draft, draft.text, real);
	return { ...draft, onNode, readAt, base: isWritten ? onNode : draft.base };
}

/** An editor of VS Code has either LF or CRLF in all lines. */
export function losesLineEnds(text: string): boolean {
	const ends = new Set(text.match(/\r\n?|\n/g));
	return ends.size > 1 || ends.has('\r');
}

/** A changed text of the real file as a draft has it: a secret that the user has typed stays. */
export function toDraftText(file: NodeFile, changed: string, real: string): string {
	const lines = changed.split('\n');
	const hidden = hideSecrets(file, changed, real).split('\n');
	return hidden.map((line, index) => (hasNewSecret(line) ? lines[index] : line)).join('\n');
}

/**
 * Where a line of a diagnosed file is in another text of that file. Undefined if it has changed. Lines start at 1. `base`
 * has the values that the diagnosis has masked.
 */
export function followLine(line: number, diagnosed: string, base: string, text: string): number | undefined {
	const [start = '', ...masked] = splitLines(diagnosed)[line - 1]?.split(/"?__removed|#/) ?? [];
	const original = findNearest(base, line, each =>
		masked.length > 0 ? each.startsWith(start) : each.trimEnd() === start.trimEnd(),
	);
	const wanted = original === undefined ? undefined : splitLines(base)[original - 1];
	return original === undefined ? undefined : findNearest(text, original, each => each === wanted);
}

function findNearest(text: string, line: number, fits: (line: string) => boolean): number | undefined {
	const numbers = splitLines(text).flatMap((each, index) => (fits(each) ? [index + 1] : []));
	return numbers.sort((a, b) => Math.abs(a - line) - Math.abs(b - line))[0];
}

function splitLines(text: string): string[] {
	return text.split(/\r?\n/);
}
