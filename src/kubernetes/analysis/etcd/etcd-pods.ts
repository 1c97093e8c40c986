import { memoize } from '../../../base/memoize.ts';
import { itemsOf, textOf, type EtcdAccess, type KubeObject } from '../../../model/kubernetes.ts';
import { providers } from '../../../procedures/providers.ts';
import { findDatastore } from './datastore.ts';
import { etcdFlagsOf, variableNames } from './etcd-container.ts';
import { componentOf, containerFlags } from '../pods.ts';

/** A pod that runs etcd, and how to query it. */
export interface EtcdPod {
	readonly namespace: string;
	readonly name: string;
	readonly container: string;
	readonly node: string;
	readonly memberName: string;
	/** The advertised client URL; the node's address if no flag sets it. */
	readonly clientUrl: string;
	/** The port in the pod, if it can differ from that of `clientUrl`. */
	readonly clientPort?: number;
	/** Port that serves metrics and health without a client certificate; undefined if no flag sets it. */
	readonly metricsPort?: number;
	readonly certificates?: { readonly ca: string | undefined; readonly cert: string; readonly key: string };
	/** Names of the variables in `container`. */
	readonly variables?: readonly string[];
	readonly flags: Readonly<Record<string, string>>;
}

const rke2Folder = '/var/lib/rancher/rke2/server/tls/etcd';
const rke2Data = '/var/lib/rancher/rke2/server/db/etcd';

/** Namespaces and labels of etcd pods: kubeadm and RKE2, then OpenShift. */
export const etcdPlaces = [
	{ namespace: 'kube-system', labelSelector: 'component=etcd' },
	{ namespace: 'openshift-etcd', labelSelector: 'app=etcd' },
] as const;

/** Finds etcd pods: by label for kubeadm and RKE2, by namespace for OpenShift. */
export function etcdPodsIn(pods: readonly KubeObject[]): EtcdPod[] {
	return [...findEtcdPods(pods)];
}

/** Cached: each poll looks for them among tens of thousands of pods. */
const findEtcdPods = memoize((pods: readonly KubeObject[]): readonly EtcdPod[] =>
	pods.flatMap(pod => {
		const { namespace = '', labels = {} } = pod.metadata;
		if (namespace === 'kube-system' && componentOf(pod) === 'etcd') {
			return describe(pod, ['etcd'], 'etcd');
		}
		return namespace === 'openshift-etcd' && labels['app'] === 'etcd' ? describe(pod, ['etcd'], 'etcdctl') : [];
	}),
);

function describe(pod: KubeObject, programs: readonly string[], toolsIn: string): EtcdPod[] {
	const containers = itemsOf(pod, 'spec', 'containers');
	const container = containers.find(each => programs.includes(textOf(each, 'name') ?? ''));
	if (container === undefined) {
		return [];
	}
	const node = textOf(pod, 'spec', 'nodeName') ?? '';
	// OpenShift has a script as its command, and sets the quota and the data directory in variables.
	const flags = toolsIn === 'etcd' ? containerFlags(container) : etcdFlagsOf(container, pod);
	const address = textOf(pod, 'status', 'hostIP') ?? textOf(pod, 'status', 'podIP') ?? node;
	const metricsPort = metricsPortOf(flags);
	const certificates = certificatesOf(flags);
	return [
		{
			namespace: pod.metadata.namespace ?? '',
			name: pod.metadata.name,
			container: toolsIn,
			node,
			memberName: flags['name'] ?? node,
			clientUrl: clientUrlOf(pod, flags) ?? `https://${address.includes(':') ? `[${address}]` : address}:2379`,
			...(metricsPort !== undefined && { metricsPort }),
			...(certificates && { certificates }),
			variables: variableNames(containers.find(each => textOf(each, 'name') === toolsIn)),
			flags,
		},
	];
}

/** The data directory in the container. RKE2 sets it in a file. */
export function findDataDir({ namespace, flags }: Pick<EtcdPod, 'namespace' | 'flags'>): string {
	return flags['data-dir'] ?? (namespace === 'kube-system' && flags['config-file'] ? rke2Data : '/var/lib/etcd');
}

function clientUrlOf({ metadata }: KubeObject, flags: Readonly<Record<string, string>>): string | undefined {
	const urls =
		flags['advertise-client-urls'] ?? metadata.annotations?.['kubeadm.kubernetes.io/etcd.advertise-client-urls'];
	return urls?.split(',')[0]?.trim();
}

/** RKE2 sets its flags in a file and serves metrics on the same port as kubeadm. */
function metricsPortOf(flags: Readonly<Record<string, string>>): number | undefined {
	const url = flags['listen-metrics-urls']?.split(',').find(each => each.trim().startsWith('http://'));
	const port = Number(/:(\d+)\/?$/.exec(url?.trim() ?? '')?.[1]);
	return isRke2(flags) ? 2381 : Number.isInteger(port) && port > 0 ? port : undefined;
}

/** Prefers the client certificate that kubeadm creates for health checks to the server certificate. */
export function certificatesOf(flags: Readonly<Record<string, string>>): EtcdPod['certificates'] {
	if (isRke2(flags)) {
		return {
			ca: `${rke2Folder}/server-ca.crt`,
			cert: `${rke2Folder}/server-client.crt`,
			key: `${rke2Folder}/server-client.key`,
		};
	}
	const { 'trusted-ca-file': ca, 'cert-file': cert, 'key-file': key } = flags;
	if (ca === undefined || cert === undefined || key === undefined) {
		return undefined;
	}
	const folder = cert.replace(/[^/]*$/, '');
	return cert.endsWith('/etcd/server.crt')
		? { ca, cert: `${folder}healthcheck-client.crt`, key: `${folder}healthcheck-client.key` }
		: { ca, cert, key };
}

function isRke2(flags: Readonly<Record<string, string>>): boolean {
	return (flags['config-file'] ?? '').startsWith('/var/lib/rancher/rke2/');
}

export interface DistributionSigns {
	readonly gitVersion: string;
	readonly groups: readonly string[];
	readonly nodes: readonly KubeObject[];
	readonly pods: readonly KubeObject[];
}

/** The distribution, which determines how etcd can be reached, and the evidence for it. */
export function distributionOf(signs: DistributionSigns): Pick<EtcdAccess, 'distribution' | 'evidence' | 'datastore'> {
	const { gitVersion, groups, nodes, pods } = signs;
	// A worker can be of another kind than its control plane.
	const servers = nodes.filter(({ metadata }) =>
		Object.keys(metadata.labels ?? {}).some(key => controlPlane.test(key)),
	);
	const deciding = servers.length > 0 ? servers : nodes;
	const has = (pattern: RegExp) =>
		deciding.find(({ metadata }) => {
			const keys = [...Object.keys(metadata.labels ?? {}), ...Object.keys(metadata.annotations ?? {})];
			return keys.some(key => pattern.test(key));
		});
	// Operators bring operator.openshift.io to other clusters, too. Saved output can have nothing but a list of pods.
	const group =
		groups.find(name => name === 'config.openshift.io') ??
		pods.find(({ metadata }) => metadata.namespace === 'openshift-etcd')?.metadata.namespace;
	if (group !== undefined) {
		return { distribution: 'openshift', evidence: group };
	}
	const talos = deciding
		.map(node => textOf(node, 'status', 'nodeInfo', 'osImage') ?? '')
		.find(image => /^Talos/.test(image));
	if (talos !== undefined) {
		return { distribution: 'talos', evidence: talos };
	}
	if (/\+rke2/.test(gitVersion) || has(/^rke2\.io\//)) {
		return rancherOf('rke2', signs);
	}
	if (/\+k3s/.test(gitVersion) || has(/^k3s\.io\//)) {
		return rancherOf('k3s', signs);
	}
	if (/\+k0s/.test(gitVersion)) {
		return { distribution: 'k0s', evidence: gitVersion };
	}
	const own = ownOf(pods);
	return own.distribution === 'unknown' ? (managedOf(signs) ?? own) : own;
}

function rancherOf(distribution: 'k3s' | 'rke2', signs: DistributionSigns): ReturnType<typeof distributionOf> {
	const datastore = etcdPodsIn(signs.pods).length > 0 ? 'etcd' : findDatastore(signs.nodes);
	return { distribution, evidence: signs.gitVersion, ...(datastore && { datastore }) };
}

const controlPlane = /^node-role\.kubernetes\.io\/(control-plane|master|etcd)$/;

/** Managed clusters have no control plane nodes. */
function managedOf({ gitVersion, nodes }: DistributionSigns): ReturnType<typeof distributionOf> | undefined {
	const isHidden = !nodes.some(({ metadata }) =>
		Object.keys(metadata.labels ?? {}).some(label => controlPlane.test(label)),
	);
	const provider = nodes
		.map(node => textOf(node, 'spec', 'providerID') ?? '')
		.find(id => /^(aws|gce|azure|ibm|oci|digitalocean):/.test(id));
	const marks = [gitVersion, ...nodes.slice(0, 10).flatMap(({ metadata }) => Object.keys(metadata.labels ?? {}))];
	const evidence = marks.find(mark => providers.some(({ sign }) => sign.test(mark))) ?? provider;
	return isHidden && evidence !== undefined ? { distribution: 'managed', evidence } : undefined;
}

function ownOf(pods: readonly KubeObject[]): ReturnType<typeof distributionOf> {
	const [etcd] = etcdPodsIn(pods);
	if (etcd) {
		return { distribution: 'kubeadm', evidence: `${etcd.namespace}/${etcd.name}` };
	}
	const servers = etcdServersIn(pods);
	return servers === undefined
		? { distribution: 'unknown', evidence: '' }
		: { distribution: 'external', evidence: servers };
}

function etcdServersIn(pods: readonly KubeObject[]): string | undefined {
	return pods
		.filter(pod => pod.metadata.namespace === 'kube-system' && componentOf(pod) === 'kube-apiserver')
		.flatMap(pod =>
			itemsOf(pod, 'spec', 'containers').map(container => containerFlags(container)['etcd-servers'] ?? ''),
		)
		.find(urls => urls !== '');
}

/** The client URLs of etcd: those of its pods, or else those that an API server uses. Without user and password. */
export function etcdUrlsIn(pods: readonly KubeObject[]): string[] {
	const own = etcdPodsIn(pods).map(({ clientUrl }) => clientUrl);
	const urls = own.length > 0 ? own : (etcdServersIn(pods)?.split(',') ?? []);
	return [...new Set(urls.filter(url => /^https?:/.test(url) && URL.canParse(url)).map(url => new URL(url).origin))];
}
