import * as v from 'valibot';
import { flag, number, text, texts, textsByName, type Infer } from '../../base/schema.ts';
import { etcdAccess } from './etcd-access-shape.ts';
import { savedLines } from './host-component-shape.ts';
import { listing, reference } from './kube-object-shape.ts';
import { resourceNames, type ResourceName } from '../kubernetes-resources.ts';
import { certificate, handshake, samples } from '../values.ts';
import { clusterPlace } from './cluster-place-shape.ts';

export type VerboseHealth = Infer<typeof health>;
const health = v.object({
	ok: flag,
	/** Lines of `?verbose`; empty if the response has none. */
	checks: v.array(v.object({ name: text, ok: flag, reason: text })),
});

export type ObjectCertificate = Infer<typeof objectCertificate>;
const objectCertificate = v.object({
	object: reference,
	/** Path in the object: `data[tls.crt]`, `webhooks[0].clientConfig.caBundle`. */
	field: text,
	certificate,
	/** Whether the private key next to it matches; missing if there is none. */
	keyFits: v.exactOptional(flag),
});

const certificates = v.array(objectCertificate);

// Safe because every name of the table gets the same shape.
const listings = Object.fromEntries(resourceNames.map(name => [name, listing])) as Record<ResourceName, typeof listing>;

export type ApiServerSilence = Infer<typeof apiServerSilence>;
const apiServerSilence = v.object({
	/** The URL and why the request failed, as a sentence. */
	reason: text,
	/** Client URLs of etcd from the last time that the API server responded. */
	etcdUrls: v.array(text),
	/** No TCP connection was made. */
	isUnconnected: v.exactOptional(v.literal(true)),
});

export type ApiServerHealth = Infer<typeof apiServerHealth>;
const apiServerHealth = v.object({
	livez: health,
	readyz: health,
	/** Set if the API server did not respond. Both pages are then not ok, and list no checks. */
	silence: v.exactOptional(apiServerSilence),
	/** Last known client URLs of etcd, if the API server responds but is not ready: it may then list no pods. */
	etcdUrls: v.exactOptional(v.array(text)),
	/** What the kubeconfig shows. Read it with `findPlace`. */
	place: v.exactOptional(clusterPlace),
});

export type ApiServerVersion = Infer<typeof apiServerVersion>;
const apiServerVersion = v.object({
	/** For example `v1.36.3`, with the suffix of the distribution. */
	gitVersion: text,
	major: number,
	minor: number,
});

/** A list of a resource that failed, or that worked although the API server has counted decoding errors. */
export type StorageRead = Infer<typeof storageRead>;
const storageRead = v.object({ resource: text, error: v.exactOptional(text) });

/** Numbers of the requests of a run that got HTTP 429. */
export type ThrottledRequests = Infer<typeof throttledRequests>;
const throttledRequests = v.object({
	/** Answered after a retry. */
	delayed: number,
	refused: number,
});

export type KubernetesCertificates = Infer<typeof kubernetesCertificates>;
const kubernetesCertificates = v.object({
	/** URL of the connection. */
	server: text,
	/** Missing without TLS. */
	handshake: v.exactOptional(handshake),
	/** Missing if the kubeconfig user has no client certificate. */
	client: v.exactOptional(certificate),
	authorities: v.array(certificate),
	/** As in `apiServerHealth`, which is missing if a certificate has expired. */
	place: v.exactOptional(clusterPlace),
});

/** The ClusterConfiguration in the ConfigMap `kubeadm-config`, which join and upgrade read. */
export type KubeadmConfig = Infer<typeof kubeadmConfig>;
const kubeadmConfig = v.object({
	apiVersion: text,
	/** By field path, like `ComponentSpec.flags` of the component `kubeadm` in a file. */
	fields: textsByName,
	/** The same for the ConfigMap `kubelet-config`, if it was read. */
	kubeletFields: v.exactOptional(textsByName),
});

export type PodLog = Infer<typeof podLog>;
const podLog = v.object({
	namespace: text,
	pod: text,
	container: text,
	/** From the container before the last restart. */
	previous: flag,
	/** The last lines, with secrets removed. */
	lines: texts,
	origin: v.exactOptional(savedLines),
	/** Only in `systemLogs`: why it has no lines. `rejected`: the kubelet and the API server do not accept each other. */
	failure: v.exactOptional(v.object({ kind: v.picklist(['silent', 'rejected']), message: text })),
});

/** `name` is `nodefs` or `imagefs`, as in the eviction thresholds. */
export type KubeletDisk = Infer<typeof kubeletDisk>;
const kubeletDisk = v.object({
	name: text,
	totalBytes: number,
	availableBytes: number,
	inodes: v.exactOptional(v.object({ total: number, available: number })),
});

/** Facts from one API server, and about the connection to its etcd. */
export type KubernetesFacts = Infer<v.ObjectSchema<typeof kubernetesShapes, undefined>>;
export const kubernetesShapes = {
	...listings,
	apiServerHealth,
	/** Metrics that checks read, from one API server. */
	apiServerMetrics: samples,
	/** The same after the sampling window, usually from the same API server. */
	apiServerMetricsLater: samples,
	apiServerVersion,
	/** Resource versions of some Leases in the watch cache, and afterwards in etcd. */
	cacheSample: v.array(v.object({ name: text, cached: number, stored: number })),
	storageReads: v.array(storageRead),
	throttledRequests,
	apiServerClock: v.object({ offsetMs: number, uncertaintyMs: number }),
	/** Visible without permissions: in the TLS handshake and in the kubeconfig. */
	kubernetesCertificates,
	/** Certificates in secrets, never keys: of type `kubernetes.io/tls`, and those that Cluster API creates. */
	secretCertificates: certificates,
	/** The configuration that kubeadm stores in the cluster; empty if there is none. */
	kubeadmConfig: v.object({
		config: v.exactOptional(kubeadmConfig),
	}),
	/** CA bundles of webhooks, API services and conversions of custom resources. */
	bundleCertificates: certificates,
	/** Objects that Cluster API refers to (infrastructure, bootstrap, control plane), of any kind. */
	clusterApiReferences: listing,
	/** Of kinds without a list of their own: those with `Ready=False`, and the policies of network plugins. Without their spec. */
	customResources: listing,
	podLogs: v.array(podLog),
	/** The recent errors and warnings of running pods of the control plane and its add-ons. */
	systemLogs: v.array(podLog),
	/** What some kubelets serve about themselves. */
	kubeletAccess: v.array(
		v.object({
			node: text,
			/** Those that decide who can use its API, by their flags. */
			settings: textsByName,
			/** The known fields of its configuration, by their paths. */
			config: v.exactOptional(textsByName),
			/** Only under DiskPressure. */
			disks: v.exactOptional(v.array(kubeletDisk)),
		}),
	),
	/** Whether the user was denied the lists of nodes, pods and namespaces. */
	listAccess: v.object({ isDenied: flag }),
	/** Identity of the cluster, and how its etcd was reached. */
	etcdAccess,
};
