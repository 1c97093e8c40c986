/** Each group multiplies the patterns. */
const maxPatterns = 1000;

/** A glob of VS Code as patterns of `--exclude`, which has no `{a,b}` and no `[0-9]`. A negated range stays as it is. */
export function expandGlob(glob: string): string[] {
	const pending = [glob];
	const patterns: string[] = [];
	for (let next = pending.pop(); next !== undefined && patterns.length < maxPatterns; next = pending.pop()) {
		const group = /\{([^{}]*)\}|\[([\w-]+)\]/.exec(next);
		if (group) {
			const choices = group[1]?.split(',') ?? listCharacters(group[2] ?? '');
			const [before, after] = [next.slice(0, group.index), next.slice(group.index + group[0].length)];
			pending.push(...choices.map(choice => before + choice + after).reverse());
		} else {
			patterns.push(next);
		}
	}
	return [...new Set(patterns)];
}

function listCharacters(ranges: string): string[] {
	return [...ranges.matchAll(/(.)(?:-(.))?/g)].flatMap(([, from = '', to = from]) => {
		const [first, last] = [from.charCodeAt(0), to.charCodeAt(0)];
		return Array.from({ length: last - first + 1 }, (_each, index) => String.fromCharCode(first + index));
	});
}
