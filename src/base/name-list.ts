import { t } from './localize.ts';

/** `m0, m1 and m2`; for more than four names, the first three and the number of others. */
export function namesOf(names: readonly string[]): string {
	const unique = [...new Set(names)];
	return allNamesOf(unique.length > 4 ? [...unique.slice(0, 3), t('{0} more', unique.length - 3)] : unique);
}

/** For steps, which must name every member that they are about. */
export function allNamesOf(names: readonly string[]): string {
	const unique = [...new Set(names)];
	const last = unique.pop() ?? '';
	return unique.length === 0 ? last : t('{0} and {1}', unique.join(', '), last);
}
