import { entriesOf, rootOf } from '../analysis/config-tree.ts';
import { hasControlPlane } from '../kubeadm/render.ts';
import type { ParsedFile } from '../parse/index.ts';
import { rangeOfSite } from '../parse/site-at.ts';

const head = /^(?:apiVersion:.*\r?\n)?kind: *["']?(?:Cluster|Init)Configuration\b/gm;

/**
 * The offsets of the documents that configure a control plane with kubeadm. A half-typed line must not remove one, because its
 * CodeLens would move the text below it.
 */
export function findControlPlaneStarts(file: ParsedFile): number[] {
	const { source, configs, problems } = file;
	const written = problems.some(({ kind }) => kind === 'invalid') ? [...source.text.matchAll(head)] : [];
	if (written.length > 0) {
		return written.map(({ index }) => index);
	}
	return configs
		.filter(document => hasControlPlane([document]))
		.flatMap(document => entriesOf(rootOf(document)).slice(0, 1))
		.flatMap(first => rangeOfSite(file, first, 'key')?.start ?? []);
}
