import { fieldOf, itemsOf, textOf, type Json, type KubeObject } from '../model/kubernetes.ts';
import { builtInResources, storedAs } from './built-in-resources.ts';

/** One version of a resource, and the location of its objects in etcd. */
export interface StoredResource {
	readonly group: string;
	readonly version: string;
	readonly plural: string;
	readonly singular: string;
	readonly kind: string;
	readonly namespaced: boolean;
	readonly shortNames: readonly string[];
	readonly categories: readonly string[];
	/** The start of the keys of its objects; a namespace and the name follow. */
	readonly prefix: string;
	/** Whether its versions differ only in their name: a custom resource without a conversion webhook. */
	readonly isConvertible?: boolean;
	/** Only set for custom resources. */
	readonly printerColumns?: readonly Json[];
}

export function groupVersionOf({ group, version }: Pick<StoredResource, 'group' | 'version'>): string {
	return group === '' ? version : `${group}/${version}`;
}

/** The built-in resources. `root` is the `--etcd-prefix` of the API server with a trailing slash. */
export function builtInAt(root: string): StoredResource[] {
	return Object.entries(builtInResources).flatMap(([groupVersion, entries]) => {
		const [version = '', group = ''] = groupVersion.split('/').reverse();
		return entries.map(entry => {
			const [marked = '', plural = '', ...shortNames] = entry.split(' ');
			const kind = marked.replace(/^[*+]/, '');
			return {
				group,
				version,
				plural,
				singular: kind.toLowerCase(),
				kind,
				namespaced: !marked.startsWith('*'),
				shortNames,
				categories: marked.startsWith('+') ? ['all'] : [],
				prefix: `${root}${storedAs[plural] ?? plural}/`,
			};
		});
	});
}

/** The served versions of a CustomResourceDefinition (v1). */
export function definedBy(definition: KubeObject, root: string): StoredResource[] {
	const text = (...path: string[]) => textOf(definition, 'spec', ...path) ?? '';
	const texts = (field: string) =>
		itemsOf(definition, 'spec', 'names', field).filter((each): each is string => typeof each === 'string');
	const [group, plural, kind] = [text('group'), text('names', 'plural'), text('names', 'kind')];
	// Only the webhook knows what an object is in another version.
	const isConvertible = text('conversion', 'strategy') !== 'Webhook';
	return itemsOf(definition, 'spec', 'versions')
		.filter(version => fieldOf(version, isConvertible ? 'served' : 'storage') === true)
		.map(version => ({
			group,
			version: textOf(version, 'name') ?? '',
			plural,
			singular: text('names', 'singular') || kind.toLowerCase(),
			kind,
			namespaced: text('scope') === 'Namespaced',
			shortNames: texts('shortNames'),
			categories: texts('categories'),
			prefix: `${root}${group}/${plural}/`,
			isConvertible,
			printerColumns: itemsOf(version, 'additionalPrinterColumns'),
		}));
}
