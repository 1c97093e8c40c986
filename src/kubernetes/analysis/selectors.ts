import { jsonEntriesOf, itemsOf, textOf, type Json, type KubeObject } from '../../model/kubernetes.ts';
import { labelsOf } from './nodes.ts';
import { memoize } from '../../base/memoize.ts';

/** Whether a label selector (`matchLabels`, `matchExpressions`) matches these labels. An empty selector matches everything. */
export function selects(selector: Json | undefined, labels: Readonly<Record<string, string>>): boolean {
	return (
		jsonEntriesOf(selector, 'matchLabels').every(([key, value]) => labels[key] === value) &&
		itemsOf(selector, 'matchExpressions').every(each => matches(each, labels))
	);
}

function matches(expression: Json, labels: Readonly<Record<string, string>>): boolean {
	const key = textOf(expression, 'key') ?? '';
	const values = itemsOf(expression, 'values');
	const value = Object.hasOwn(labels, key) ? labels[key] : undefined;
	switch (textOf(expression, 'operator')) {
		case 'In':
			return value !== undefined && values.includes(value);
		case 'NotIn':
			return value === undefined || !values.includes(value);
		case 'Exists':
			return value !== undefined;
		case 'DoesNotExist':
			return value === undefined;
		default:
			return false;
	}
}

const byNamespace = memoize((objects: readonly KubeObject[]) =>
	Map.groupBy(objects, object => object.metadata.namespace),
);

/** The objects of a namespace; each list is indexed once. */
export function inNamespace(objects: readonly KubeObject[], namespace: string | undefined): readonly KubeObject[] {
	return byNamespace(objects).get(namespace) ?? [];
}

const indexesByLabel = memoize((_objects: readonly KubeObject[]) => new Map<string, Map<unknown, KubeObject[]>>());

/** Each list is indexed once for each label. */
export function withLabel(objects: readonly KubeObject[], key: string, value: Json): readonly KubeObject[] {
	const indexes = indexesByLabel(objects);
	const index = indexes.get(key) ?? Map.groupBy(objects, (object): unknown => labelsOf(object)[key]);
	indexes.set(key, index);
	return index.get(value) ?? [];
}

export function podsSelected(
	pods: readonly KubeObject[],
	namespace: string | undefined,
	selector: Json | undefined,
): KubeObject[] {
	// Parsed once, because there can be thousands of pods and hundreds of selectors.
	const equal = jsonEntriesOf(selector, 'matchLabels');
	const expressions = itemsOf(selector, 'matchExpressions');
	const [own, first] = [inNamespace(pods, namespace), equal[0]];
	return (first ? withLabel(own, ...first) : own).filter(pod => {
		const labels = labelsOf(pod);
		return (
			equal.every(([key, value]) => labels[key] === value) &&
			expressions.every(expression => matches(expression, labels))
		);
	});
}
