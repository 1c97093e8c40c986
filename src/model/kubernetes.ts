import type { Certificate, Handshake, Sample } from './values.ts';
import { resourceNames, type ResourceName } from './kubernetes-resources.ts';

/** A value in an object. `null` is removed on reading: Kubernetes treats it like a missing field. */
export type Json = boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

export type KubeOwner = {
	readonly apiVersion: string;
	readonly kind: string;
	readonly name: string;
	readonly uid: string;
	readonly controller?: boolean;
};

/** Times are RFC 3339. */
export type KubeMetadata = {
	readonly name: string;
	readonly namespace?: string;
	readonly uid: string;
	readonly labels?: { readonly [key: string]: string };
	readonly annotations?: { readonly [key: string]: string };
	readonly creationTimestamp?: string;
	readonly deletionTimestamp?: string;
	readonly ownerReferences?: readonly KubeOwner[];
	readonly finalizers?: readonly string[];
	readonly generation?: number;
};

/**
 * One object from the API server. The metadata is validated; read all other fields with `fieldOf` and similar
 * functions. Managed fields, the last-applied configuration, values of environment variables and schemas of custom
 * resources are removed.
 */
export interface KubeObject {
	readonly apiVersion: string;
	readonly kind: string;
	readonly metadata: KubeMetadata;
	readonly [field: string]: Json | undefined;
}

/** All objects of one resource. If the request was denied or failed, the fact is a gap instead. */
export interface Listing {
	/** False if the API server does not know the resource: Cluster API is not installed, or the version is too old. */
	readonly served: boolean;
	readonly objects: readonly KubeObject[];
	/** Read from the watch cache of the API server because etcd did not respond; can be stale. */
	readonly cached?: true;
	/** For `cached`: the error that the API server returned for the list from etcd. */
	readonly failure?: string;
}

/** A list of a resource that failed, or that worked although the API server has counted decoding errors. */
export interface StorageRead {
	readonly resource: string;
	readonly error?: string;
}

/** Numbers of the requests of a run that got HTTP 429. */
export interface ThrottledRequests {
	/** Answered after a retry. */
	readonly delayed: number;
	readonly refused: number;
}

export type Listings = { readonly [K in ResourceName]: Listing };

/** Facts from one API server, and about the connection to its etcd. */
export interface KubernetesFacts extends Listings {
	readonly apiServerHealth: ApiServerHealth;
	/** Metrics that checks read, from one API server. */
	readonly apiServerMetrics: readonly Sample[];
	/** The same after the sampling window, usually from the same API server. */
	readonly apiServerMetricsLater: readonly Sample[];
	readonly apiServerVersion: ApiServerVersion;
	readonly apiServerClock: { readonly offsetMs: number; readonly uncertaintyMs: number };
	/** Resource versions of some Leases in the watch cache, and afterwards in etcd. */
	readonly cacheSample: readonly { readonly name: string; readonly cached: number; readonly stored: number }[];
	readonly storageReads: readonly StorageRead[];
	readonly throttledRequests: ThrottledRequests;
	/** Visible without permissions: in the TLS handshake and in the kubeconfig. */
	readonly kubernetesCertificates: KubernetesCertificates;
	/** Certificates in secrets, never keys: of type `kubernetes.io/tls`, and those that Cluster API creates. */
	readonly secretCertificates: readonly ObjectCertificate[];
	/** The configuration that kubeadm stores in the cluster; empty if there is none. */
	readonly kubeadmConfig: { readonly config?: KubeadmConfig };
	/** CA bundles of webhooks, API services and conversions of custom resources. */
	readonly bundleCertificates: readonly ObjectCertificate[];
	/** Objects that Cluster API refers to (infrastructure, bootstrap, control plane), of any kind. */
	readonly clusterApiReferences: Listing;
	readonly podLogs: readonly PodLog[];
	/** Identity of the cluster, and how its etcd was reached. */
	readonly etcdAccess: EtcdAccess;
}

export type KubernetesFact = keyof KubernetesFacts;

export const kubernetesFacts: readonly KubernetesFact[] = [
	...resourceNames,
	'apiServerHealth',
	'apiServerMetrics',
	'apiServerMetricsLater',
	'apiServerVersion',
	'apiServerClock',
	'cacheSample',
	'storageReads',
	'throttledRequests',
	'kubernetesCertificates',
	'secretCertificates',
	'kubeadmConfig',
	'bundleCertificates',
	'clusterApiReferences',
	'podLogs',
	'etcdAccess',
];

/** The ClusterConfiguration in the ConfigMap `kubeadm-config`, which join and upgrade read. */
export interface KubeadmConfig {
	readonly apiVersion: string;
	/** By field path, like `ComponentSpec.flags` of the component `kubeadm` in a file. */
	readonly fields: Readonly<Record<string, string>>;
}

export interface ApiServerHealth {
	readonly livez: VerboseHealth;
	readonly readyz: VerboseHealth;
	/** Set if the API server did not respond. Both pages are then not ok, and list no checks. */
	readonly silence?: ApiServerSilence;
}

export interface ApiServerSilence {
	/** The URL and why the request failed, as a sentence. */
	readonly reason: string;
	/** Client URLs of etcd from the last time that the API server responded. */
	readonly etcdUrls: readonly string[];
}

export interface VerboseHealth {
	readonly ok: boolean;
	/** Lines of `?verbose`; empty if the response has none. */
	readonly checks: readonly { readonly name: string; readonly ok: boolean; readonly reason: string }[];
}

export interface ApiServerVersion {
	/** For example `v1.36.3`, with the suffix of the distribution. */
	readonly gitVersion: string;
	readonly major: number;
	readonly minor: number;
}

export interface KubernetesCertificates {
	/** URL of the connection. */
	readonly server: string;
	/** Missing without TLS. */
	readonly handshake?: Handshake;
	/** Missing if the kubeconfig user has no client certificate. */
	readonly client?: Certificate;
	readonly authorities: readonly Certificate[];
}

export interface ObjectReference {
	readonly apiVersion: string;
	readonly kind: string;
	readonly namespace?: string;
	readonly name: string;
}

export interface ObjectCertificate {
	readonly object: ObjectReference;
	/** Path in the object: `data[tls.crt]`, `webhooks[0].clientConfig.caBundle`. */
	readonly field: string;
	readonly certificate: Certificate;
	/** Whether the private key next to it matches; missing if there is none. */
	readonly keyFits?: boolean;
}

export interface PodLog {
	readonly namespace: string;
	readonly pod: string;
	readonly container: string;
	/** From the container before the last restart. */
	readonly previous: boolean;
	/** The last lines, with secrets removed. */
	readonly lines: readonly string[];
}

/** By required permissions, fewest first. */
export type EtcdRoute = 'api' | 'metrics' | 'exec' | 'direct';

export type Distribution =
	'kubeadm' | 'rke2' | 'k3s' | 'openshift' | 'talos' | 'k0s' | 'managed' | 'external' | 'unknown';

export interface EtcdAccess {
	readonly distribution: Distribution;
	/** How this was detected. */
	readonly evidence: string;
	/** The route that provided the etcd facts; missing if none could. */
	readonly used?: EtcdRoute;
	readonly steps: readonly EtcdStep[];
	/** Set if the run is about this etcd of an application, and not about the cluster. */
	readonly statefulSet?: StatefulSetEtcd;
}

export interface StatefulSetEtcd {
	readonly namespace: string;
	readonly name: string;
	readonly uid: string;
	/** Missing if the StatefulSet could not be read. */
	readonly replicas?: number;
	/** One for each pod that exists or should exist. */
	readonly members: readonly StatefulSetMember[];
}

export interface StatefulSetMember {
	readonly pod: string;
	readonly container: string;
	readonly name: string;
	readonly clientUrl: string;
	/** The command that connects etcdctl in this pod to its own member. */
	readonly etcdctl: readonly string[];
	/** Where the volume with the data is mounted; otherwise a temporary folder. */
	readonly folder: string;
	/** Whether the data is known to outlast the pod. */
	readonly isPersistent: boolean;
	/** etcd counts on this member, but the StatefulSet has fewer replicas. */
	readonly isScaledAway?: true;
}

export interface EtcdStep {
	readonly route: EtcdRoute;
	readonly outcome: 'used' | 'denied' | 'failed' | 'notApplicable' | 'notTried';
	/** The reason, with the required permission if access was denied. */
	readonly reason: string;
}

/** The value at a path; `undefined` if the path does not exist. */
export function fieldOf(value: Json | KubeObject | undefined, ...path: readonly (string | number)[]): Json | undefined {
	let at: unknown = value;
	for (const step of path) {
		at = typeof at === 'object' && at !== null && Object.hasOwn(at, step) ? Reflect.get(at, step) : undefined;
	}
	// Safe because a value inside JSON is JSON.
	return at as Json | undefined;
}

export function textOf(
	value: Json | KubeObject | undefined,
	...path: readonly (string | number)[]
): string | undefined {
	const found = fieldOf(value, ...path);
	return typeof found === 'string' ? found : undefined;
}

export function numberOf(
	value: Json | KubeObject | undefined,
	...path: readonly (string | number)[]
): number | undefined {
	const found = fieldOf(value, ...path);
	return typeof found === 'number' ? found : undefined;
}

/** The items of the list at a path; empty if there is none. */
export function itemsOf(value: Json | KubeObject | undefined, ...path: readonly (string | number)[]): readonly Json[] {
	const found = fieldOf(value, ...path);
	// `Array.isArray` does not narrow a readonly array.
	return Array.isArray(found) ? (found as readonly Json[]) : [];
}

/** The entries of the map at a path; empty if there is none. */
export function jsonEntriesOf(
	value: Json | KubeObject | undefined,
	...path: readonly (string | number)[]
): readonly (readonly [string, Json])[] {
	const found = fieldOf(value, ...path);
	if (typeof found !== 'object' || found === null || Array.isArray(found)) {
		return [];
	}
	return Object.entries(found).filter((entry): entry is [string, Json] => entry[1] !== undefined);
}

export interface Condition {
	readonly type: string;
	readonly status: 'True' | 'False' | 'Unknown';
	readonly reason: string;
	readonly message: string;
	/** RFC 3339; empty if missing. */
	readonly lastTransitionTime: string;
	/** Only in older conditions of Cluster API: `Error`, `Warning`, `Info`. */
	readonly severity?: string;
}

/** The conditions at `status.conditions` or at another path. Conditions without a type or a known status are skipped. */
export function conditionsOf(object: KubeObject, ...path: readonly string[]): Condition[] {
	return itemsOf(object, ...(path.length > 0 ? path : ['status', 'conditions'])).flatMap(
		item => conditionAt(item) ?? [],
	);
}

function conditionAt(item: Json): Condition | undefined {
	const [type, status] = [textOf(item, 'type'), textOf(item, 'status')];
	if (type === undefined || (status !== 'True' && status !== 'False' && status !== 'Unknown')) {
		return undefined;
	}
	const severity = textOf(item, 'severity');
	return {
		type,
		status,
		reason: textOf(item, 'reason') ?? '',
		message: textOf(item, 'message') ?? '',
		lastTransitionTime: textOf(item, 'lastTransitionTime') ?? '',
		...(severity !== undefined && { severity }),
	};
}

export function conditionOf(object: KubeObject, type: string): Condition | undefined {
	const named = itemsOf(object, 'status', 'conditions').filter(item => textOf(item, 'type') === type);
	return named.map(conditionAt).find(condition => condition !== undefined);
}

export function referenceOf({ apiVersion, kind, metadata }: KubeObject): ObjectReference {
	const { namespace, name } = metadata;
	return { apiVersion, kind, ...(namespace !== undefined && { namespace }), name };
}

/** `kind/name`, or `kind/namespace/name` in a namespace. */
export function objectLabel({ kind, namespace, name }: ObjectReference): string {
	return [kind, namespace, name].filter(part => part !== undefined).join('/');
}
