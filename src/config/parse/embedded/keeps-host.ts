import { findEmbeddedTexts, type EmbeddedText } from './embedded-texts.ts';
import { freeLine } from './enclosures.ts';

/**
 * Whether a change leaves the language around embedded texts as it is. `isSafe` judges the change of each text as YAML.
 */
export function keepsHost(before: string, after: string, isSafe: (before: string, after: string) => boolean): boolean {
	const former = findEmbeddedTexts(before);
	const present = findEmbeddedTexts(after);
	if (before === after || cutOut(before, former) !== cutOut(after, present)) {
		return false;
	}
	return former.every((old, index) => {
		const now = present[index] ?? old;
		const isKept = keepsSyntax(old, before.slice(old.start, old.end), after.slice(now.start, now.end));
		return isKept && (old.text === now.text || isSafe(old.text, now.text));
	});
}

function cutOut(host: string, texts: readonly EmbeddedText[]): string {
	const between = texts.map(({ start }, index) => host.slice(texts[index - 1]?.end, start));
	return JSON.stringify([...between, host.slice(texts.at(-1)?.end)]);
}

/** What a shell or a template language would interpret. */
const active = /[$`\\][\w{(]*|\{[{%#]|[%#]\{/g;

function keepsSyntax({ form, opener, margin, isPart }: EmbeddedText, before: string, after: string): boolean {
	const known = new Set(before.match(active));
	const isInQuotes = form === 'string' || (form === 'here-document' && (opener.match(/["']/g)?.length ?? 0) % 2 === 1);
	// With what printf and the history of a shell interpret.
	const listQuotes = (text: string): string => text.replace(/[^"'\\%!]/g, '');
	const countOutdented = (text: string): number =>
		text.split('\n').filter(line => !freeLine.test(line) && !line.startsWith(margin)).length;
	return (
		(after.match(active) ?? []).every(each => known.has(each)) &&
		// Appended lines must keep their parent.
		(!isPart || before.split('\n').length === after.split('\n').length) &&
		(!isInQuotes || listQuotes(before) === listQuotes(after)) &&
		countOutdented(after) <= countOutdented(before)
	);
}
