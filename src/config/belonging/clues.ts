import { memoize } from '../../base/memoize.ts';
import type { ConfigDocument, DocumentId } from '../../model/facts.ts';
import { rootOf, textAt, textsAt, type Site } from '../analysis/config-tree.ts';
import { settingValue, type Description } from '../parse/description.ts';
import type { ManifestSet, ParsedFile } from '../parse/manifest-set.ts';
import { addressesIn, type Address } from './address.ts';

/** What one document says about the cluster that it is for. */
export interface Clues {
	readonly document: DocumentId;
	readonly path: string;
	readonly folder: string;
	/** The type of document and the components that it configures. */
	readonly type: string;
	readonly isStaticPod: boolean;
	readonly hasSettings: boolean;
	readonly memberName: string | undefined;
	/** Client and peer URLs that a member advertises. */
	readonly advertised: readonly Address[];
	readonly listening: readonly Address[];
	/** From `initial-cluster`. */
	readonly peers: readonly Address[];
	/** The members that an API server uses. */
	readonly etcdServers: readonly Address[];
	/** The machine of an API server. */
	readonly node: readonly Address[];
	readonly controlPlaneEndpoint: readonly Address[];
	readonly clusterName: string | undefined;
}

/** One entry for each document. */
export const cluesOf = memoize(({ files }: ManifestSet): readonly Clues[] => {
	const clusters = files.flatMap(({ configs }) => configs.filter(({ kind }) => kind === 'cluster-api/Cluster'));
	return files.flatMap(file => cluesIn(file, clusters));
});

function cluesIn({ source, configs, descriptions }: ParsedFile, clusters: readonly ConfigDocument[]): Clues[] {
	const byDocument = Map.groupBy(descriptions, ({ document }) => document);
	// An embedded document follows the one that contains it.
	let owner: ConfigDocument | undefined;
	return configs.map(config => {
		owner = config.isPart ? owner : config;
		const own = byDocument.get(config.id) ?? [];
		const root = rootOf(config);
		const cluster = config.isPart && owner ? clusterOf(owner, clusters) : {};
		const flags = (component: string, ...names: readonly string[]) => valuesOf(own, component, names);
		const fields = (...patterns: readonly string[]) => textsAt(root, ...patterns).map(({ text }) => text);
		const isOurs = /^(?:kubeadm\/|talos$|k3s$)/.test(config.kind);
		const ours = (...patterns: readonly string[]) => (isOurs ? fields(...patterns) : []);
		return {
			document: config.id,
			path: source.path,
			folder: config.folder ?? '',
			type: [config.kind, config.isPart, ...own.map(({ origin, component }) => `${origin} ${component}`)].join(),
			isStaticPod: own.some(({ origin }) => origin === 'static-pod'),
			hasSettings: own.length > 0,
			memberName: own.find(({ memberName }) => memberName !== undefined)?.memberName,
			advertised: addressesIn(...flags('etcd', 'advertise-client-urls', 'initial-advertise-peer-urls')),
			listening: addressesIn(...flags('etcd', 'listen-client-urls', 'listen-peer-urls')),
			peers: addressesIn(...flags('etcd', 'initial-cluster')),
			etcdServers: addressesIn(...flags('kube-apiserver', 'etcd-servers'), ...ours('etcd.external.endpoints.*')),
			node: addressesIn(
				...flags('kube-apiserver', 'advertise-address'),
				...ours('localAPIEndpoint.advertiseAddress', 'controlPlane.localAPIEndpoint.advertiseAddress', 'node-ip'),
			),
			controlPlaneEndpoint: addressesIn(...ours('controlPlaneEndpoint', 'cluster.controlPlane.endpoint'), cluster.host),
			clusterName: [...ours('clusterName'), cluster.name].find(name => name && !/[$<>{}]/.test(name)),
		};
	});
}

function valuesOf(own: readonly Description[], component: string, flags: readonly string[]): (string | undefined)[] {
	return own
		.filter(each => each.component === component)
		.flatMap(({ settings }) => flags.map(flag => settingValue(settings, flag)));
}

/** Cluster API writes the name and the endpoint of the Cluster into the kubeadm configuration of its control plane. */
function clusterOf(
	owner: ConfigDocument,
	clusters: readonly ConfigDocument[],
): { readonly name?: string | undefined; readonly host?: string | undefined } {
	const root = rootOf(owner);
	const meta = (site: Site, field: string) => textAt(site, 'metadata', field);
	const [cluster, ...others] = clusters
		.filter(({ folder }) => folder === owner.folder)
		.map(rootOf)
		.filter(each => meta(each, 'namespace') === meta(root, 'namespace'))
		.filter(each => textAt(each, 'spec', 'controlPlaneRef', 'name') === (meta(root, 'name') ?? ''));
	return cluster && others.length === 0
		? { name: meta(cluster, 'name'), host: textAt(cluster, 'spec', 'controlPlaneEndpoint', 'host') }
		: { name: textAt(root, 'metadata', 'labels', 'cluster.x-k8s.io/cluster-name') };
}
