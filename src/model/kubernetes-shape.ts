import * as v from 'valibot';
import { flag, number, objectOf, text, texts, textsByName } from '../base/schema.ts';
import type * as K from './kubernetes.ts';
import { resourceNames, type ResourceName } from './kubernetes-resources.ts';
import { certificate, handshake, samples } from './shared-shape.ts';

const owner = objectOf<K.KubeOwner>()({
	apiVersion: text,
	kind: text,
	name: text,
	uid: text,
	controller: v.exactOptional(flag),
});

const metadata = objectOf<K.KubeMetadata>()({
	name: text,
	namespace: v.exactOptional(text),
	uid: text,
	labels: v.exactOptional(textsByName),
	annotations: v.exactOptional(textsByName),
	creationTimestamp: v.exactOptional(text),
	deletionTimestamp: v.exactOptional(text),
	ownerReferences: v.exactOptional(v.array(owner)),
	finalizers: v.exactOptional(texts),
	generation: v.exactOptional(number),
});

/** Fields other than the metadata are not validated: checks read them with `fieldOf`. */
const kubeObject: v.GenericSchema<K.KubeObject> = objectOf<Pick<K.KubeObject, 'apiVersion' | 'kind' | 'metadata'>>()({
	apiVersion: text,
	kind: text,
	metadata,
});

const listing = objectOf<K.Listing>()({
	served: flag,
	objects: v.array(kubeObject),
	cached: v.exactOptional(v.literal(true)),
	failure: v.exactOptional(text),
});

const health = objectOf<K.VerboseHealth>()({
	ok: flag,
	checks: v.array(objectOf<K.VerboseHealth['checks'][number]>()({ name: text, ok: flag, reason: text })),
});

const reference = objectOf<K.ObjectReference>()({
	apiVersion: text,
	kind: text,
	namespace: v.exactOptional(text),
	name: text,
});
const route = v.picklist(['api', 'metrics', 'exec', 'direct']);

const certificates = v.array(
	objectOf<K.ObjectCertificate>()({ object: reference, field: text, certificate, keyFits: v.exactOptional(flag) }),
);
// Safe because every name of the table gets the same shape.
const listings = Object.fromEntries(resourceNames.map(name => [name, listing])) as Record<ResourceName, typeof listing>;

const statefulSet = objectOf<K.StatefulSetEtcd>()({
	namespace: text,
	name: text,
	uid: text,
	replicas: v.exactOptional(number),
	members: v.array(
		objectOf<K.StatefulSetMember>()({
			pod: text,
			container: text,
			name: text,
			clientUrl: text,
			etcdctl: texts,
			folder: text,
			isPersistent: flag,
			isScaledAway: v.exactOptional(v.literal(true)),
		}),
	),
});

export const kubernetesShapes = {
	...listings,
	apiServerHealth: objectOf<K.ApiServerHealth>()({
		livez: health,
		readyz: health,
		silence: v.exactOptional(objectOf<K.ApiServerSilence>()({ reason: text, etcdUrls: v.array(text) })),
	}),
	apiServerMetrics: samples,
	apiServerMetricsLater: samples,
	apiServerVersion: objectOf<K.ApiServerVersion>()({ gitVersion: text, major: number, minor: number }),
	cacheSample: v.array(
		objectOf<K.KubernetesFacts['cacheSample'][number]>()({ name: text, cached: number, stored: number }),
	),
	storageReads: v.array(objectOf<K.StorageRead>()({ resource: text, error: v.exactOptional(text) })),
	throttledRequests: objectOf<K.ThrottledRequests>()({ delayed: number, refused: number }),
	apiServerClock: objectOf<K.KubernetesFacts['apiServerClock']>()({ offsetMs: number, uncertaintyMs: number }),
	kubernetesCertificates: objectOf<K.KubernetesCertificates>()({
		server: text,
		handshake: v.exactOptional(handshake),
		client: v.exactOptional(certificate),
		authorities: v.array(certificate),
	}),
	secretCertificates: certificates,
	kubeadmConfig: objectOf<K.KubernetesFacts['kubeadmConfig']>()({
		config: v.exactOptional(objectOf<K.KubeadmConfig>()({ apiVersion: text, fields: textsByName })),
	}),
	bundleCertificates: certificates,
	clusterApiReferences: listing,
	podLogs: v.array(objectOf<K.PodLog>()({ namespace: text, pod: text, container: text, previous: flag, lines: texts })),
	etcdAccess: objectOf<K.EtcdAccess>()({
		distribution: v.picklist(['kubeadm', 'rke2', 'k3s', 'openshift', 'talos', 'k0s', 'managed', 'external', 'unknown']),
		evidence: text,
		used: v.exactOptional(route),
		statefulSet: v.exactOptional(statefulSet),
		steps: v.array(
			objectOf<K.EtcdStep>()({
				route,
				outcome: v.picklist(['used', 'denied', 'failed', 'notApplicable', 'notTried']),
				reason: text,
			}),
		),
	}),
};
