import { groupVersionOf } from './resources.ts';
import type { StoredCluster } from './stored-cluster.ts';

type Groups = ReadonlyMap<string, readonly string[]>;

/** The versions of each group, including aggregated ones, whose objects are not in etcd. */
export function groupsOf(cluster: StoredCluster): Groups {
	const groups = new Map(cluster.aggregated);
	for (const { group, version } of cluster.resources) {
		groups.set(group, [...new Set([...(groups.get(group) ?? []), version])]);
	}
	return groups;
}

export function groupList(groups: Groups): object {
	const named = [...groups].filter(([name]) => name !== '');
	return {
		kind: 'APIGroupList',
		apiVersion: 'v1',
		groups: named.map(([name, versions]) => apiGroupAnswer(name, versions)),
	};
}

export function apiGroupAnswer(name: string, versions: readonly string[]): object {
	const all = versions.map(version => ({ groupVersion: groupVersionOf({ group: name, version }), version }));
	return { name, versions: all, preferredVersion: all[0] };
}

export function resourceList(cluster: StoredCluster, group: string, version: string): object {
	const own = cluster.resources.filter(each => each.group === group && each.version === version);
	return {
		kind: 'APIResourceList',
		apiVersion: 'v1',
		groupVersion: groupVersionOf({ group, version }),
		resources: own.map(({ plural, singular, namespaced, kind, shortNames, categories }) => ({
			name: plural,
			singularName: singular,
			namespaced,
			kind,
			verbs: ['get', 'list'],
			...(shortNames.length > 0 && { shortNames }),
			...(categories.length > 0 && { categories }),
		})),
	};
}

export function versionPage(gitVersion: string): object {
	const [, major = '', minor = ''] = /^v(\d+)\.(\d+)/.exec(gitVersion) ?? [];
	return { major, minor, gitVersion, platform: 'backup' };
}
