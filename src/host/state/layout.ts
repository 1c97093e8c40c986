import type { HostComponent, HostState } from '../../model/host.ts';
import type { HostFacts } from '../host-facts.ts';
import { foundAt, linesOf } from './answers.ts';
import { etcdServiceOf, isInUse, serviceNamed } from './components.ts';

/** The services that show how a host is installed. */
export interface Layout {
	/** K3s or RKE2. It goes before a kubelet. */
	readonly rancher: HostComponent | undefined;
	readonly kubelet: HostComponent | undefined;
	readonly etcd: HostComponent | undefined;
}

/** What the reader of one layout finds. */
export interface NodePart {
	readonly setup: Partial<
		Pick<HostState, 'nodeName' | 'runtime' | 'manifestFolder' | 'datastore' | 'sqlite' | 'rancher' | 'isOfClusterApi'>
	>;
	readonly components: readonly HostComponent[];
	/** Those whose disks matter. */
	readonly folders: readonly string[];
	readonly dataDir: string | undefined;
}

export function detectLayout(facts: HostFacts, namedUnit: string | undefined): Layout {
	const k3sUnits = linesOf(facts.get('units')).flatMap(unit => /^(k3s.*)\.service$/.exec(unit)?.[1] ?? []);
	const ranchers = [
		serviceNamed(facts, 'k3s', ['k3s', 'k3s-agent', ...k3sUnits], ['k3s-server', 'k3s-agent']),
		serviceNamed(facts, 'rke2', ['rke2-server', 'rke2-agent']),
	].filter(each => each !== undefined);
	const etcd = etcdServiceOf(facts, namedUnit);
	const installed = serviceNamed(facts, 'kubelet', ['kubelet']);
	// Its package enables the unit, which then fails until the host joins a cluster.
	const isSetUp =
		installed !== undefined &&
		[installed.flags['config'], installed.flags['kubeconfig']].some(
			path => path !== undefined && foundAt(facts, path) !== 'nothing',
		);
	const kubelet = isSetUp || installed?.process || !isInUse(etcd?.unit) ? installed : undefined;
	// The unit of a former installation can remain.
	const rancher =
		ranchers.find(({ process }) => process) ??
		(kubelet?.unit && kubelet.process ? undefined : ranchers.find(({ unit }) => isInUse(unit))) ??
		(kubelet?.unit && (isSetUp || kubelet.process) ? undefined : ranchers[0]);
	return { rancher: rancher ?? (kubelet || etcd ? undefined : rancherWithoutUnit(facts)), kubelet, etcd };
}

/** Undefined for kubeadm and for etcd alone. A node of OpenShift has the kubelet.conf of kubeadm, so its daemon tells them apart. */
export function distributionOf(facts: HostFacts, { rancher }: Layout): 'k3s' | 'rke2' | 'openshift' | undefined {
	if (rancher) {
		return programOfRancher(rancher);
	}
	return foundAt(facts, '/etc/machine-config-daemon') === 'folder' ? 'openshift' : undefined;
}

export function programOfRancher({ component }: HostComponent): 'k3s' | 'rke2' {
	return component === 'k3s' ? 'k3s' : 'rke2';
}

/** The data directories of etcd that K3s or RKE2 have in their default place, whatever runs now. */
export function rancherEtcdFolders(facts: HostFacts): { readonly program: 'k3s' | 'rke2'; readonly path: string }[] {
	return (['rke2', 'k3s'] as const)
		.map(program => ({ program, path: `/var/lib/rancher/${program}/server/db/etcd` }))
		.filter(({ path }) => foundAt(facts, path) === 'folder');
}

/** A stopped server on a host without systemd has only its data. */
function rancherWithoutUnit(facts: HostFacts): HostComponent | undefined {
	const [folder] = rancherEtcdFolders(facts);
	return folder && { component: folder.program, supervisor: 'service', manifests: [], flags: {}, paths: [] };
}

export function socketOf(endpoint: string): string {
	return endpoint.replace(/^unix:\/\//, '');
}
