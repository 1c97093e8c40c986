/** English → the user's language. Set once at startup. */
let translations: Readonly<Record<string, string>> = {};

export function setTranslations(words: Readonly<Record<string, string>>): void {
	translations = words;
}

/** BCP 47 tag of the language that `t` returns. */
export function languageTag(): string {
	return Object.keys(translations).length > 0 ? 'zh-CN' : 'en';
}

/**
 * Translates a sentence for the user. `message` is the English text with `{0}`, `{1}` … for `args`. It is also the key,
 * so it must be a literal that the extraction script can find.
 */
export function t(message: string, ...args: readonly (string | number)[]): string {
	const words = translations[message] ?? message;
	return args.length === 0
		? words
		: words.replace(/\{(\d+)\}/g, (whole, index: string) => String(args[Number(index)] ?? whole));
}

/** Marks a table of sentences for the extraction script. They are translated when shown, by `t(entry.description)`. */
export function sentences<T extends Readonly<Record<string, string>>>(table: T): T {
	return table;
}
