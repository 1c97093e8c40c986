import { configCheck } from '../../analysis/config-check.ts';
import { entriesOf, fieldAt, fieldsOf, problemAt, renameFix, type Site } from '../../analysis/config-tree.ts';
import { t } from '../../../base/localize.ts';
import { unversioned } from '../../schema/coverage.ts';

/** Source: roles/validate_inventory of Kubespray, and its release notes 2.16 and 2.28. */
const renamed: Readonly<Record<string, string>> = {
	'kube-master': 'kube_control_plane',
	kube_master: 'kube_control_plane',
	'kube-node': 'kube_node',
	'k8s-cluster': 'k8s_cluster',
	'calico-rr': 'calico_rr',
	'no-floating': 'no_floating',
};

const maxHosts = 1000;

/** Ansible silently ignores groups that no playbook uses. */
export default configCheck({
	id: 'config/kubespray-inventory-invalid',
	title: 'Kubespray inventory is invalid',
	remedy: 'Use the groups kube_control_plane, kube_node, etcd and k8s_cluster.',
	severity: 'error',
	kinds: ['kubespray-inventory'],
	fixIsRemedy: true,
	*each(root) {
		const groups = fieldAt(root, 'all', 'children') ?? root;
		const named = entriesOf(groups).flatMap(group => [group, ...childrenOf(group)]);
		for (const [old, places] of Map.groupBy(named, ({ key }) => key)) {
			const name = renamed[old];
			if (name !== undefined && places[0]) {
				const message = t('Kubespray 2.28 and later ignore the hosts of "{0}". The group is called "{1}".', old, name);
				// An inventory does not name its release, and the older ones need or accept the old name.
				yield problemAt(places[0], `${message} ${unversioned('Kubespray').note}`, {
					part: 'key',
					severity: 'warning',
					fix: {
						title: t('Rename to "{0}"', name),
						edits: places.flatMap(place => renameFix('', place, name).edits),
					},
				});
			}
		}
		const etcd = fieldAt(groups, 'etcd');
		const count = etcd ? hostsOf(groups, 'etcd').size : 0;
		if (etcd && count > 0 && count % 2 === 0) {
			yield {
				...problemAt(etcd, t('{0} etcd members are an even number, and Kubespray stops.', count), { part: 'key' }),
				remedy: t('Use three or five hosts in the group etcd.'),
			};
		}
	},
});

function childrenOf(group: Site) {
	const children = fieldAt(group, 'children');
	return children ? entriesOf(children) : [];
}

/** The hosts of an entry such as `node[01:03]`. */
function hostNames(key: string): string[] {
	const [range = '', first = '', last] = /\[(\d+):(\d+)\]/.exec(key) ?? [];
	const count = Math.min(Number(last) - Number(first) + 1, maxHosts);
	const nameOf = (index: number) => key.replace(range, String(Number(first) + index).padStart(first.length, '0'));
	return range === '' || count < 1 ? [key] : Array.from({ length: count }, (_each, index) => nameOf(index));
}

/** Hosts of the group and its child groups, which can be defined elsewhere. */
function hostsOf(groups: Site, name: string, seen: ReadonlySet<string> = new Set()): ReadonlySet<string> {
	const group = fieldAt(groups, name);
	const hosts = group && fieldAt(group, 'hosts');
	const below = seen.has(name) || !group ? [] : childrenOf(group).map(({ key }) => key);
	return new Set([
		...(hosts ? fieldsOf(hosts).flatMap(({ key }) => hostNames(key)) : []),
		...below.flatMap(child => [...hostsOf(groups, child, new Set([...seen, name]))]),
	]);
}
