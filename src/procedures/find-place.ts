import type { Facts } from '../model/facts.ts';
import {
	isRow,
	textOf,
	type ClusterPlace,
	type KubeObject,
	type LocalPlace,
	type ManagedPlace,
} from '../model/kubernetes.ts';
import { validName } from './place-signs.ts';
import { aks, providers } from './providers.ts';

/** The nodes of one cluster have the same signs. */
const sampledNodes = 10;

/**
 * Whether this is a local or a managed cluster, and which. The nodes decide. Without them, the kubeconfig does, which also has
 * the names that the commands of a provider need.
 */
export function findPlace(facts: Partial<Facts>): ClusterPlace | undefined {
	const written = facts.apiServerHealth?.place ?? facts.kubernetesCertificates?.place;
	const nodes = facts.nodes?.objects ?? [];
	const sample = nodes.slice(0, sampledNodes);
	const local = sample.map(localPlaceOf).find(place => place !== undefined);
	if (local || nodes.some(hasControlPlaneRole)) {
		return local;
	}
	const shown = managedPlaceOf(sample, facts.apiServerVersion?.gitVersion);
	if (written && 'provider' in written) {
		return shown && shown.provider !== written.provider ? shown : written;
	}
	return shown ?? (nodes.length === 0 ? written : undefined);
}

/** Whether a provider runs the control plane. */
export function isManagedCluster(facts: Partial<Facts>): boolean {
	return facts.etcdAccess?.distribution === 'managed' || 'provider' in (findPlace(facts) ?? {});
}

/** The nodes of a local or a managed cluster are not reached with ssh. */
export function lacksSsh(facts: Partial<Facts>): boolean {
	return findPlace(facts) !== undefined || isManagedCluster(facts);
}

/** Whether nothing listens at the address of a local cluster, as after a stop or a reboot. */
export function isStopped(place: ClusterPlace | undefined, isUnconnected = false): place is LocalPlace {
	return isUnconnected && place !== undefined && 'tool' in place;
}

export function isLocalClusterStopped({ apiServerHealth: health }: Partial<Facts>): boolean {
	return isStopped(health?.place, health?.silence?.isUnconnected);
}

export function hasControlPlaneRole({ metadata }: KubeObject): boolean {
	return ['control-plane', 'master', 'etcd'].some(role => `node-role.kubernetes.io/${role}` in (metadata.labels ?? {}));
}

export function providerIdOf(node: KubeObject | undefined): string {
	return textOf(node, 'spec', 'providerID') ?? '';
}

function versionOf(node: KubeObject): string {
	return textOf(node, 'status', 'nodeInfo', 'kubeletVersion') ?? '';
}

function localPlaceOf(node: KubeObject): LocalPlace | undefined {
	const { name, labels = {} } = node.metadata;
	const [, runtime, ofKind] = /^kind:\/\/(\w+)\/(\w[\w.-]*)\//.exec(providerIdOf(node)) ?? [];
	if (ofKind !== undefined) {
		return { tool: 'kind', name: ofKind, runtime: runtime === 'podman' || runtime === 'nerdctl' ? runtime : 'docker' };
	}
	const profile = validName(labels['minikube.k8s.io/name']);
	if (profile !== undefined) {
		return { tool: 'minikube', name: profile };
	}
	const [, ofK3d] = /^k3d-(\w[\w.-]*)-(?:server|agent)-\d+$/.exec(name) ?? [];
	if (ofK3d !== undefined && versionOf(node).includes('+k3s')) {
		return { tool: 'k3d', name: ofK3d };
	}
	if (name === 'docker-desktop' && providerIdOf(node) === '') {
		return { tool: 'docker-desktop', name };
	}
	// A table has no labels and no provider ID, so only the default names count.
	if (isRow(node) && name === 'minikube') {
		return { tool: 'minikube', name };
	}
	return isRow(node) && name === 'kind-control-plane' ? { tool: 'kind', name: 'kind' } : undefined;
}

/** A provider ID alone shows only the cloud: kubeadm and kOps run there, too. */
function managedPlaceOf(nodes: readonly KubeObject[], gitVersion = ''): ManagedPlace | undefined {
	const marks = [gitVersion, ...nodes.flatMap(node => [versionOf(node), ...Object.keys(node.metadata.labels ?? {})])];
	const ids = nodes.map(providerIdOf).filter(id => id !== '');
	const provider = providers.find(
		({ sign, machines }) =>
			marks.some(mark => sign.test(mark)) && (!machines || ids.length === 0 || ids.some(id => machines.test(id))),
	);
	const isAksTable = nodes.some(node => isRow(node) && /^aks-[a-z\d]+-\d{8}-vmss[a-z\d]{6}$/.test(node.metadata.name));
	const name = provider?.name ?? (isAksTable ? aks : undefined);
	return name === undefined ? undefined : { provider: name };
}
