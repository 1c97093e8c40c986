/** Stands for a part of a pattern that can match different texts. */
const gap = '.';
const escape = /\\(?:u[\da-f]{4}|x[\da-f]{2}|[pu]\{[^}]*\}|k<\w+>|c[a-z]|\d+|.)/gis;
const innerGroup = /\([^()]*\)/g;

/**
 * Texts in lower case, of which every match of the pattern contains at least one. To look for them is much faster than to compile and
 * run the pattern. One of them is empty if the pattern has no such text.
 */
export function listRequiredTexts({ source, flags }: RegExp): string[] {
	if (/[uv]/.test(flags)) {
		return [''];
	}
	let rest = source.replace(escape, gap).replace(/\[[^\]]*\]?/g, gap);
	while (rest.includes('(')) {
		rest = rest.replace(innerGroup, gap);
	}
	return rest
		.replace(/[?*]|\{[\d,]+\}/g, '?')
		.replace(/.\?/g, gap)
		.split('|')
		.map(alternative => {
			const texts = alternative.split(/[.^$+?]|[^ -~]/);
			return texts.reduce((longest, text) => (text.length > longest.length ? text : longest)).toLowerCase();
		});
}
