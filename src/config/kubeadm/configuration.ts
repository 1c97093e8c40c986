import { parseAddress } from '../../base/formats/ip.ts';
import type { ConfigDocument, Targets } from '../../model/facts.ts';
import { isWhole } from '../analysis/config-check.ts';
import { fieldAt, isSet, rootOf, type Site } from '../analysis/config-tree.ts';
import { findPatches, readPatchDirectory } from '../patches/find-patches.ts';
import { oldestMinor } from '../schema/flags/kubernetes-flags.ts';
import { kubernetesOf, type Target } from '../schema/targets.ts';
import { findArgument, readExtraArgs } from './extra-args.ts';
import { byDefault, concat, readField, unknown, type Value } from './value.ts';

/** The documents that kubeadm reads together, with its defaults. */
export interface Configuration {
	/** kubeadm is assumed to have the minor version of the cluster. */
	readonly release: Target;
	readonly cluster: Site | undefined;
	/** The InitConfiguration, or else the JoinConfiguration. */
	readonly node: Site | undefined;
	readonly kubelet: Site | undefined;
	readonly isJoin: boolean;
	/** Another program completes the documents, such as Cluster API, kind or Kustomize. */
	readonly isPart: boolean;
	/** False if patches that were not found can change any value, or the release is older than the model. */
	readonly isCertain: boolean;
	readonly patches: Value | undefined;
	/** The documents in that folder, if it was found. */
	readonly patchFiles: readonly ConfigDocument[] | undefined;
	/** It makes only the etcd of one host, as in kubeadm's guide for an external cluster. */
	readonly isOnlyEtcd: boolean;
	readonly externalEtcd: Site | undefined;
	readonly address: Value;
	readonly loopback: Value;
	readonly bindPort: Value;
	readonly nodeName: Value;
	readonly imageTag: Value;
	readonly imageRepository: Value;
	readonly certificatesDir: Value;
	readonly clusterName: Value;
	readonly serviceSubnet: Value;
	readonly podSubnet: Value | undefined;
	readonly dnsDomain: Value;
	readonly dataDir: Value;
}

/** `readConfiguration` with the patches among `documents` that the bundle names. */
export function readWithPatches(
	bundle: readonly ConfigDocument[],
	targets: Targets,
	documents: readonly ConfigDocument[],
): Configuration {
	const owner = bundle.find(each => readPatchDirectory(each) !== undefined);
	return readConfiguration(bundle, targets, owner && findPatches(owner, documents));
}

/** The first document of a kind: kubeadm refuses a second one. */
export function findDocument(bundle: readonly ConfigDocument[], kind: string): Site | undefined {
	const document = bundle.find(each => each.kind === kind);
	return document && rootOf(document);
}

export function readConfiguration(
	bundle: readonly ConfigDocument[],
	targets: Targets,
	patchFiles?: readonly ConfigDocument[],
): Configuration {
	const cluster = findDocument(bundle, 'kubeadm/ClusterConfiguration');
	const init = findDocument(bundle, 'kubeadm/InitConfiguration');
	const node = init ?? findDocument(bundle, 'kubeadm/JoinConfiguration');
	const isPart = bundle.some(document => /^kube(?:adm|let|proxy)\//.test(document.kind) && !isWhole(document));
	// The ConfigMap of a cluster has no settings of nodes.
	const isNodeElsewhere = isPart || (!node && cluster?.document.bundle.endsWith('|0') === false);
	const release = kubernetesOf(bundle, targets);
	const field = (path: string, text: string) => readField(cluster, path) ?? byDefault(text);
	// Cluster API and kind take these from other objects.
	const shared = (path: string, name: string) => readField(cluster, path) ?? (isPart ? unknown(name) : undefined);
	// Without a version, an old API version is the sign of an old release.
	const oldApi = release.source === 'newest' ? /alpha|v1beta[12]$/ : /alpha/;
	const isOld = release.version.minor < oldestMinor || oldApi.test((cluster ?? node)?.document.apiVersion ?? '');
	const patches = readField(node, 'patches.directory');
	const external = cluster && fieldAt(cluster, 'etcd', 'external');
	return {
		release,
		cluster,
		node,
		kubelet: findDocument(bundle, 'kubelet/KubeletConfiguration'),
		isJoin: node !== init,
		isPart,
		isCertain: (!patches || patchFiles !== undefined) && !isOld,
		patches,
		patchFiles,
		isOnlyEtcd: isOnlyEtcd(cluster),
		externalEtcd: isSet(external) ? external : undefined,
		...readNode(node, init ? 'localAPIEndpoint' : 'controlPlane.localAPIEndpoint', isNodeElsewhere),
		imageTag: readImageTag(cluster, release),
		imageRepository: field('imageRepository', defaultRepository(release)),
		certificatesDir: field('certificatesDir', '/etc/kubernetes/pki'),
		clusterName: shared('clusterName', 'cluster name') ?? byDefault('kubernetes'),
		serviceSubnet: shared('networking.serviceSubnet', 'Service subnet') ?? byDefault('10.96.0.0/12'),
		podSubnet: shared('networking.podSubnet', 'pod subnet'),
		dnsDomain: shared('networking.dnsDomain', 'DNS domain') ?? byDefault('cluster.local'),
		dataDir: field('etcd.local.dataDir', '/var/lib/etcd'),
	};
}

function isOnlyEtcd(cluster: Site | undefined): boolean {
	const flags = readExtraArgs(cluster, 'etcd.local.extraArgs');
	const hasMore = ['apiServer', 'controlPlaneEndpoint', 'networking'].some(
		key => cluster && isSet(fieldAt(cluster, key)),
	);
	return !hasMore && ['name', 'initial-cluster'].every(name => findArgument(flags, name));
}

type NodeValues = Pick<Configuration, 'address' | 'loopback' | 'bindPort' | 'nodeName'>;

function readNode(node: Site | undefined, endpoint: string, isElsewhere: boolean): NodeValues {
	const ofNode = (name: string, value: Value | undefined): Value => ({
		...(value ?? unknown(name)),
		onOtherNodes: unknown(name).text,
	});
	const written = withShortAddress(readField(node, `${endpoint}.advertiseAddress`));
	// kubeadm replaces these with the address of an interface.
	const address = /^(?:0\.0\.0\.0|127\..*|::1?)$/.test(written?.text ?? '') ? undefined : written;
	const width = parseAddress(address?.text ?? '')?.width;
	const port = readField(node, `${endpoint}.bindPort`);
	const name = readField(node, 'nodeRegistration.name');
	return {
		address: ofNode('node address', address),
		loopback: width === undefined ? unknown('loopback address') : byDefault(width === 32 ? '127.0.0.1' : '::1'),
		bindPort: ofNode('bind port', port && port.text !== '0' ? port : isElsewhere ? undefined : byDefault('6443')),
		nodeName: ofNode('node name', name && !name.isUnknown ? { ...name, text: name.text.trim().toLowerCase() } : name),
	};
}

/** kubeadm writes an IPv6 address in its shortest form, as URLs do. */
function withShortAddress(value: Value | undefined): Value | undefined {
	const url = `http://[${value?.text}]`;
	return value && URL.canParse(url) ? { ...value, text: new URL(url).hostname.slice(1, -1) } : value;
}

function readImageTag(cluster: Site | undefined, { version, source }: Target): Value {
	const written = readField(cluster, 'kubernetesVersion');
	const exact = /^v?(\d+\.\d+\.\d+.*)$/.exec(written?.text ?? cluster?.document.kubernetes ?? '')?.[1];
	if (written?.isUnknown) {
		return written;
	}
	if (exact !== undefined) {
		return { text: `v${exact.replace(/[^-\w.]/g, '_')}`, sites: written?.sites ?? [] };
	}
	// kubeadm looks up a label such as `stable-1`, which is also its default.
	const minor = source === 'newest' ? undefined : `v${version.major}.${version.minor}.`;
	return concat(minor ?? '', unknown(minor === undefined ? 'version' : 'patch', written?.sites));
}

function defaultRepository({ version: { minor, patch } }: Target): string {
	return minor > 24 || (minor === 24 && patch >= 9) ? 'registry.k8s.io' : 'k8s.gcr.io';
}

/** `https://HOST:PORT`, with brackets around an IPv6 address. */
export function urlWith(scheme: string, host: Value, port: string | Value): Value {
	const isSix = !host.isUnknown && host.text.includes(':');
	return concat(`${scheme}://`, isSix ? { ...host, text: `[${host.text}]` } : host, ':', port);
}
