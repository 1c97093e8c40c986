/** English → the user's language. Set once at startup. */
let translations: Readonly<Record<string, string>> = {};

export function setTranslations(words: Readonly<Record<string, string>>): void {
	translations = words;
}

/** BCP 47 tag of the language that `t` returns. */
export function languageTag(): string {
	return Object.keys(translations).length > 0 ? 'zh-CN' : 'en';
}

const placeholder = /\{(\d+)(?:\|([^{|}]*)\|([^{|}]*))?\}/g;

/**
 * Translates a sentence for the user. `message` is the English text with `{0}`, `{1}` … for `args`. It is also the key,
 * so it must be a literal that the extraction script can find. `{0|key|keys}` is the singular or the plural for the
 * number in `{0}`. A translation leaves it out if its language has one form.
 */
export function t(message: string, ...args: readonly (string | number)[]): string {
	const words = translations[message] ?? message;
	if (args.length === 0) {
		return words;
	}
	return words.replace(placeholder, (whole, index: string, singular?: string, plural?: string) => {
		const value = args[Number(index)];
		if (value === undefined) {
			return whole;
		}
		if (singular === undefined || plural === undefined) {
			return String(value);
		}
		return Number(value) === 1 ? singular : plural;
	});
}

/** Marks a table of sentences for the extraction script. They are translated when shown, by `t(entry.description)`. */
export function sentences<T extends Readonly<Record<string, string>>>(table: T): T {
	return table;
}
