import type { Doubt } from './shapes/config-shape.ts';

export type { Doubt } from './shapes/config-shape.ts';

/** Whether another tool merges the document with others, so that no field is missing from it. */
export function isIncomplete({ sign }: Doubt): boolean {
	return /^(?:kustomization-(?:patch|base)|metadata|patch-directive|kubeadm-patch|example)$/.test(sign);
}
