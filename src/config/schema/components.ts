import { memoize } from '../../base/memoize.ts';
import { parseVersion, type Version } from '../../base/version.ts';
import type { Surroundings } from '../analysis/config-check.ts';
import { scalarOf, textAt, type Site } from '../analysis/config-tree.ts';
import { findForeignImage } from './foreign-image.ts';
import { readComponents } from './read-components.ts';
import type { Setting, Component } from './settings.ts';
import { etcdOf, kubernetesOf } from './targets.ts';
import { argumentPlaces } from './argument-places.ts';

export type { Component } from './settings.ts';

/** Kinds that start a complete process. */
export const processKinds = ['static-pod', 'workload', 'etcd-unit', 'etcd-environment', 'etcd-config', 'compose'];

/** Kinds whose settings become command-line flags. */
export const flagKinds = [
	'kubeadm/ClusterConfiguration',
	'static-pod',
	'workload',
	'etcd-unit',
	'compose',
	'helm-values',
	'k3s',
	'talos',
	'talos/',
	'kubespray',
];

export const apiServerKinds = [
	'static-pod',
	'workload',
	'kubeadm/ClusterConfiguration',
	'k3s',
	'talos',
	'talos/',
	'kubespray',
];

/** Kinds that start a component or set its arguments. */
export const componentKinds = [
	...new Set([...flagKinds, ...apiServerKinds, ...Object.keys(argumentPlaces)]),
	'json-patch',
	'component-unit',
	'component-environment',
];

export const etcdKinds = [...flagKinds, 'etcd-environment', 'etcd-config'];

/** The components in a document, optionally with one name: the common model for lint and diagnosis. */
export function componentsOf(root: Site, around: Surroundings, name?: string): readonly Component[] {
	return readComponents(root)
		.filter(component => name === undefined || component.name === name)
		.map(component => {
			const version = versionOf(component, around);
			return version ? { ...component, version } : component;
		});
}

export function etcdProcessesOf(root: Site, around: Surroundings): readonly Component[] {
	return componentsOf(root, around, 'etcd');
}

export function apiServersOf(root: Site, around: Surroundings): readonly Component[] {
	return componentsOf(root, around, 'kube-apiserver');
}

/** The minor version of Kubernetes 1.x; undefined if unknown. */
export function minorVersionOf({ version }: Pick<Component, 'version'>): number | undefined {
	return version?.major === 1 ? version.minor : undefined;
}

const byFlag = memoize((settings: readonly Setting[]) => new Map(settings.map(setting => [setting.flag, setting])));

/** The setting in effect: the last one with this name. */
export function settingOf({ settings }: Pick<Component, 'settings'>, flag: string): Setting | undefined {
	return byFlag(settings).get(flag);
}

/** Whether `initial-cluster` contains all members. If a member joined, it contains only those at that time. */
export function listsAllMembers(process: Component): boolean {
	const joined = textAt(process.root, 'metadata', 'annotations', 'kubeadm.kubernetes.io/etcd.advertise-client-urls');
	return joined === undefined && settingOf(process, 'initial-cluster-state')?.text !== 'existing';
}

const versionAt = memoize((site: Site) =>
	parseVersion(/(?:^|:)v?(\d+\.\d+\.\d+[^:@/]*)(?:@|$)/.exec(scalarOf(site)?.text ?? '')?.[1] ?? ''),
);

function versionOf(
	{ name, origin, root, versionSite }: Omit<Component, 'version'>,
	around: Surroundings,
): Version | undefined {
	if (name === 'etcd' && origin === 'kubeadm') {
		return etcdOf(root.document, around)?.version;
	}
	const own = versionSite && findForeignImage({ name, versionSite }) === undefined ? versionAt(versionSite) : undefined;
	if (own || name === 'etcd') {
		return own ?? parseVersion(around.targets.etcd ?? '');
	}
	const { version, source } = kubernetesOf(around.bundle, around.targets);
	return source === 'newest' ? undefined : version;
}

/** Name of the pod or of the file. */
export function processLabel(process: Pick<Component, 'root'>): string {
	return textAt(process.root, 'metadata', 'name') ?? 'etcd';
}
