import { memoize } from '../../base/memoize.ts';
import { fieldAt, sitesAt } from '../analysis/config-tree.ts';
import { etcdTagFor } from '../schema/kubernetes-versions.ts';
import type { Configuration } from './configuration.ts';
import { apiServerFlags, controllerManagerFlags, etcdFlags, schedulerFlags } from './default-flags.ts';
import type { DefaultFlags } from './default-flags.ts';
import { canHideArguments, compareTexts, keepsOrder, mergeFlags, readExtraArgs, type Flag } from './extra-args.ts';
import { apiServerProbes, controllerManagerProbes, etcdProbes, schedulerProbes, type Probe } from './probes.ts';
import { concat, readField, unknown, type Value } from './value.ts';
import { apiServerVolumes, controllerManagerVolumes, etcdVolumes, schedulerVolumes, type Volume } from './volumes.ts';

/** A manifest that kubeadm writes. */
export interface StaticPod {
	readonly name: string;
	readonly image: Value;
	/** The first word of its command, if a patch has replaced it. */
	readonly program?: Value;
	/** In the order of the command line. */
	readonly flags: readonly Flag[];
	/** A placeholder can stand for further flags, and replace those of kubeadm. */
	readonly isOpen: boolean;
	readonly environment: readonly { readonly name: string; readonly value: Value }[];
	readonly probes: readonly Probe[];
	readonly volumes: readonly Volume[];
}

/** The section of each component in a ClusterConfiguration. */
export const sections = {
	etcd: 'etcd.local',
	'kube-apiserver': 'apiServer',
	'kube-controller-manager': 'controllerManager',
	'kube-scheduler': 'scheduler',
} as const;

type Name = keyof typeof sections;

/** The static pods of a control plane node before patches; without etcd if that is external. */
export const buildStaticPods = memoize((configuration: Configuration): readonly StaticPod[] => {
	const { cluster, release, imageRepository, imageTag } = configuration;
	const extraArgs = (name: Name) => readExtraArgs(cluster, `${sections[name]}.extraArgs`);
	const [etcd, server] = [extraArgs('etcd'), extraArgs('kube-apiserver')];
	const [manager, scheduler] = [extraArgs('kube-controller-manager'), extraArgs('kube-scheduler')];
	const pod = (name: Name, defaults: DefaultFlags, own: readonly Flag[]) => ({
		name,
		image: concat(imageRepository, `/${name}:`, imageTag),
		flags: mergeFlags(defaults, own, keepsOrder(release.version, imageTag.isUnknown !== true)),
		isOpen: canHideArguments(cluster, `${sections[name]}.extraArgs`),
		environment: readEnvironment(configuration, name),
	});
	const etcdTag = readField(cluster, 'etcd.local.imageTag') ?? defaultEtcdTag(configuration);
	const pods: StaticPod[] = [
		{
			...pod('etcd', etcdFlags(configuration, etcdTag), etcd),
			image: concat(readField(cluster, 'etcd.local.imageRepository') ?? imageRepository, '/etcd:', etcdTag),
			probes: etcdProbes(configuration, etcd),
			volumes: etcdVolumes(configuration),
		},
		{
			...pod('kube-apiserver', apiServerFlags(configuration, server, etcd), server),
			probes: apiServerProbes(configuration),
			volumes: apiServerVolumes(configuration),
		},
		{
			...pod('kube-controller-manager', controllerManagerFlags(configuration), manager),
			probes: controllerManagerProbes(manager),
			volumes: controllerManagerVolumes(configuration, manager),
		},
		{
			...pod('kube-scheduler', schedulerFlags(), scheduler),
			probes: schedulerProbes(configuration, scheduler),
			volumes: schedulerVolumes(configuration),
		},
	];
	return configuration.externalEtcd ? pods.slice(1) : pods;
});

/** Each patch release of kubeadm has its own patch release of etcd. */
function defaultEtcdTag({ release }: Configuration): Value {
	const minor = release.source === 'newest' ? undefined : /^\d+\.\d+\./.exec(etcdTagFor(release.version) ?? '')?.[0];
	return minor === undefined ? unknown('version') : concat(minor, unknown('patch'));
}

function readEnvironment({ cluster }: Configuration, component: Name): StaticPod['environment'] {
	const items = cluster ? sitesAt(cluster, [...sections[component].split('.'), 'extraEnvs', '*']) : [];
	const variables = items.map(item => {
		const source = fieldAt(item, 'valueFrom');
		const value = source ? unknown('valueFrom', [source]) : (readField(item, 'value') ?? { text: '', sites: [item] });
		return { name: readField(item, 'name')?.text ?? '', value };
	});
	return [...new Map(variables.map(each => [each.name, each])).values()].sort((a, b) => compareTexts(a.name, b.name));
}
