import { isMap, isScalar, isSeq, type Scalar, type YAMLMap } from 'yaml';
import { parseAsKubernetes } from './as-kubernetes.ts';
import { withPlainBreaks } from '../pieces.ts';
import type { Range } from '../source.ts';

/** A key or a value where it is written, with its quotes or the header of its block. */
export interface WrittenScalar extends Range {
	readonly style: 'plain' | 'quoted' | 'block';
	/** A key without a colon counts as a value. */
	readonly isKey: boolean;
	/** The keys above it, without indexes of lists. Empty texts stand for a key that is no scalar. */
	readonly path: readonly string[];
	/** A field of the nearest map; for a list, its first item. The function is the same for all scalars of that map. */
	readonly field: (key: string) => string;
}

/** All scalars in the order of the text. Undefined if it is not valid YAML. */
export function writtenScalars(text: string): WrittenScalar[] | undefined {
	const documents = parseAsKubernetes(withPlainBreaks(text));
	return documents.some(({ errors }) => errors.length > 0)
		? undefined
		: documents.flatMap(({ document }) => [...walk(document.contents, { isKey: false, path: [], field: () => '' })]);
}

function* walk(node: unknown, place: Pick<WrittenScalar, 'isKey' | 'path' | 'field'>): Generator<WrittenScalar> {
	if (isScalar(node)) {
		const [start = 0, end = 0] = node.range ?? [];
		if (start < end) {
			yield { ...place, start, end, style: styleName(node) };
		}
	} else if (isSeq(node)) {
		for (const item of node.items) {
			yield* walk(item, place);
		}
	} else if (isMap(node)) {
		const field = (key: string): string => firstText(node, key);
		for (const { key, value } of node.items) {
			const path = isScalar(key) ? place.path : [...place.path, ''];
			yield* walk(key, { isKey: isScalar(key) && value !== null, path, field: place.field });
			yield* walk(value, { isKey: false, path: [...place.path, isScalar(key) ? String(key.value) : ''], field });
		}
	}
}

function styleName({ type }: Scalar): WrittenScalar['style'] {
	return type?.startsWith('BLOCK') ? 'block' : type?.startsWith('QUOTE') ? 'quoted' : 'plain';
}

function firstText(map: YAMLMap, key: string): string {
	const value = map.get(key);
	const first = isSeq(value) ? value.get(0) : value;
	return typeof first === 'string' ? first : '';
}
