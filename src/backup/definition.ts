import { jsonEntriesOf, fieldOf, itemsOf, type Json, type KubeObject } from '../model/kubernetes.ts';

/** API servers store CustomResourceDefinitions as v1beta1 to this day. This is the same definition in v1. */
export function definitionOf(stored: KubeObject): KubeObject {
	if (stored.apiVersion === 'apiextensions.k8s.io/v1') {
		return stored;
	}
	const {
		version,
		versions: _,
		additionalPrinterColumns,
		validation,
		subresources,
		conversion,
		preserveUnknownFields,
		...spec
	} = Object.fromEntries(jsonEntriesOf(stored, 'spec'));
	const named = itemsOf(stored, 'spec', 'versions');
	const all = named.length > 0 ? named : [{ name: version, served: true, storage: true }];
	const common = {
		...(validation !== undefined && { schema: validation }),
		...(subresources !== undefined && { subresources }),
		...(additionalPrinterColumns !== undefined && { additionalPrinterColumns }),
	};
	return {
		...stored,
		apiVersion: 'apiextensions.k8s.io/v1',
		spec: {
			...spec,
			...(preserveUnknownFields === true && { preserveUnknownFields }),
			conversion: conversionOf(conversion),
			versions: all.map(each => versionOf(each, common)),
		},
	};
}

function versionOf(version: Json, common: Readonly<Record<string, Json>>): Json {
	const own: Readonly<Record<string, Json>> = { ...common, ...Object.fromEntries(jsonEntriesOf(version)) };
	const columns = itemsOf(own, 'additionalPrinterColumns').map(column => {
		const { JSONPath, ...rest } = Object.fromEntries(jsonEntriesOf(column));
		return { ...rest, ...(JSONPath !== undefined && { jsonPath: JSONPath }) };
	});
	return { ...own, ...(columns.length > 0 && { additionalPrinterColumns: columns }) };
}

function conversionOf(conversion: Json | undefined): Json {
	const clientConfig = fieldOf(conversion, 'webhookClientConfig');
	const conversionReviewVersions = fieldOf(conversion, 'conversionReviewVersions');
	return {
		strategy: fieldOf(conversion, 'strategy') ?? 'None',
		...(clientConfig !== undefined && clientConfig !== null && { webhook: { clientConfig, conversionReviewVersions } }),
	};
}
