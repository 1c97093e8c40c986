import { listRequiredTexts } from '../../base/formats/required-text.ts';

/** A required text of the pattern at `index`. It is filed under its three characters at `offset`. */
interface FiledText {
	readonly index: number;
	readonly text: string;
	readonly offset: number;
}

const slots = 8192;

function hashTriple(text: string, at: number): number {
	return (text.charCodeAt(at) * 961 + text.charCodeAt(at + 1) * 31 + text.charCodeAt(at + 2)) % slots;
}

/**
 * Selects among hundreds of patterns the few that can match a text, in their order. Each required text is filed under three of its
 * characters, so the time depends on the length of the text, and hardly on the number of patterns.
 */
export function createPatternFilter<Item extends { readonly pattern: RegExp }>(
	items: readonly Item[],
): (text: string) => Item[] {
	const always: number[] = [];
	const filed = Array.from({ length: slots }, (): FiledText[] | undefined => undefined);
	for (const [index, { pattern }] of items.entries()) {
		for (const text of listRequiredTexts(pattern)) {
			if (text.length < 3) {
				always.push(index);
			} else {
				// Many texts have the same first or last word.
				const offset = Math.floor((text.length - 3) / 2);
				(filed[hashTriple(text, offset)] ??= []).push({ index, text, offset });
			}
		}
	}
	return given => {
		const lowered = given.toLowerCase();
		const found = new Set(always);
		for (let at = 0; at + 2 < lowered.length; at++) {
			const candidates = filed[hashTriple(lowered, at)];
			if (candidates === undefined) {
				continue;
			}
			for (const { index, text, offset } of candidates) {
				if (at >= offset && lowered.startsWith(text, at - offset)) {
					found.add(index);
				}
			}
		}
		return [...found].sort((a, b) => a - b).flatMap(index => items[index] ?? []);
	};
}
