import type { Facts } from '../model/facts.ts';
import type { HostState } from '../model/host.ts';
import type { ShownDistribution } from '../model/log-facts.ts';
import type { Distribution } from '../model/kubernetes.ts';
import { defaultRancher, unknownInstallation, type Installation } from './installation.ts';
import { distributionIn } from './installation-signs.ts';

export function installationOfHost({ distribution, components, lacksShell, isOpenShift }: HostState): Installation {
	const service = components.find(({ component }) => component === distribution);
	const unit = service?.unit?.name.replace(/\.service$/, '');
	if (lacksShell) {
		return { kind: 'talos' };
	}
	if (isOpenShift) {
		return { kind: 'openshift' };
	}
	switch (distribution) {
		case 'kubeadm':
			return { kind: 'kubeadm' };
		case 'etcd':
			return { kind: 'unit', unit: unit ?? 'etcd' };
		case 'k3s':
		case 'rke2': {
			const usual = defaultRancher(distribution);
			return { ...usual, unit: unit ?? usual.unit, dataDir: service?.flags['data-dir'] ?? usual.dataDir };
		}
		case 'none':
			return unknownInstallation;
	}
}

/** That of the named host if it was read; otherwise what the API server, the other hosts or the files show. */
export function installationOf(
	{ etcdAccess, savedObjects, hosts = [], logs = [], disks = [] }: Partial<Facts>,
	hostName?: string,
): Installation {
	if (etcdAccess?.statefulSet) {
		return { kind: 'statefulSet', set: etcdAccess.statefulSet };
	}
	const distribution = (etcdAccess ?? savedObjects)?.distribution;
	// A node of these looks like one of kubeadm.
	if (distribution === 'talos' || distribution === 'openshift') {
		return { kind: distribution };
	}
	const read = hosts
		.filter(host => 'state' in host)
		.filter(({ state }) => state.distribution !== 'none' || state.lacksShell);
	const host = read.find(({ name }) => name === hostName) ?? read.find(({ state }) => state.etcdData) ?? read[0];
	if (host) {
		return installationOfHost(host.state);
	}
	return installationOfDistribution(
		distribution === undefined || distribution === 'unknown' ? distributionOfFiles(logs, disks) : distribution,
	);
}

/** With its default settings. */
export function installationOfDistribution(distribution: Distribution | ShownDistribution | undefined): Installation {
	if (distribution === 'k3s' || distribution === 'rke2') {
		return defaultRancher(distribution);
	}
	if (distribution === 'kubeadm' || distribution === 'talos' || distribution === 'openshift') {
		return { kind: distribution };
	}
	return distribution === 'etcd' ? { kind: 'unit', unit: 'etcd' } : unknownInstallation;
}

/** What most files show; otherwise, where the logs are. */
function distributionOfFiles(logs: Facts['logs'], disks: Facts['disks']): ShownDistribution | undefined {
	const shown = Map.groupBy(
		[...disks, ...logs].flatMap(({ distribution }) => distribution ?? []),
		name => name,
	);
	const [most] = [...shown.values()].sort((a, b) => b.length - a.length);
	return most?.[0] ?? distributionIn(logs.map(({ document }) => document));
}
