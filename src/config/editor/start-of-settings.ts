import { entriesOf, rootOf } from '../analysis/config-tree.ts';
import type { ParsedFile } from '../parse/parse.ts';
import { rangeOfSite } from '../parse/site-at.ts';

/** Offset of the first key of a file that configures a component or kubeadm; undefined for other files. */
export function startOfSettings(file: ParsedFile): number | undefined {
	const isOurs = file.descriptions.length > 0 || file.configs.some(({ kind }) => kind.startsWith('kubeadm/'));
	const roots = isOurs ? file.configs.filter(({ kind }) => !/^(?:other\/|empty$)/.test(kind)).map(rootOf) : [];
	const [first] = roots.flatMap(entriesOf);
	return first && rangeOfSite(file, first, 'key')?.start;
}
