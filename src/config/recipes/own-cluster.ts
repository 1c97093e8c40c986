import { isWhole } from '../analysis/config-check.ts';
import { rootOf, type Site } from '../analysis/config-tree.ts';
import type { ParsedFile } from '../parse/index.ts';

/** The ClusterConfiguration of a kubeadm file. Undefined if it has none or several, is not valid YAML, or is a patch or a script. */
export function findOwnCluster({ configs, problems, embedded }: ParsedFile): Site | undefined {
	const [only, second] = configs.filter(({ kind }) => kind === 'kubeadm/ClusterConfiguration');
	const isPlain = !embedded && !problems.some(({ kind }) => kind === 'invalid');
	return only && !second && isPlain && isWhole(only) ? rootOf(only) : undefined;
}
