import { builtInAt } from './resources.ts';

/** What the key of an object says about it, even if the value cannot be read. */
export interface RegistryKey {
	readonly plural: string;
	readonly namespace: string | undefined;
	readonly name: string;
	/** Only for built-in resources. */
	readonly builtIn: { readonly apiVersion: string; readonly kind: string } | undefined;
	/** The name of the CustomResourceDefinition; only for custom resources. */
	readonly definition: string | undefined;
}

export function definitionKey(root: string, name: string): string {
	return `${root}apiextensions.k8s.io/customresourcedefinitions/${name}`;
}

/** `root` is the `--etcd-prefix` of the API server with a trailing slash. */
export function keyParser(root: string): (key: string) => RegistryKey {
	const resources = new Map(builtInAt(root).map(resource => [resource.prefix, resource]));
	return key => {
		const parts = key.slice(root.length).split('/');
		const [first = '', second = ''] = parts;
		// The group of a custom resource always contains a dot.
		const head = parts.splice(0, first.includes('.') || first === 'services' ? 2 : 1);
		const resource = resources.get(`${root}${head.join('/')}/`);
		const apiVersion = [resource?.group, resource?.version].filter(Boolean).join('/');
		return {
			plural: resource?.plural ?? head.at(-1) ?? '',
			namespace: parts.length > 1 ? parts[0] : undefined,
			name: parts.at(-1) ?? '',
			builtIn: resource && { apiVersion, kind: resource.kind },
			definition: !resource && first.includes('.') ? `${second}.${first}` : undefined,
		};
	};
}
