import type { LogReason } from '../../logs/explain.ts';

/** Equal for the same fault on several nodes. Components that fail to use the API server in the same way also have one fault. */
export function identifyReason(
	{ id, target, key = '' }: LogReason & { readonly key?: string },
	component: string,
): unknown {
	// Each node uses its own address.
	return target === 'api-server' ? [id] : [id, component, key.replace(/\d{1,3}(?:\.\d{1,3}){3}/g, '')];
}
