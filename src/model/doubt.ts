import type { YamlPath } from './yaml-path.ts';

/**
 * Rules assume that a known program reads exactly the text of a document. These are the signs against that: another tool
 * completes the text first, or another program reads it, or none.
 */
export const doubtSigns = [
	'kustomization-patch',
	'kustomization-base',
	'metadata',
	'patch-directive',
	'kubeadm-patch',
	'template',
	'template-folder',
	'here-document',
	'notes',
	'test-data',
	'foreign-image',
] as const;

export interface Doubt {
	readonly sign: (typeof doubtSigns)[number];
	/** What shows it, such as the path of a kustomization or the name of an image. */
	readonly evidence: string;
	/** Set if it applies only below this path, such as to one container. */
	readonly within?: YamlPath;
}

/** Whether another tool merges the document with others, so that no field is missing from it. */
export function isIncomplete({ sign }: Doubt): boolean {
	return /^(?:kustomization-(?:patch|base)|metadata|patch-directive|kubeadm-patch)$/.test(sign);
}
