import type { Anchor, Finding } from '../../model/finding.ts';

/** For a finding at an entry of a map such as `evictionHard`: the whole map, which the kubelet reads as one setting. */
export function findResourceMap({ check, anchor }: Finding): Extract<Anchor, { kind: 'field' }> | undefined {
	const isEntry = anchor?.kind === 'field' && /^eviction|Reserved$/.test(String(anchor.path.at(-2)));
	return isEntry && check === 'config/flag-value-invalid'
		? { kind: 'field', document: anchor.document, path: anchor.path.slice(0, -1), part: 'key' }
		: undefined;
}
