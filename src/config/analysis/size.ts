import { isContainerd, isRelevant } from './relevance.ts';

/**
 * Whether a text that is too large to parse can be a supported file. Keywords count only in top-level keys: any hash or
 * description can contain "etcd".
 */
export function mayBeConfiguration(text: string): boolean {
	if (/\bapiVersion["']?:[ \t]*["']?\w/.test(text) || isContainerd(text)) {
		return true;
	}
	return isRelevant(text.match(/^(?:export )?[\w-]{1,100}[:=]/gm)?.join('\n') ?? '');
}

/** `mayBeConfiguration` for a file of which only the start is read. In YAML, any later document can matter. */
export function mayStartConfiguration(path: string, head: string): boolean {
	return (
		/\.ya?ml$/i.test(path) || !/^[ \t]*[^\s#]/m.test(head) || /^(?:---|kind:)/m.test(head) || mayBeConfiguration(head)
	);
}
