import * as v from 'valibot';
import { flag, number, text, texts, textsByName, type Infer } from '../../base/schema.ts';

/** A value in an object. `null` is removed on reading: Kubernetes treats it like a missing field. */
export type Json = boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

/** Its content is not validated: it comes from a parser of JSON. */
export const json: v.GenericSchema<Json> = v.custom<Json>(value => value !== undefined && value !== null);

export type KubeOwner = Infer<typeof owner>;
const owner = v.object({
	apiVersion: text,
	kind: text,
	name: text,
	uid: text,
	controller: v.exactOptional(flag),
});

/** Times are RFC 3339. */
export type KubeMetadata = Infer<typeof metadata>;
const metadata = v.object({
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
	/** Not a field of Kubernetes: the newest of the managed fields, for listed objects that configure the cluster. */
	lastChange: v.exactOptional(v.object({ manager: text, time: text })),
	/** Not a field of Kubernetes: the object was rebuilt from `kubectl describe` or from a table. See `isWhole`. */
	rebuiltFrom: v.exactOptional(v.picklist(['described', 'row'])),
});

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

/** Fields other than the metadata are not validated: checks read them with `fieldOf`. */
export const kubeObject: v.GenericSchema<KubeObject> = v.object({
	apiVersion: text,
	kind: text,
	metadata,
});

/** All objects of one resource. If the request was denied or failed, the fact is a gap instead. */
export type Listing = Infer<typeof listing>;
export const listing = v.object({
	/** False if the API server does not know the resource: Cluster API is not installed, or the version is too old. */
	served: flag,
	objects: v.array(kubeObject),
	/** Read from the watch cache of the API server because etcd did not respond; can be stale. */
	cached: v.exactOptional(v.literal(true)),
	/** For `cached`: the error that the API server returned for the list from etcd. */
	failure: v.exactOptional(text),
	/** For watched Leases: the time at which their ages count, in milliseconds since 1970. Default: `now`. */
	readAt: v.exactOptional(number),
	/**
	 * From saved output that lacks objects, or fields of them. `namespaces` has those of which all objects were saved, and is
	 * missing if no object is. See `covers`.
	 */
	partial: v.exactOptional(v.object({ namespaces: v.exactOptional(texts) })),
});

export type ObjectReference = Infer<typeof reference>;
export const reference = v.object({
	apiVersion: text,
	kind: text,
	namespace: v.exactOptional(text),
	name: text,
});
