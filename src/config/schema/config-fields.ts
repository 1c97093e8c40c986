import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument } from '../../model/facts.ts';
import { apiServerTables } from './api-server-fields.ts';
import { clusterApiTables } from './cluster-api/cluster-api-fields.ts';
import data from './data/config-fields.json' with { type: 'json' };
import type { FieldShape, FieldShapes } from './field-shape.ts';
import { credentialProviderShapes } from './runtime/credential-provider-fields.ts';

// Safe because a test validates the whole file.
const kubeadmTables = data as unknown as Readonly<Record<string, Readonly<Record<string, FieldShapes>>>>;

const tables: Readonly<Record<string, Readonly<Record<string, FieldShapes>>>> = {
	...kubeadmTables,
	...Object.fromEntries(
		Object.entries(credentialProviderShapes).map(([version, shape]) => [
			version,
			{ ...kubeadmTables[version], CredentialProviderConfig: shape },
		]),
	),
	...clusterApiTables,
	...apiServerTables,
};

/** Known API versions, newest last within a group. */
export const knownApiVersions: readonly string[] = Object.keys(tables);

export function kindsOf(apiVersion: string): readonly string[] {
	return Object.keys(tables[apiVersion] ?? {});
}

/** The versions of an API group in which a kind has a schema, newest last. */
export function apiVersionsOf(group: string, kind: string): readonly string[] {
	return knownApiVersions.filter(version => version.startsWith(`${group}/`) && kindsOf(version).includes(kind));
}

/** The fields of a document, including common ones such as `metadata`. */
export function shapeOf(apiVersion: string, kind: string): FieldShapes | undefined {
	const fields = tables[apiVersion]?.[kind];
	return fields && withTypeFields(fields);
}

/** Whether the version of a Kubernetes API is a variable, or is chosen by another program. */
export function isOpenApi(apiVersion: string): boolean {
	return /^kube[\w.]+\/.*[${<@]/.test(apiVersion);
}

/** The fields that a document is checked against. An open API version has those of the newest one. */
export function shapeToCheck({
	apiVersion,
	kind,
}: Pick<ConfigDocument, 'apiVersion' | 'kind'>): FieldShapes | undefined {
	const name = kind.split('/')[1] ?? '';
	const newest = isOpenApi(apiVersion) ? knownApiVersions.findLast(version => shapeOf(version, name)) : undefined;
	return shapeOf(newest ?? apiVersion, name);
}

const withTypeFields = memoize((fields: FieldShapes): FieldShapes => ({
	apiVersion: 'string',
	kind: 'string',
	...fields,
}));

/** The shape of one field; in a map, all keys have the same shape. */
export function fieldShape(shapes: FieldShapes, name: string): FieldShape | undefined {
	return Object.hasOwn(shapes, name) ? shapes[name] : shapes['*'];
}

/** The shape at a path; undefined if the field does not exist. */
export function shapeAt(shape: FieldShape | undefined, path: readonly (string | number)[]): FieldShape | undefined {
	return path.reduce<FieldShape | undefined>((at, step) => {
		if (at === undefined || typeof at === 'string') {
			return undefined;
		}
		return isListShape(at) ? at[0] : fieldShape(at, String(step));
	}, shape);
}

export function isListShape(shape: FieldShape): shape is readonly [FieldShape] {
	return Array.isArray(shape);
}

/** Arguments are a map of strings up to v1beta3, and a list of names and values since v1beta4. */
export function isArgumentsShape(shape: FieldShape): boolean {
	if (typeof shape === 'string') {
		return false;
	}
	const item = isListShape(shape) ? shape[0] : shape;
	return typeof item === 'object' && !isListShape(item)
		? isListShape(shape)
			? Object.keys(item).join() === 'name,value'
			: Object.keys(item).join() === '*' && item['*'] === 'string'
		: false;
}
