import type { Anchor, Subject, YamlPath } from './finding.ts';
import type { Replacement } from './shapes/place-shape.ts';

/** Anchor of a field of a Kubernetes object, in a workspace file that describes the object. */
export function fieldAnchorIn(
	{ apiVersion, kindName, namespace, name }: Omit<Extract<Subject, { kind: 'object' }>, 'kind'>,
	...path: YamlPath
): Anchor {
	return {
		kind: 'object-field',
		group: groupOf(apiVersion),
		kindName,
		...(namespace !== undefined && { namespace }),
		name,
		path,
	};
}

/** API group of an apiVersion: `apps` for `apps/v1`, empty for the core group. */
export function groupOf(apiVersion: string): string {
	return apiVersion.includes('/') ? (apiVersion.split('/')[0] ?? '') : '';
}

export function withReplacement(anchor: Anchor, replacement: Replacement | undefined): Anchor {
	return replacement && anchor.kind === 'object-field' ? { ...anchor, replacement } : anchor;
}
