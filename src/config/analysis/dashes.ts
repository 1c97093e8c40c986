import { t } from '../../base/localize.ts';
import type { Problem } from '../../model/finding.ts';
import { entriesOf, problemAt, type Site } from './config-tree.ts';

/** The problem of a list item that should start at one entry of a map. */
export function missingDashProblem(map: Site, entry: number): Problem {
	const { document, path } = map;
	return problemAt(entriesOf(map)[entry] ?? map, t('A new list item starts here, but its dash is missing.'), {
		part: 'key',
		fix: { title: t('Insert the dash'), edits: [{ document: document.id, kind: 'insertDash', path, entry }] },
		remedy: t('Start each item of a list with "- ".'),
	});
}

/** The problem of items whose fields belong to the item or key above them. */
export function extraDashProblem(first: Site, others: readonly Site[]): Problem {
	const edits = [first, ...others].map(
		({ document, path }) => ({ document: document.id, kind: 'removeDash', path }) as const,
	);
	return problemAt(first, t('This dash starts a list item, but its fields belong to the lines above.'), {
		part: 'key',
		fix: { title: others.length === 0 ? t('Remove the dash') : t('Remove the dashes'), edits },
		remedy: t('Replace the dash with a space.'),
	});
}

/** The indexes of the entries where the keys of a list item start again. One repeated key is only a duplicate. */
export function findJoinedItems({ node, path }: Site): number[] {
	if (node.kind !== 'map' || typeof path.at(-1) !== 'number') {
		return [];
	}
	const keys = node.entries.map(({ key }) => key);
	const starts = keys.flatMap((key, index) => (index > 1 && key === keys[0] ? [index] : []));
	return keys.length - new Set(keys).size > starts.length ? starts : [];
}
