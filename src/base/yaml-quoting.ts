/** Plain scalars that YAML 1.1, 1.2 or Go's parser does not read as strings. Go ignores underscores in numbers. */
const notText = new RegExp(
	[
		'~|null|true|false|yes|no|on|off|y|n|=|<<|---.*|\\.\\.\\..*',
		String.raw`[-+]?\.?(?:inf|nan)`,
		String.raw`[-+]?0[xob][-+]?[\da-f]*`,
		String.raw`[-+]?\d*(?:\.\d*)?(?:e[-+]?\d+)?`,
		String.raw`[-+]?\d+(?::[\d.]+)+`,
		String.raw`\d{4}-\d\d?-.*`,
	]
		.map(form => `^(?:${form})$`)
		.join('|'),
	'i',
);
/** Line breaks or forbidden in YAML 1.1. Neither JSON nor the yaml library escapes them. */
const special = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;
/** Parsers cannot find the indentation of such a block. */
const blankOrTabFirst = /^[ \n]*(?:\t|$)/;

/** Whether a parser can misread a text, even where the syntax of YAML needs no quotes. */
export function needsYamlQuotes(text: string): boolean {
	return notText.test(text.replaceAll('_', '')) || text.search(special) !== -1 || blankOrTabFirst.test(text);
}

export function yamlQuoted(text: string): string {
	return JSON.stringify(text).replace(
		special,
		character => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
	);
}
