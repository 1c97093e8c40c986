import { t } from '../../base/localize.ts';
import type { Fix } from '../../model/fix.ts';
import { fieldAt, type Site } from '../analysis/config-tree.ts';
import { canHideArguments } from '../kubeadm/extra-args.ts';
import { argumentsAt } from '../schema/settings.ts';
import { addSettings, findSection, hasArgumentMaps } from './keep-settings.ts';
import { isSecretFlag, needsPatch, ofOneStart } from './lost-settings.ts';

/** One value of a flag that is in the manifests of `hosts`, but not in kubeadm's configuration. */
export interface NodeFlag {
	readonly component: string;
	readonly name: string;
	readonly value: string;
	readonly hosts: readonly string[];
}

export interface KeptFlags {
	/** Undefined if no flag can be added. */
	readonly fix: Fix | undefined;
	/** The flags of the fix, with their dashes. */
	readonly added: readonly string[];
	/** One sentence for each other flag. None has a value. */
	readonly refusals: readonly string[];
}

/** Adds to `extraArgs` the flags that are right for all of the `nodeCount` control plane nodes. */
export function keepHandFlags(flags: readonly NodeFlag[], nodeCount: number, cluster: Site): KeptFlags {
	const judged = flags.map(flag => {
		const values = flags.filter(({ component, name }) => component === flag.component && name === flag.name);
		return { flag, refusal: whyNotKept(flag, values, nodeCount, cluster) };
	});
	const kept = judged.filter(({ refusal }) => refusal === undefined).map(({ flag }) => flag);
	const sections = [...Map.groupBy(kept, findSection)].map(([section, own]) => ({ path: section.split('.'), own }));
	// A new section goes below the new items of the last one.
	const edits = sections
		.toSorted((a, b) => countPresent(cluster, b.path) - countPresent(cluster, a.path))
		.flatMap(({ path, own }) =>
			addSettings(cluster, path, [{ kind: 'flag', items: own.map(({ name, value }) => ({ name, value })) }]),
		);
	return {
		fix: edits.length > 0 ? { title: t('Add to extraArgs'), edits } : undefined,
		added: [...new Set(kept.map(({ name }) => `--${name}`))],
		refusals: [...new Set(judged.flatMap(({ refusal }) => refusal ?? []))],
	};
}

/** How many steps of a path exist. */
function countPresent(root: Site, path: readonly string[]): number {
	return path.filter((_step, index) => fieldAt(root, ...path.slice(0, index + 1))).length;
}

/** `values` are all that the flag has. A flag can be repeated, so several need not be a difference between nodes. */
function whyNotKept(flag: NodeFlag, values: readonly NodeFlag[], nodeCount: number, cluster: Site): string | undefined {
	const { component, name } = flag;
	const list = `${findSection(flag)}.extraArgs`;
	const shown = `${component} --${name}`;
	const partial = values.find(({ hosts }) => new Set(hosts).size < nodeCount);
	if (argumentsAt(fieldAt(cluster, ...list.split('.'))).some(each => each.flag === name)) {
		return t('{0} is already in {1}. If the nodes have the right value, change it there.', shown, list);
	}
	if (ofOneStart.test(name)) {
		return t('{0} is meant for one start only.', shown);
	}
	if (values.some(({ value }) => isSecretFlag(name, value))) {
		return t('{0} has a secret, which all nodes could read in the ConfigMap. Use a kubeadm patch.', shown);
	}
	if (partial && values.length > 1) {
		return t(
			'{0} differs between the nodes. Add the right value yourself, or use a kubeadm patch on each node.',
			shown,
		);
	}
	if (partial) {
		return t('{0} is set only on {1}. Add it yourself if all nodes need it.', shown, partial.hosts.join(', '));
	}
	const isOfNode = values.some(({ value }) => needsPatch(component, { flag: name, text: value }, []));
	return isOfNode || (values.length > 1 && hasArgumentMaps(cluster)) || canHideArguments(cluster, list)
		? t('{0} cannot be kept in {1}. Use a kubeadm patch.', shown, list)
		: undefined;
}
