import { once } from '../../../base/memoize.ts';
import { isListShape, kindsOf, knownApiVersions, shapeOf } from '../config-fields.ts';
import type { FieldShape } from '../field-shape.ts';
import type { StringRule } from './grammar.ts';
import { kubeProxyStrings } from './kube-proxy-strings.ts';
import { kubeadmStrings } from './kubeadm-strings.ts';
import { kubeletStrings } from './kubelet-strings.ts';

/**
 * What judges each string, by the end of its path; the longest end wins. `*` is each item of a list or value of a map,
 * and `(key)` each key of a map.
 */
export const stringTables: Readonly<Record<string, Readonly<Record<string, StringRule>>>> = {
	kubeadm: kubeadmStrings,
	kubelet: kubeletStrings,
	kubeproxy: kubeProxyStrings,
};

export interface StringField {
	readonly pattern: readonly string[];
	/** Its key in the table. A test requires one for every field. */
	readonly entry: string | undefined;
	readonly rule: StringRule | undefined;
}

/** The strings of a shape, without `apiVersion` and `kind`. */
export function listStringFields(group: string, shape: FieldShape): StringField[] {
	const table = stringTables[group] ?? {};
	return listPatterns(shape, [])
		.filter(([first]) => first !== 'apiVersion' && first !== 'kind')
		.map(pattern => {
			const entry = pattern
				.map((_step, start) => pattern.slice(start).join('.'))
				.find(end => Object.hasOwn(table, end));
			return { pattern, entry, rule: entry === undefined ? undefined : table[entry] };
		});
}

function listPatterns(shape: FieldShape, path: readonly string[]): (readonly string[])[] {
	if (typeof shape === 'string') {
		return shape.startsWith('string') ? [path] : [];
	}
	if (isListShape(shape)) {
		return listPatterns(shape[0], [...path, '*']);
	}
	const keys = '*' in shape ? [[...path, '(key)']] : [];
	return [...keys, ...Object.entries(shape).flatMap(([name, inner]) => listPatterns(inner, [...path, name]))];
}

const fieldsByKind = once(() => {
	const byKind = new Map<string, Map<string, StringField>>();
	for (const version of knownApiVersions) {
		const [group = ''] = version.split('.');
		for (const name of Object.hasOwn(stringTables, group) ? kindsOf(version) : []) {
			const fields = byKind.get(`${group}/${name}`) ?? new Map<string, StringField>();
			listStringFields(group, shapeOf(version, name) ?? {}).forEach(field =>
				fields.set(field.pattern.join('.'), field),
			);
			byKind.set(`${group}/${name}`, fields);
		}
	}
	return byKind;
});

/** The strings of a kind such as `kubeadm/InitConfiguration` in all its API versions, because a part does not name one. */
export function findStringFields(kind: string): Iterable<StringField> {
	return fieldsByKind().get(kind)?.values() ?? [];
}
