import { t } from '../../../base/localize.ts';
import type { ConfigNode } from '../../../model/facts.ts';
import type { Fix, FixEdit, PlainValue } from '../../../model/fix.ts';
import { deleteFix, fieldAt, fieldsOf, itemSites, type Site } from '../../analysis/config-tree.ts';
import { toPlain } from '../../analysis/plain-tree.ts';

/** Moves the content of a section to a later one with the same key. Undefined if a value would be lost or changed. */
export function mergeFix(earlier: Site, later: Site): Fix | undefined {
	const title = t('Merge the two "{0}"', String(later.path.at(-1)));
	const edits = isLiteral(earlier.node) ? [...listAdditions(earlier, later)] : [undefined];
	return edits.every(edit => edit !== undefined)
		? { title, edits: [...deleteFix(title, earlier).edits, ...edits] }
		: undefined;
}

/** Yields undefined for a conflict. */
function* listAdditions(from: Site, to: Site): Generator<FixEdit | undefined> {
	const document = to.document.id;
	if (from.node.kind === 'map' && to.node.kind === 'map') {
		for (const field of fieldsOf(from)) {
			const same = fieldAt(to, field.key);
			yield* same
				? listAdditions(field, same)
				: [{ document, kind: 'insert', path: to.path, key: field.key, value: toValue(field) } as const];
		}
		return;
	}
	const items = itemSites(to);
	const last = items.at(-1);
	if (from.node.kind === 'list' && last) {
		for (const item of itemSites(from).filter(each => !items.some(other => isEqual(each, other)))) {
			yield { document, kind: 'insertItem', path: last.path, value: toValue(item) };
		}
	} else if (!isEqual(from, to)) {
		yield undefined;
	}
}

function isEqual(a: Site, b: Site): boolean {
	return JSON.stringify(a.node) === JSON.stringify(b.node);
}

/** False if it has a placeholder or an empty value, which an edit cannot write. */
function isLiteral(node: ConfigNode): boolean {
	if (node.kind === 'scalar') {
		return !node.opaque && node.type !== 'null';
	}
	return node.kind === 'list'
		? node.items.every(isLiteral)
		: !node.isOpen && node.entries.every(({ value }) => isLiteral(value));
}

function toValue({ node }: Site): PlainValue {
	// Safe because `isLiteral` has excluded null.
	return toPlain(node) as PlainValue;
}
