import { isScalar, visit, type Scalar } from 'yaml';
import { anchorsOf } from './anchors.ts';
import { parseYamlInSteps } from './limits.ts';

/**
 * Replaces the values of existing keys in each mapping that has the field `where`. The rest of the YAML or JSON text is
 * unchanged. Undefined if there is no such mapping, or the text is invalid.
 */
export function* replaceValues(
	text: string,
	where: { readonly key: string; readonly value: string },
	values: Readonly<Record<string, string>>,
): Generator<void, string | undefined> {
	const document = yield* parseYamlInSteps(text);
	if (!document || document.errors.length > 0) {
		return undefined;
	}
	const anchors = anchorsOf(document);
	const changes = new Map<Scalar, string>();
	visit(document, {
		Map(_key, { items }) {
			const scalarAt = (name: string): Scalar | undefined => {
				const node = anchors.follow(items.findLast(({ key }) => isScalar(key) && key.value === name)?.value);
				return isScalar(node) && typeof node.value === 'string' ? node : undefined;
			};
			if (scalarAt(where.key)?.value !== where.value) {
				return;
			}
			for (const [key, value] of Object.entries(values)) {
				const node = scalarAt(key);
				if (node) {
					changes.set(node, value);
				}
			}
		},
	});
	let changed = text;
	for (const [{ range }, value] of [...changes].sort(([a], [b]) => (b.range?.[0] ?? 0) - (a.range?.[0] ?? 0))) {
		const [start = 0, end = 0] = range ?? [];
		// A block scalar includes its last line break. A JSON string is valid in each place of both formats.
		const { length } = text.slice(start, end).trimEnd();
		changed = `${changed.slice(0, start)}${JSON.stringify(value)}${changed.slice(start + length)}`;
	}
	return changes.size > 0 ? changed : undefined;
}
