import { configCheck } from '../../analysis/config-check.ts';
import {
	entriesOf,
	fieldAt,
	isSet,
	itemSites,
	problemAt,
	scalarOf,
	sitesAt,
	type Site,
} from '../../analysis/config-tree.ts';
import { extraDashProblem } from '../../analysis/dashes.ts';
import type { ConfigNode } from '../../../model/facts.ts';
import { t } from '../../../base/localize.ts';
import type { Problem } from '../../../model/finding.ts';

const components = ['apiServer', 'controllerManager', 'scheduler'];
const volumeLists = components.map(section => `${section}.extraVolumes`);

const argumentLists = [
	...[...components, 'etcd.local'].map(section => `${section}.extraArgs`),
	'nodeRegistration.kubeletExtraArgs',
];

/** The fields that each item of a list needs. */
const required: readonly (readonly [lists: readonly string[], fields: readonly string[]])[] = [
	[volumeLists, ['name', 'hostPath', 'mountPath']],
	[[...components, 'etcd.local'].map(section => `${section}.extraEnvs`), ['name']],
	[
		['nodeRegistration.taints', 'registerWithTaints'],
		['key', 'effect'],
	],
];

const itemFields = /^(?:name|value|valueFrom|hostPath|mountPath|readOnly|pathType|key|effect)$/;

/** kubeadm does not check these items. The kubelet refuses the static pod, or the API server refuses the node. */
export default configCheck({
	id: 'config/list-item-invalid',
	title: 'Volume, variable or taint is incomplete or repeated',
	remedy: 'Add the missing field.',
	severity: 'error',
	kinds: ['kubeadm/', 'kubelet/KubeletConfiguration'],
	*each(root) {
		const parted = new Set<ConfigNode>();
		for (const list of [...required.flatMap(([lists]) => lists), ...argumentLists]) {
			for (const [head, second, ...others] of findPartedItems(findItems(root, list))) {
				if (head && second) {
					[head, second, ...others].forEach(({ node }) => parted.add(node));
					yield extraDashProblem(second, others);
				}
			}
		}
		for (const [lists, fields] of required) {
			for (const item of lists.flatMap(list => findItems(root, list)).filter(({ node }) => !parted.has(node))) {
				const missing = fields.filter(field => !isSet(fieldAt(item, field)));
				if (missing.length > 0) {
					yield problemAt(item, missing.map(field => t('"{0}" is required.', field)).join(' '), { part: 'key' });
				}
			}
		}
		for (const list of volumeLists) {
			yield* findRepeatedVolumes(findItems(root, list));
		}
	},
});

function findItems(root: Site, list: string): Site[] {
	return sitesAt(root, list.split('.'))
		.flatMap(itemSites)
		.filter(({ node }) => node.kind === 'map');
}

/** Groups items that are one: each has none of the fields of those before it. */
function findPartedItems(items: readonly Site[]): Site[][] {
	const groups: Site[][] = [];
	let seen = new Set<string>();
	for (const item of items) {
		const keys = entriesOf(item).map(({ key }) => key);
		if (seen.size === 0 || keys.length === 0 || keys.some(key => seen.has(key) || !itemFields.test(key))) {
			groups.push([]);
			seen = new Set();
		}
		groups.at(-1)?.push(item);
		keys.filter(key => itemFields.test(key)).forEach(key => seen.add(key));
	}
	return groups;
}

/** kubeadm keeps only the last volume of a name. In a pod, each mount needs its own path. */
function* findRepeatedVolumes(items: readonly Site[]): Generator<Problem> {
	const pathsByName = new Map<string, string | undefined>();
	for (const item of items) {
		const [name, path] = ['name', 'mountPath'].map(field => scalarOf(fieldAt(item, field)));
		if (!name?.text) {
			continue;
		}
		if (pathsByName.has(name.text)) {
			yield problemAt(name, t('An earlier volume is also named "{0}". kubeadm drops that one.', name.text), {
				severity: 'warning',
				remedy: t('Give each volume its own name.'),
			});
		} else if (path?.text && [...pathsByName.values()].includes(path.text)) {
			yield problemAt(path, t('Another volume is mounted at {0}. The kubelet refuses the static pod.', path.text), {
				remedy: t('Keep only one of them.'),
			});
		}
		pathsByName.set(name.text, path?.text);
	}
}
