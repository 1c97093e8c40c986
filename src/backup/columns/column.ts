import { jsonEntriesOf, fieldOf, itemsOf, textOf, type Json, type KubeObject } from '../../model/kubernetes.ts';

/** A column of `kubectl get`. */
export interface Column {
	readonly name: string;
	readonly type: string;
	readonly format: string;
	/** Columns above 0 are only shown with `-o wide`. */
	readonly priority: number;
	cellOf(object: KubeObject, ageOf: AgeOf): Json | null;
}

/** By resource: `pods`, `deployments.apps`. */
export type Columns = Readonly<Record<string, readonly Column[]>>;

export const wide = { priority: 1 };
export const integer = { type: 'integer' };

/** Formats the age of an RFC 3339 time like kubectl. */
export type AgeOf = (time: string | undefined) => string;

export function column(name: string, cellOf: Column['cellOf'], options: Partial<Column> = {}): Column {
	return { name, type: 'string', format: '', priority: 0, cellOf, ...options };
}

export const nameColumn = column('Name', ({ metadata }) => metadata.name, { format: 'name' });
export const ageColumn = column('Age', ({ metadata }, ageOf) => ageOf(metadata.creationTimestamp));

/** Shows the field at a path such as `spec.schedule`. */
export function textColumn(name: string, path: string, ifMissing = '', options: Partial<Column> = {}): Column {
	return column(name, object => String(fieldOf(object, ...path.split('.')) ?? ifMissing), options);
}

export function orNone(text: string | undefined): string {
	return text || '<none>';
}

export function pairs(object: Json | KubeObject | undefined, ...path: string[]): string[] {
	return jsonEntriesOf(object, ...path).map(([name, value]) => (value === '' ? name : `${name}=${String(value)}`));
}

export function selectorText(selector: Json | undefined): string {
	const expressions = itemsOf(selector, 'matchExpressions').map(each => {
		const [key = '', operator = ''] = [textOf(each, 'key'), textOf(each, 'operator')];
		const values = itemsOf(each, 'values').join();
		return operator === 'Exists'
			? key
			: operator === 'DoesNotExist'
				? `!${key}`
				: `${key} ${operator.toLowerCase()} (${values})`;
	});
	return orNone([...pairs(selector, 'matchLabels'), ...expressions].join());
}
