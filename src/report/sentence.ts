import { t } from '../base/localize.ts';

/** A sentence of the headline. Those about a fault make its first line, and the others its second. */
export interface Sentence {
	readonly text: string;
	readonly isFault: boolean;
}

export function fault(text: string): Sentence {
	return { text, isFault: true };
}

/** What still works, or what else the reader should know. */
export function detail(text: string): Sentence {
	return { text, isFault: false };
}

/** The words that English reasons begin with. Any other first word can be a name, such as `etcd` or `cp-1`. */
const ordinaryStart =
	/^(?:an?|all|another|clients|connections|it|its|large|line|messages|most|namespace|no|node|none|nothing|only|pods|quorum|some|swap|the|their|there|they|this|writes) /;

/** Capitalizes a reason that stands alone, unless it begins with one of `names`. */
export function capitalize(reason: string, names: readonly string[]): string {
	const word = ordinaryStart.exec(reason)?.[0].trimEnd();
	return word === undefined || names.includes(word) ? reason : reason.charAt(0).toUpperCase() + reason.slice(1);
}

/** A sentence that ends with a quoted error has no period. */
export function withPeriod(text: string): string {
	return /[.。)）]$/.test(text) ? text : t('{0}.', text);
}

export function joinSentences(sentences: readonly string[]): string {
	return sentences.map((text, index) => (index < sentences.length - 1 ? withPeriod(text) : text)).join(' ');
}
