import { t } from './localize.ts';

/** `m0, m1 and m2`; for more than four names, the first three and the number of others. */
export function namesOf(names: readonly string[]): string {
	const unique = sortNumbered([...new Set(names)]);
	return allNamesOf(unique.length > 4 ? [...unique.slice(0, 3), t('{0} more', unique.length - 3)] : unique);
}

/** Names that differ only in their numbers are read as a series. Others can be in an order with a meaning. */
function sortNumbered(names: readonly string[]): readonly string[] {
	const padded = (name: string): string => name.replace(/\d+/g, digits => digits.padStart(20, '0'));
	const isSeries = new Set(names.map(name => name.replace(/\d+/g, '0'))).size === 1;
	return isSeries ? names.toSorted((a, b) => (padded(a) < padded(b) ? -1 : 1)) : names;
}

/** For steps, which must name every member that they are about. */
export function allNamesOf(names: readonly string[]): string {
	const unique = [...new Set(names)];
	const last = unique.pop() ?? '';
	return unique.length === 0 ? last : t('{0} and {1}', unique.join(', '), last);
}
